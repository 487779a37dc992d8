package io.github.reactiveraft.core.runtime.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.runtime.Words;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Watches that go on behind a change. */
class WatchResumeTest extends WatchFixture {

    private Client watchingBehind(WatchPosition position) {
        return watching(watches.watch(position), new Client(100));
    }

    private static WatchPosition position(long index, int count, int total) {
        return new WatchPosition(index, count, total, 7, index * 1_000);
    }

    private void applyMany(long index, long... values) {
        watches.applied(index, changes(index, values));
        runAll();
    }

    @Test
    void goesOnAmidTheChangesOfACommand() {
        applyMany(1, 10, 11, 12);
        applyMany(2, 20);

        assertThat(watchingBehind(position(1, 2, 3)).seen).containsExactly(12L, 20L);
        assertThat(watchingBehind(position(1, 3, 3)).seen).containsExactly(20L);
        assertThat(watchingBehind(position(2, 1, 1)).seen).isEmpty();
    }

    @Test
    void nothingIsMissingIfTheLastOneSeenWasTheLastToGo() {
        apply(1, KEPT + 3);

        Client client = watchingBehind(position(3, 1, 1));

        assertThat(client.seen).isEqualTo(range(4, KEPT + 3));
        assertThat(watchingBehind(position(2, 1, 1)).end()).isEqualTo("Compacted from 4");
    }

    @Test
    void restOfACommandThatIsGoneIsMissing() {
        keep(3);
        applyMany(1, 10, 11, 12);
        apply(2, 2);

        assertThat(watchingBehind(position(1, 2, 3)).end()).isEqualTo("Compacted from 2");
        assertThat(watchingBehind(position(1, 3, 3)).seen).containsExactly(2L);
    }

    @ParameterizedTest
    @CsvSource({"7, 5001", "6, 5000"})
    void changeOfAnotherLogIsTold(long term, long timestamp) {
        apply(1, 6);

        assertThat(watchingBehind(new WatchPosition(5, 1, 1, term, timestamp)).end())
                .isEqualTo("ForeignPosition");
    }

    @ParameterizedTest
    @CsvSource({"7, 3001", "6, 3000"})
    void changeOfAnotherLogIsToldThoughTheIndexHasJustGone(long term, long timestamp) {
        apply(1, KEPT + 3);

        assertThat(watchingBehind(new WatchPosition(3, 1, 1, term, timestamp)).end())
                .isEqualTo("ForeignPosition");
    }

    @Test
    void changeOfAnotherLogIsToldAtTheEndOfASnapshot() {
        Membership members = new Membership(new TreeSet<>(List.of(NodeId.of("n1"))));
        watches.restored(3, new SnapshotMeta(new EntryId(7, 3), 3_000, members));

        assertThat(watchingBehind(new WatchPosition(3, 1, 1, 7, 3_001)).end()).isEqualTo("ForeignPosition");
        assertThat(watchingBehind(position(3, 1, 1)).end()).isEqualTo("none");
    }

    @Test
    void indexThatChangedNothingHereIsOfAnotherLog() {
        apply(1, 2);
        applyMany(3);
        apply(4, 4);

        assertThat(watchingBehind(position(3, 1, 1)).end()).isEqualTo("ForeignPosition");
        assertThat(watchingBehind(position(2, 2, 2)).end()).isEqualTo("ForeignPosition");
    }

    @Test
    void indexBeyondTheLogIsOfAnotherLogOnceThisReplicaHasEverything() {
        apply(1, 2);

        Client client = watchingBehind(position(3, 1, 1));
        assertThat(client.end()).isEqualTo("none");
        isCaughtUp.tryEmitEmpty();
        runAll();

        assertThat(client.end()).isEqualTo("ForeignPosition");
    }

    @Test
    void replicaThatIsBehindGoesOnWhenItHasCaughtUp() {
        apply(1, 2);

        Client client = watchingBehind(position(3, 1, 1));
        apply(3, 4);
        isCaughtUp.tryEmitEmpty();
        runAll();

        assertThat(client.seen).containsExactly(4L);
    }

    @Test
    void whoeverWaitsForTheReplicaIsToldWhenTheNodeEnds() {
        Client client = watchingBehind(position(3, 1, 1));

        watches.close(new RaftException.Closed(Words.N1));
        runAll();

        assertThat(client.end()).isEqualTo("Closed");
    }

    /** They come from anybody who reaches the port. */
    @Test
    void everyPositionHasAnAnswer() {
        apply(1, KEPT + 3);
        isCaughtUp.tryEmitEmpty();

        for (long index : new long[] {1, 3, 4, 5, KEPT + 3, KEPT + 4, Long.MAX_VALUE}) {
            for (int count : new int[] {0, 1, 2, Integer.MAX_VALUE}) {
                for (int total : new int[] {0, count}) {
                    for (long term : new long[] {0, 7, Long.MAX_VALUE}) {
                        Client client = watchingBehind(new WatchPosition(index, count, total, term, index * 1_000));
                        assertThat(client.end()).isIn("none", "Compacted from 4", "ForeignPosition");
                    }
                }
            }
        }
    }

    @Test
    void positionWithoutALogIsAnIndexWhichIsWaitedFor() {
        apply(1, 2);

        Client client = watchingBehind(WatchPosition.behind(3));
        apply(3, 4);

        assertThat(client.seen).containsExactly(4L);
    }
}
