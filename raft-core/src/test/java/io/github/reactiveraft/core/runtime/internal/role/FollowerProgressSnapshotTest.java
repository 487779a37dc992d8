package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.leader;
import static io.github.reactiveraft.core.runtime.Words.leaderBehind;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.Append;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.State;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader whose log starts behind entry 10, or comes to. */
class FollowerProgressSnapshotTest extends ProgressFixture {

    FollowerProgressSnapshotTest() {
        super(leaderBehind(10, 20));
    }

    @Test
    void firstEntryOfTheLogIsReachedFromItsBase() {
        FollowerProgress progress = progress(2);

        reject(progress, next(progress), 10);

        assertThat(progress.state(view)).isEqualTo(State.PROBE);
        AppendEntries probe = next(progress).request();
        assertThat(probe.previous()).isEqualTo(new EntryId(7, 10));
        assertThat(probe.entries().firstIndex()).isEqualTo(11);
    }

    @Test
    void whatComesBeforeTheLogNeedsASnapshotAndNothingIsDue() {
        FollowerProgress progress = progress(2);

        reject(progress, next(progress), 9);

        assertThat(progress.state(view)).isEqualTo(State.SNAPSHOT);
        assertThat(isDue(progress)).isFalse();
    }

    /** Nothing was written since: to a member that is fresh, the snapshot is all there is. */
    @Test
    void leaderWithNothingBehindItsSnapshotHasThatToGive() {
        view = leaderBehind(20, 20);
        FollowerProgress progress = progress(2);

        State first = progress.state(view);
        progress.onInstalled(20, 20);

        assertThat(first).isEqualTo(State.SNAPSHOT);
        assertThat(progress.state(view)).isEqualTo(State.PROBE);
    }

    @Test
    void installedItProbesBehindTheSnapshotAndGoesOn() {
        FollowerProgress progress = progress(2);
        reject(progress, next(progress), 3);

        progress.onInstalled(10, 10);
        Append probe = next(progress);
        boolean isOne = !isDue(progress);
        accept(progress, probe);

        assertThat(progress.state(view)).isEqualTo(State.REPLICATE);
        assertThat(range(probe)).isEqualTo("11..11");
        assertThat(isOne).isTrue();
        assertThat(drain(progress)).containsExactly("12..13", "14..15", "16..17", "18..19");
    }

    @Test
    void installedButNotDurableYetIsNoMatch() {
        FollowerProgress progress = progress(2);
        reject(progress, next(progress), 3);
        progress.onInstalled(10, 4);
        Append probe = next(progress);

        progress.onFailure(probe);
        progress.resume();

        assertThat(progress.nextIndex())
                .as("it may have lost what was not durable")
                .isEqualTo(5);
        assertThat(progress.state(view)).isEqualTo(State.SNAPSHOT);
    }

    @Test
    void lateNewsOfTheInstallationDoNotDisturbTheWindow() {
        FollowerProgress progress = progress(2);
        reject(progress, next(progress), 3);
        progress.onInstalled(10, 10);
        accept(progress, next(progress));
        List<String> window = drain(progress);

        progress.onInstalled(10, 10);

        assertThat(window).hasSize(4);
        assertThat(isDue(progress)).as("the window is still full").isFalse();
        assertThat(progress.nextIndex()).isEqualTo(20);
    }

    @Test
    void logThatGoesAwayUnderTheWindowNeedsASnapshotOnlyIfItIsCaughtUpWith() {
        view = leader(20);
        FollowerProgress progress = progress(2);
        reject(progress, next(progress), 2);
        accept(progress, next(progress));
        List<Append> window = fillWindow(progress);
        view = leaderBehind(10, 20);

        assertThat(progress.state(view)).as("4..11 are under way").isEqualTo(State.REPLICATE);
        progress.onFailure(window.get(0));
        progress.resume();

        assertThat(progress.state(view)).isEqualTo(State.SNAPSHOT);
        assertThat(isDue(progress)).isFalse();
    }

    @Test
    void heartbeatIsAboutNothingBeforeTheBase() {
        view = leader(20);
        FollowerProgress progress = progress(2);
        reject(progress, next(progress), 2);
        accept(progress, next(progress));
        fillWindow(progress);
        view = leaderBehind(10, 20);

        AppendEntries heartbeat = progress.heartbeat(view).request();

        assertThat(heartbeat.entries().isEmpty()).isTrue();
        assertThat(heartbeat.previous()).isEqualTo(new EntryId(7, 10));
    }
}
