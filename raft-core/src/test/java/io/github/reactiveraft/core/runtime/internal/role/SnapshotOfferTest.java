package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.leaderBehind;
import static io.github.reactiveraft.core.runtime.Words.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.HookedSnapshots;
import io.github.reactiveraft.core.runtime.Images;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;

class SnapshotOfferTest {

    private final Bench bench = new Bench();
    private final HookedSnapshots snapshots =
            bench.storage.having(snapshot(5), Images.state(100)).snapshots();
    private final SnapshotCatalog shelf = bench.catalog(snapshot(5));
    private final SnapshotOffer offer = new SnapshotOffer(bench.group(), shelf, Words.N2);
    private final RaftView view = leaderBehind(5, 8);
    private final List<InstallSnapshot> announced = new ArrayList<>();

    @Test
    void newestIsOpenedAndAnnouncedWithItsLength() {
        announce();

        assertThat(announced)
                .containsExactly(new InstallSnapshot(
                        7,
                        N1,
                        snapshot(5),
                        Images.of(snapshot(5), Images.state(100)).length()));
        assertThat(snapshots.openCount()).isEqualTo(1);
        assertThat(offer.lastIndex()).isEqualTo(5);
    }

    @Test
    void staysTheSameOneThoughANewerIsInForce() {
        announce();
        adopt(9);

        announce();

        assertThat(announced).extracting(InstallSnapshot::snapshot).containsExactly(snapshot(5), snapshot(5));
        assertThat(snapshots.calls("open")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 19, 5000, true", "false, 21, 0, false", "true, 600, 79, true", "true, 21, 80, false"})
    void stalledPeerKeepsItForAWhileAndLongerIfItAnswers(
            boolean isAnswering, int seconds, long logBytes, boolean isKept) {
        announce();
        shelf.asked(Words.N2, new RaftRequest.FetchSnapshot(snapshot(5).lastIncluded(), 80, 10));
        shelf.asked(Words.N2, new RaftRequest.FetchSnapshot(snapshot(3).lastIncluded(), 90, 10));
        offer.withdrawIfStalled(true, 1_000);

        bench.passMillis(seconds * 1_000L);
        offer.withdrawIfStalled(isAnswering, 1_000 + logBytes);

        assertThat(offer.lastIndex()).isEqualTo(isKept ? 5 : Long.MAX_VALUE);
    }

    @Test
    void withdrawnItIsClosedAndTheNextIsTheNewest() {
        announce();
        adopt(9);

        offer.withdraw();
        offer.withdraw();
        bench.io.runAll();
        assertThat(snapshots.openCount()).isZero();
        assertThat(offer.lastIndex()).isEqualTo(Long.MAX_VALUE);

        announce();
        assertThat(announced.get(1).snapshot()).isEqualTo(snapshot(9));
    }

    @Test
    void nothingIsAnnouncedWhileThereIsNoneOrItIsStillBeingOpened() {
        new SnapshotOffer(bench.group(), bench.catalog(null), Words.N2)
                .announcement(view)
                .subscribe(announced::add);
        assertThat(bench.io.waitingCount()).isZero();

        for (int i = 0; i < 3; i++) {
            offer.announcement(view).subscribe(announced::add);
        }
        assertThat(bench.io.waitingCount()).isEqualTo(1);
        assertThat(announced).isEmpty();

        bench.io.runAll();
        assertThat(announced).hasSize(1);
    }

    @Test
    void oneThatCannotBeOpenedNowIsAnnouncedLater() {
        snapshots.failing("open", new StorageException(Reason.FULL, "Too many open files", null));
        announce();
        assertThat(announced).isEmpty();

        snapshots.before(call -> {});
        announce();

        assertThat(announced).hasSize(1);
    }

    @Test
    void goneOneIsNotAnnouncedAndAskedForAgain() {
        shelf.adopted(snapshot(7));

        announce();
        announce();

        assertThat(announced).isEmpty();
        assertThat(snapshots.calls("open")).containsExactly("open 7/7", "open 7/7");
    }

    @Test
    void endOfTheLeadershipClosesIt() {
        announce();

        offer.end();
        bench.io.runAll();

        assertThat(snapshots.openCount()).isZero();
    }

    @Test
    void endOfTheLeadershipClosesWhatIsStillBeingOpened() {
        Disposable announcing = offer.announcement(view).subscribe(announced::add);

        announcing.dispose();
        offer.end();
        bench.io.runAll();

        assertThat(announced).isEmpty();
        assertThat(snapshots.calls("open")).hasSize(1);
        assertThat(snapshots.openCount()).isZero();
    }

    @Test
    void endOfTheSchedulerUnderItIsNoFailure() {
        announce();
        bench.io.end();

        offer.end();

        assertThat(offer.lastIndex()).isEqualTo(Long.MAX_VALUE);
    }

    private void announce() {
        offer.announcement(view).subscribe(announced::add);
        bench.io.runAll();
    }

    private void adopt(long index) {
        Images.putInForce(bench.storage, snapshot(index), Images.state(100));
        shelf.adopted(snapshot(index));
    }
}
