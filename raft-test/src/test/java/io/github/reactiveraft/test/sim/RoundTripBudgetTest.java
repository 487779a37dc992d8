package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.Sum;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What calls may cost when all parties are 150 ms apart. In the simulator, these figures depend only on the code. The
 * batches and streams of the RSocket client are not simulated; {@code RequestBatcherTest} and {@code ReadAheadTest}
 * have their budgets.
 */
@Tag("slow")
class RoundTripBudgetTest {

    record Add(long amount) implements Command<Long> {}

    record Announce(int count) implements Command<Void> {}

    record Announced(int number) {}

    private static final Table<Integer, Long> TOTALS = Table.of("totals", Integer.class, Long.class);
    private static final DurableConsumer<Announced> LISTENER = DurableConsumer.of("listener", Announced.class);
    private static final Service SERVICE = Service.named("totals")
            .table(TOTALS)
            .consumer(LISTENER)
            .command(Add.class, (add, tx) -> tx.put(TOTALS, 0, tx.get(TOTALS, 0).orElse(0L) + add.amount()))
            .voidCommand(
                    Announce.class,
                    (announce, tx) ->
                            IntStream.range(0, announce.count()).forEach(number -> tx.emit(new Announced(number))))
            .build();

    @Test
    void writesAndReadsOneAtATime() {
        try (var far = new FarCluster<>(Sum::new, spec -> {})) {
            far.await(Flux.merge(far.leader().submit(1L), far.follower().submit(1L), far.remote.submit(1L)));

            assertThat(far.roundTrips(far.leader().submit(1L)))
                    .as("write on the leader")
                    .isBetween(1.0, 1.1);
            assertThat(far.roundTrips(far.leader().read("")))
                    .as("read on the leader")
                    .isBetween(1.0, 1.1);
            assertThat(far.roundTrips(far.follower().submit(1L)))
                    .as("write on a follower")
                    .isBetween(2.0, 2.1);
            assertThat(far.roundTrips(far.follower().read("")))
                    .as("read on a follower")
                    .isBetween(2.0, 2.1);
            assertThat(far.roundTrips(far.remote.submit(1L))).as("remote write").isBetween(2.0, 2.1);
            assertThat(far.roundTrips(
                            far.leader().submit(1L).then(far.follower().read(""))))
                    .as("write, and then a read on a follower")
                    .isBetween(3.0, 3.1);
        }
    }

    @Test
    void writesAndReadsAt200ASecond() {
        try (var far = new FarCluster<>(Sum::new, spec -> {})) {
            assertThat(far.roundTripsUnderLoad(() -> far.leader().submit(1L)))
                    .as("write on the leader")
                    .isLessThan(1.1);
            assertThat(far.roundTripsUnderLoad(() -> far.leader().read("")))
                    .as("read on the leader")
                    .isLessThan(1.1);
            assertThat(far.roundTripsUnderLoad(() -> far.follower().submit(1L)))
                    .as("write on a follower")
                    .isLessThan(2.2);
            assertThat(far.roundTripsUnderLoad(() -> far.follower().read("")))
                    .as("read on a follower")
                    .isLessThan(2.2);
            assertThat(far.roundTripsUnderLoad(() ->
                            Mono.when(far.leader().submit(1L), far.follower().read(""))))
                    .as("read on a follower, beside writes")
                    .isLessThan(2.2);
            assertThat(far.roundTripsUnderLoad(() -> far.remote.submit(1L)))
                    .as("remote write")
                    .isLessThan(2.2);
        }
    }

    @Test
    void followerLearnsOfACommitWithoutWaitingForAHeartbeat() {
        try (var far = new FarCluster<>(Sum::new, spec -> {})) {
            far.await(far.leader().submit(1L));
            for (int offsetMillis = 0; offsetMillis < 100; offsetMillis += 17) {
                far.sim.advance(Duration.ofMillis(offsetMillis));
                Mono<?> seen = far.follower()
                        .watch(far.leader().status().commitIndex() + 1)
                        .next();

                assertThat(far.roundTrips(Mono.when(seen, far.leader().submit(1L))))
                        .isBetween(1.5, 1.6);
            }
        }
    }

    @Test
    void followerForwardsManyCommandsInFewRequests() {
        try (var far = new FarCluster<>(Sum::new, spec -> {})) {
            long before = far.sim.network().traffic().requestCount();

            double rate = far.perSecond(
                    Flux.range(0, 20_000).flatMap(each -> far.follower().submit(1L), 2_048), 6_000);

            assertThat(rate).isGreaterThan(0.85 * 2_048 / 0.3);
            assertThat(far.sim.network().traffic().requestCount() - before).isLessThan(2_000);
        }
    }

