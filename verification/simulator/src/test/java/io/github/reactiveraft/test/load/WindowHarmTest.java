package io.github.reactiveraft.test.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.storage.MemoryStorage;
import io.github.reactiveraft.test.sim.ClusterSpec;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.NetworkObserver;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The windows that follow a link's estimate do no harm, compared with fixed ones. */
@Tag("slow")
class WindowHarmTest {
    private static final int MIB = 1 << 20;
    private static final int SNAPSHOT_MIB = 24;

    /** A handover would end some of the hardships, and hide what the windows do. */
    private static final HarmCheck WINDOWS = new HarmCheck(
            "windows",
            spec -> spec.handOverWhenSlow(false),
            spec -> spec.handOverWhenSlow(false).fixedWindows());

    /**
     * The size of a leader's requests adapts too. It never shrinks if the timeouts are so long that nothing is late.
     */
    private static final HarmCheck REQUEST_SIZES = new HarmCheck(
            "windows and request sizes",
            WINDOWS.on().andThen(WindowHarmTest::reorder),
            WINDOWS.off()
                    .andThen(WindowHarmTest::reorder)
                    .andThen(spec -> spec.settings(settings ->
                            settings.timing(Duration.ofMillis(100), Duration.ofSeconds(2), Duration.ofSeconds(3)))));

    @Test
    void forFollowerWhoseWayBecomesLonger() {
        require(WINDOWS.run(Application.nodes(), Hardship.LONGER_WAY, 3));
    }

    @Test
    void forServiceWhoseLeaderHasErraticLinks() {
        require(REQUEST_SIZES.run(Application.service(), Hardship.ERRATIC_LINKS, 3));
    }

    @Test
    void forFarFollowerOfNodes() {
        require(WINDOWS.run(Application.nodes(), Hardship.VARYING_LINKS, 3));
    }

    @Test
    void forServiceWhoseLinksAllVary() {
        require(WINDOWS.run(Application.service(), Hardship.ALL_LINKS_VARY, 1));
    }

    @Test
    void forFarHost() {
        require(WINDOWS.run(Application.hosts(), Hardship.VARYING_LINKS, 1));
    }

    @Test
    void forSnapshot() {
        require(fetches(1));
    }

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource
    void withMoreSeeds(Hardship hardship) {
        require(WINDOWS.run(Application.nodes(), hardship, 9));
        require(WINDOWS.run(Application.service(), hardship, 5));
        require(WINDOWS.run(Application.hosts(), hardship, 3));
    }

    @Tag("sweep")
    @Test
    void forSnapshotWithMoreSeeds() {
        require(fetches(9));
    }

    private static LoadReport fetches(int seedCount) {
        long with = medianMillis(seedCount, WINDOWS.on());
        long without = medianMillis(seedCount, WINDOWS.off());
        LoadReport report = new LoadReport("windows, a snapshot over a varying link");
        report.expect(with <= 1.2 * without, with + " ms for its second half against " + without + " without it");
        return report;
    }

    private static long medianMillis(int seedCount, Consumer<ClusterSpec> choices) {
        return LongStream.rangeClosed(1, seedCount)
                .map(seed -> fetchMillis(LoadPlan.of(seed).with(choices)))
                .sorted()
                .toArray()[seedCount / 2];
    }

    /** The first half is the time to find the pace. A small window keeps the snapshot that this needs small. */
    private static long fetchMillis(LoadPlan plan) {
        RaftLimits limits = RaftLimits.defaults().withBatch(64, MIB / 64).withWindow(32, MIB / 4);
        try (var cluster = SimCluster.of(Ballast::new, spec -> {
            plan.describe(spec);
            spec.nodes(3)
                    .storage(MemoryStorage::new)
                    .snapshots(new SnapshotPolicy(25, Long.MAX_VALUE, 0))
                    .settings(settings -> settings.limits(limits));
        })) {
            cluster.startAll();
            cluster.advance(Duration.ofSeconds(3));
            int leader =
                    IntStream.range(0, 3).filter(cluster::isLeader).findFirst().orElseThrow();
            int late = (leader + 1) % 3;
            cluster.crash(late);
            IntStream.range(0, 30).forEach(number -> cluster.submit(leader, "x"));
            cluster.advance(Duration.ofSeconds(30));
            SimNetwork network = cluster.network();
            NodeId from = cluster.id(leader);
            NodeId to = cluster.id(late);
            Hardship.vary(
                    cluster.simulation(),
                    List.of(network.link(from, to), network.link(to, from)),
                    plan.between(40, 120));
            AtomicLong offset = new AtomicLong();
            network.observe(new NetworkObserver() {
                @Override
                public void onReply(NodeId one, NodeId other, RaftRequest request, RaftResponse response) {
                    if (response instanceof RaftResponse.SnapshotPiece piece) {
                        offset.accumulateAndGet(piece.offset(), Math::max);
                    }
                }
            });
            cluster.start(late);
            cluster.connect(late);
            assertThat(cluster.runUntil(() -> offset.get() >= SNAPSHOT_MIB / 2 * MIB, Duration.ofMinutes(5)))
                    .isTrue();
            Duration half = cluster.simulation().elapsed();
            assertThat(cluster.runUntil(() -> offset.get() >= (SNAPSHOT_MIB - 1) * MIB, Duration.ofMinutes(5)))
                    .isTrue();
            return cluster.simulation().elapsed().minus(half).toMillis();
        }
    }

    private static void require(LoadReport report) {
        System.out.println(report);
        report.requireGood();
    }

    /** Has a large snapshot. */
    private static final class Ballast extends ForwardingStateMachine<String, String, Long> {
        Ballast() {
            super(new LengthMachine());
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.range(0, 16 * SNAPSHOT_MIB).map(each -> ByteBuffer.allocate(MIB / 16));
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }
    }

    /** Small requests cost most if they can overtake each other, because a follower then rejects some. */
    private static void reorder(ClusterSpec spec) {
        spec.network(NetworkModel.reliable());
    }
}
