package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.test.Sum;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Snapshots that take long to arrive, while the link changes and the log grows. */
class LargeTransferTest {

    private static final int MIB = 1 << 20;
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Test
    void shortBreaksDoNotRestartTheTransfer() {
        try (Transfer transfer = new Transfer(8)) {
            transfer.link().narrow(MIB / 4);
            for (int round = 0; round < 3; round++) {
                transfer.cluster.advance(Duration.ofSeconds(5));
                transfer.submit(30);
                transfer.cutFor(Duration.ofMillis(1_200));
            }
            transfer.awaitEnd();

            assertThat(transfer.fetched).hasSize(1);
        }
    }

    @Test
    void logStaysUntilTheMemberHasCaughtUp() {
        try (Transfer transfer = new Transfer(1)) {
            transfer.link().narrow(MIB / 16);
            transfer.submit(2_500);
            transfer.awaitEnd();

            assertThat(transfer.fetched).hasSize(1);
        }
    }

    @Test
    @Tag("sweep")
    void linkThatNarrowsDoesNotCostTheLeadership() {
        try (Transfer transfer = new Transfer(48)) {
            long term = transfer.cluster.term(transfer.leader);
            transfer.link().narrow(20 * MIB);
            transfer.awaitMib(36);
            transfer.cluster.crash((transfer.leader + 2) % 3);
            transfer.link().narrow(2 * MIB);
            transfer.awaitEnd();

            assertThat(transfer.cluster.term(transfer.leader)).isEqualTo(term);
        }
    }

    @Test
    @Tag("sweep")
    void fastLinkGetsAWiderWindow() {
        try (Transfer transfer = new Transfer(48)) {
            transfer.link().slow(Duration.ofMillis(3), Duration.ZERO);
            transfer.awaitMib(20);
            // With 512 KiB in flight, 12 MiB take more than twice as long.
            long limit = Duration.ofMillis(65).toNanos();

            assertThat(transfer.awaitMib(32)).isLessThan(limit);
            transfer.awaitMib(34);
            assertThat(transfer.awaitMib(46)).isLessThan(limit);
        }
    }

    /** A cluster with a member that has just come back, and needs a snapshot. */
    private static final class Transfer implements NetworkObserver, AutoCloseable {
        private final Set<Long> fetched = new TreeSet<>();
        private final SimCluster<Long, String, Long> cluster;
        private final int leader;
        private final int late;
        private long offset;

        Transfer(int mib) {
            cluster = SimCluster.of(
                    () -> new LargeSum(mib),
                    spec -> spec.replicasMayDiffer()
                            .seed(1)
                            .network(NetworkModel.reliable()
                                    .withCarriage(NetworkModel.Carriage.CONNECTIONS)
                                    .withSilence(NetworkModel.Silence.REFUSED))
                            .snapshots(new SnapshotPolicy(25, Long.MAX_VALUE, 0)));
            cluster.startAll();
            cluster.advance(Duration.ofSeconds(3));
            leader = IntStream.range(0, 3).filter(cluster::isLeader).findFirst().orElseThrow();
            late = (leader + 1) % 3;
            cluster.crash(late);
            submit(30);
            cluster.advance(Duration.ofSeconds(3));
            cluster.network().observe(this);
            cluster.start(late);
            cluster.connect(late);
        }

        @Override
        public void onReply(NodeId from, NodeId to, RaftRequest request, RaftResponse response) {
            if (response instanceof RaftResponse.SnapshotPiece piece
                    && List.of(from, to).contains(cluster.id(late))) {
                fetched.add(piece.lastIncluded().index());
                offset = piece.offset();
            }
        }

        SimLink link() {
            return cluster.network().link(cluster.id(leader), cluster.id(late));
        }

        void cutFor(Duration time) {
            cluster.network().link(cluster.id(leader), cluster.id(late), false);
            cluster.advance(time);
            cluster.network().link(cluster.id(leader), cluster.id(late), true);
        }

        void submit(int count) {
            for (int n = 0; n < count; n++) {
                cluster.submit(leader, 1L);
                cluster.advance(Duration.ofMillis(10));
            }
        }

        /** Returns how many nanoseconds that took. */
        long awaitMib(long mib) {
            long start = cluster.simulation().nanos();
            assertThat(cluster.runUntil(() -> offset >= mib * MIB, LIMIT)).isTrue();
            return cluster.simulation().nanos() - start;
        }

        void awaitEnd() {
            assertThat(cluster.runUntil(() -> applied(late) >= applied(leader), LIMIT))
                    .isTrue();
        }

        private long applied(int node) {
            return cluster.status(node).map(RaftStatus::lastApplied).orElse(0L);
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    private static final class LargeSum extends Sum {
        private final int mib;

        LargeSum(int mib) {
            this.mib = mib;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            ByteBuffer chunk = ByteBuffer.allocate(MIB / 16).putLong(0, sum);
            return Flux.range(0, 16 * mib).map(n -> chunk.duplicate());
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.index()
                    .filter(chunk -> chunk.getT1() == 0)
                    .doOnNext(first -> sum = first.getT2().getLong())
                    .then();
        }
    }
}