    @Test
    void serviceExecutesWhileEarlierBatchesCommit() {
        try (var far = new FarCluster<>(SERVICE::machine, spec -> {})) {
            ServiceClient onLeader =
                    ServiceClient.of(far.leader(), far.sim.simulation().scheduler());

            assertThat(far.roundTripsUnderLoad(() -> onLeader.submit(new Add(1))))
                    .isLessThan(1.1);
            assertThat(far.perSecond(Flux.range(0, 50_000).flatMap(each -> onLeader.submit(new Add(1)), 4_096), 20_000))
                    .isGreaterThan(20_000);
        }
    }

    @Test
    void serviceDoesSoAlsoWhileAMemberIsDown() {
        try (var far = new FarCluster<>(SERVICE::machine, spec -> {})) {
            far.sim.kill(far.leaderNumber());
            far.sim.advance(Duration.ofSeconds(10));
            ServiceClient onLeader =
                    ServiceClient.of(far.leader(), far.sim.simulation().scheduler());

            assertThat(far.roundTripsUnderLoad(() -> onLeader.submit(new Add(1))))
                    .isLessThan(1.1);
        }
    }

    @Test
    void consumerGetsAnEventSoonAndABacklogFast() {
        try (var far = new FarCluster<>(SERVICE::machine, spec -> {})) {
            ServiceClient onLeader =
                    ServiceClient.of(far.leader(), far.sim.simulation().scheduler());
            ServiceClient remote =
                    ServiceClient.of(far.remote, far.sim.simulation().scheduler());
            far.await(Flux.merge(onLeader.submit(new Add(1)), remote.submit(new Add(1))));
            Flux<Object> inOrder =
                    Flux.create(sink -> sink.onDispose(remote.consume(LISTENER, event -> Mono.just(sink.next(event)))
                            .subscribe()));
            Flux<Object> inParallel = Flux.create(sink ->
                    sink.onDispose(remote.consume(LISTENER, 64, Announced::number, event -> Mono.just(sink.next(event)))
                            .subscribe()));
            Mono<Void> later = Mono.delay(
                            FarCluster.ROUND_TRIP.multipliedBy(4),
                            far.sim.simulation().scheduler())
                    .then(onLeader.submit(new Announce(1)));

            assertThat(far.roundTrips(Mono.when(inOrder.next(), later)) - 4).isLessThan(3.6);
            far.await(onLeader.submit(new Announce(1_000)));
            assertThat(far.perSecond(inOrder.take(1_000, false), 0)).isGreaterThan(300);
            far.await(onLeader.submit(new Announce(9_000)));
            assertThat(far.perSecond(inParallel.take(9_000, false), 0)).isGreaterThan(3_000);
        }
    }

    @ParameterizedTest(name = "by a snapshot: {0}")
    @ValueSource(booleans = {true, false})
    void memberThatCatchesUpKeepsItsLinkBusy(boolean bySnapshot) {
        int megabytes = 48;
        SnapshotPolicy never = new SnapshotPolicy(100_000, 1 << 30, 0);
        try (var far = new FarCluster<>(() -> new Ballast(bySnapshot ? megabytes : 0), spec -> spec.snapshots(never))) {
            int behind = far.followerNumber();
            far.sim
                    .network()
                    .link(far.sim.id(far.leaderNumber()), far.sim.id(behind))
                    .narrow(50_000_000);
            far.sim.kill(behind);
            far.await(Flux.range(0, bySnapshot ? 1 : 10 * megabytes)
                    .flatMap(each -> far.leader().submit(new byte[100_000]), 32));
            far.sim.advance(Duration.ofSeconds(30));
            far.await(
                    bySnapshot
                            ? far.leader()
                                    .admin()
                                    .takeSnapshot()
                                    .then(far.leader().submit(new byte[1]))
                                    .then(far.leader().admin().takeSnapshot())
                            : Mono.empty());
            long goal = far.leader().status().commitIndex();
            long begin = far.sim.simulation().nanos();

            far.sim.boot(behind);
            far.await(() -> far.sim
                    .node(behind)
                    .filter(node -> node.status().lastApplied() >= goal)
                    .isPresent());

            // It takes about 20 round trips to find the pace, and the window then allows 28 MB/s.
            assertThat(Duration.ofNanos(far.sim.simulation().nanos() - begin)).isLessThan(Duration.ofMillis(5_500));
        }
    }

    /** Ignores its commands, and has a snapshot of a given size. */
    private record Ballast(int megabytes) implements StateMachine<byte[], String, Long> {

        @Override
        public Codec<byte[]> commandCodec() {
            return Codec.bytes();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<Long> resultCodec() {
            return Codec.int64();
        }

        @Override
        public Long apply(byte[] command, ApplyContext<Long> context) {
            return context.index();
        }

        @Override
        public Long query(String question) {
            return 0L;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.range(0, 10 * megabytes).map(each -> ByteBuffer.allocate(100_000));
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }
    }
}
