package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * Those who change the members, each without knowing of the others. They name any members, but only so many whose data
 * may be spoiled that the other voters have a majority.
 */
final class Operators {

    private static final int MOST_VOTERS = 7;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final SimCluster<?, ?, ?> cluster;
    private final Machines machines;
    private final RandomGenerator random;
    private final Scheduler world;
    private final Timer timer;
    private final Disposable.Composite orders = Disposables.composite();
    private String refusal = "nothing was refused";

    Operators(SimCluster<?, ?, ?> cluster, Machines machines, Timer timer) {
        this.cluster = cluster;
        this.machines = machines;
        this.random = cluster.simulation().random("operators");
        this.world = machines.world();
        this.timer = timer;
    }

    void strike(Fault fault, int node) {
        switch (fault) {
            case CHANGE_MEMBERS -> order(fault, this::any);
            case REMOVE_LEADER ->
                IntStream.range(0, cluster.size())
                        .filter(cluster::isLeader)
                        .mapToObj(leader -> cluster.id(leader).value())
                        .findFirst()
                        .ifPresent(leader -> order(fault, now -> without(now, leader)));
            case CANCEL_CHANGE -> cancel();
            case REPLACE_MEMBER -> replace(node);
            case READMIT_MEMBER -> machines.disks().replace(node, fault);
            case MOVE_MEMBER -> move(node);
            default -> throw new IllegalStateException(fault + " is not the operators' business");
        }
    }

    /** Nobody orders anything any more. */
    void end() {
        orders.dispose();
    }

    /** Orders a change once, and listens for a while. It goes on if nobody listens. */
    private void order(Fault fault, UnaryOperator<Members> change) {
        Duration timeout = Duration.ofMillis(random.nextLong(100, 8_000));
        server().ifPresent(node -> orders.add(node.admin()
                .members()
                .map(change)
                .filter(this::isSafe)
                .flatMapMany(node.admin()::changeMembers)
                .take(timeout, world)
                .take(1)
                .subscribe(step -> cluster.faults().onFault(fault, step), this::refused)));
    }

    private void refused(Throwable failure) {
        if (!(failure instanceof RaftException)) {
            cluster.simulation().fail(failure);
        }
    }

    /** Begins a change and takes it back, perhaps because a new member has died. */
    private void cancel() {
        long pause = random.nextLong(1_500);
        boolean isDeadly = random.nextBoolean();
        server().ifPresent(node -> orders.add(node.admin()
                .members()
                .subscribe(
                        former -> {
                            Members wanted = Optional.of(any(former))
                                    .filter(this::isSafe)
                                    .orElse(former);
                            orders.add(node.admin()
                                    .changeMembers(wanted)
                                    .take(1)
                                    .subscribe(
                                            begun -> timer.run(pause, () -> {
                                                if (isDeadly) {
                                                    killNewcomer(former, wanted);
                                                }
                                                takeBack(former);
                                            }),
                                            this::refused));
                        },
                        this::refused)));
    }

    private void killNewcomer(Members former, Members wanted) {
        wanted.voters().stream()
                .filter(node -> !former.voters().contains(node))
                .findFirst()
                .ifPresent(node -> machines.crash(cluster.number(node), true));
    }

    private void takeBack(Members former) {
        if (cluster.checks().membership().target() != null) {
            order(Fault.CANCEL_CHANGE, now -> new Members(former.voters(), former.learners(), former.addresses(), 0));
        }
    }

    /** An empty machine under an old name, which first has to leave and then comes as a new member. */
    private void replace(int node) {
        if (machines.disks().replace(node, Fault.REPLACE_MEMBER)) {
            String name = cluster.id(node).value();
            orders.add(untilDone(now -> without(now, name))
                    .then(untilDone(now -> isSafe(now.with(name)) ? now.with(name) : now.withLearner(name)))
                    .subscribe(none -> {}, this::refused));
        }
    }

    private void move(int node) {
        if (machines.move(node)) {
            orders.add(untilDone(this::located).subscribe(none -> {}, this::refused));
        }
    }

    /** Orders a change through one member after the other until it is done. */
    Mono<Void> untilDone(UnaryOperator<Members> change) {
        return untilDone(change, Mono.defer(() -> Mono.justOrEmpty(server())));
    }

