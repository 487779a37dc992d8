package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Three members and a remote client of their first leader, with the same round trip between any two of them. */
final class FarCluster<C, Q, R> implements AutoCloseable {

    static final Duration ROUND_TRIP = Duration.ofMillis(150);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    final SimCluster<C, Q, R> sim;
    final RaftClient<C, Q, R> remote;

    private final Duration roundTrip;

    FarCluster(Supplier<StateMachine<C, Q, R>> machines, Consumer<ClusterSpec> more) {
        this(ROUND_TRIP, machines, more);
    }

    FarCluster(Duration roundTrip, Supplier<StateMachine<C, Q, R>> machines, Consumer<ClusterSpec> more) {
        this.roundTrip = roundTrip;
        sim = SimCluster.of(
                machines,
                spec -> more.accept(
                        spec.network(NetworkModel.reliable().withCarriage(NetworkModel.Carriage.CONNECTIONS))));
        for (int node = 0; node < sim.size(); node++) {
            for (int other = 0; other < node; other++) {
                moveApart(sim.id(node), sim.id(other));
            }
        }
        sim.startAll();
        sim.advance(Duration.ofSeconds(10));
        await(() -> IntStream.range(0, sim.size()).anyMatch(sim::isLeader));
        NodeId client = NodeId.of("c1");
        NodeId leader = sim.id(leaderNumber());
        remote = sim.network().client(machines.get(), client, List.of(leader));
        moveApart(client, leader);
    }

    private void moveApart(NodeId one, NodeId other) {
        sim.network().link(one, other).latency(roundTrip.dividedBy(2), Duration.ZERO);
        sim.network().link(other, one).latency(roundTrip.dividedBy(2), Duration.ZERO);
    }

    int leaderNumber() {
        return IntStream.range(0, sim.size()).filter(sim::isLeader).findFirst().orElseThrow();
    }

    int followerNumber() {
        return (leaderNumber() + 1) % sim.size();
    }

    RaftNode<C, Q, R> leader() {
        return sim.node(leaderNumber()).orElseThrow();
    }

    RaftNode<C, Q, R> follower() {
        return sim.node(followerNumber()).orElseThrow();
    }

    void await(BooleanSupplier condition) {
        assertThat(sim.runUntil(condition, TIMEOUT)).as("done in time").isTrue();
    }

    /** Runs the cluster until the work has completed, and returns its elements. */
    <T> List<T> await(Publisher<T> work) {
        List<T> all = new ArrayList<>();
        Disposable running = Flux.from(work).subscribe(all::add, sim.simulation()::fail);
        await(running::isDisposed);
        sim.advance(Duration.ZERO);
        return all;
    }

    /** How long a call takes in an idle cluster. */
    double roundTrips(Mono<?> call) {
        sim.advance(Duration.ofSeconds(1));
        return await(timed(call)).get(0);
    }

    /** The mean of the calls of three seconds at 200 a second, after two seconds of them. */
    double roundTripsUnderLoad(Supplier<Mono<?>> call) {
        return await(Flux.interval(Duration.ofMillis(5), sim.simulation().scheduler())
                        .take(1_000, false)
                        .flatMapSequential(tick -> timed(call.get()), 1_000)
                        .skip(400))
                .stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElseThrow();
    }

    private Mono<Double> timed(Mono<?> call) {
        return Mono.defer(() -> {
            long begin = sim.simulation().nanos();
            return call.then(
                    Mono.fromSupplier(() -> (double) (sim.simulation().nanos() - begin) / roundTrip.toNanos()));
        });
    }

    /** How many of the elements come in a second, leaving out the first ones. */
    double perSecond(Publisher<?> work, int skippedCount) {
        List<Long> times = await(Flux.from(work)
                .skip(skippedCount)
                .map(element -> sim.simulation().nanos()));
        return times.size() * 1e9 / (times.get(times.size() - 1) - times.get(0));
    }

    @Override
    public void close() {
        sim.close();
    }
}