    /** Like {@link #untilDone(UnaryOperator)}, but it does not ask a member again that has just refused. */
    Mono<Void> untilDoneInTurn(Members wanted) {
        AtomicReference<@Nullable NodeId> asked = new AtomicReference<>();
        return untilDone(
                now -> wanted,
                Mono.defer(() -> Mono.justOrEmpty(serverOtherThan(asked.get())))
                        .doOnNext(node -> asked.set(node.status().node())));
    }

    private Mono<Void> untilDone(UnaryOperator<Members> change, Mono<? extends RaftNode<?, ?, ?>> server) {
        return server.switchIfEmpty(Mono.error(() -> new RaftException.Unavailable("Nobody is up")))
                .flatMap(node -> node.admin()
                        .members()
                        .map(change)
                        .filter(this::isSafe)
                        .flatMapMany(node.admin()::changeMembers)
                        .then())
                .doOnError(failure -> refusal = String.valueOf(failure.getMessage()))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_PAUSE)
                        .scheduler(world)
                        .filter(RaftException.class::isInstance));
    }

    /** Why an order was refused last. */
    String refusal() {
        return refusal;
    }

    /** Any member that is up. */
    private Optional<RaftNode<?, ?, ?>> server() {
        return serverOtherThan(null);
    }

    /** A member without a leader refuses only after its timeout, so it is asked again only if no other one is up. */
    private Optional<RaftNode<?, ?, ?>> serverOtherThan(@Nullable NodeId refuser) {
        List<RaftNode<?, ?, ?>> members = IntStream.range(0, cluster.size())
                .filter(node -> !cluster.checks().isOutside(cluster.id(node)))
                .boxed()
                .<RaftNode<?, ?, ?>>flatMap(node -> cluster.node(node).stream())
                .toList();
        if (members.isEmpty()) {
            return Optional.empty();
        }
        int drawn = random.nextInt(members.size());
        boolean hasRefused = members.get(drawn).status().node().equals(refuser);
        return Optional.of(members.get(hasRefused ? (drawn + 1) % members.size() : drawn));
    }

    private static Members without(Members now, String node) {
        boolean isLast = now.voters().equals(Collections.singleton(NodeId.of(node)));
        return isLast ? now : now.without(node);
    }

    /** The same members, with the addresses of those that have moved. */
    private Members located(Members now) {
        Members located = now;
        for (int node = 0; node < cluster.size(); node++) {
            NodeId id = cluster.id(node);
            if (machines.hasMoved(node)
                    && (now.voters().contains(id) || now.learners().contains(id))) {
                located = located.at(id.value(), cluster.network().address(id));
            }
        }
        return located;
    }

    /** Any members, instead of these or of whichever there are by then. */
    private Members any(Members now) {
        Members any = any(IntStream.range(0, cluster.size()).boxed().toList());
        long version = random.nextBoolean() ? now.version() : 0;
        Members wanted = new Members(any.voters(), any.learners(), any.addresses(), version);
        return random.nextInt(3) == 0 ? wanted.ledBy(any.voters().last().value()) : wanted;
    }

    /** Any of these nodes, whoever the members are. */
    Members any(List<Integer> nodes) {
        SortedMap<Integer, Integer> shuffled = new TreeMap<>();
        nodes.forEach(node -> shuffled.put(random.nextInt(), node));
        int wantedCount = random.nextInt(1, Math.min(MOST_VOTERS, nodes.size()) + 1);
        int spoiledCount = (wantedCount - 1) / 2;
        SortedSet<NodeId> voters = new TreeSet<>();
        SortedSet<NodeId> learners = new TreeSet<>();
        for (int node : shuffled.values()) {
            boolean isSpoiled = machines.mayBeSpoiled(node);
            if (voters.size() < wantedCount && (!isSpoiled || spoiledCount > 0)) {
                voters.add(cluster.id(node));
                spoiledCount -= isSpoiled ? 1 : 0;
            } else if (random.nextInt(3) == 0) {
                learners.add(cluster.id(node));
            }
        }
        return located(new Members(voters, learners, Collections.emptySortedMap(), 0));
    }

    private boolean isSafe(Members wanted) {
        long spoiledCount = wanted.voters().stream()
                .filter(voter -> machines.mayBeSpoiled(cluster.number(voter)))
                .count();
        // A removed node may come back with an old copy of its data, but the checks no longer follow that disk.
        boolean hasUnwatchedVoter = wanted.voters().stream()
                .anyMatch(voter -> machines.disks().hasOldCopy(cluster.number(voter))
                        && !cluster.checks().membership().hasVoter(voter));
        return 2 * spoiledCount < wanted.voters().size() && !hasUnwatchedVoter;
    }
}
