package io.github.reactiveraft.test.chaos.serving;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * Requires progress while faults stay, which a healed cluster cannot show. A majority of the voters is healthy and
 * connected within itself. So a leader must settle, and serve the client and every member that is connected with it in
 * both directions. A member that cannot serve must say so.
 */
public final class ServingCheck<C, Q, R> {

    /** The majority may have to restart, repair its logs and finish a change of the members first. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** A leader has settled after this time, and a member has had enough of it to notice that it cannot serve. */
    private static final Duration STEADY = Duration.ofSeconds(6);

    /** Longer than the timeouts of the calls of a probe. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(45);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    private final Scheduler world;
    private final SimNetwork network;
    private final ServingGroup<C, Q, R> group;
    private final Predicate<NodeId> isSound;
    private final Map<RaftClient<C, Q, R>, RaftException> lastFailures = new LinkedHashMap<>();
    private Mono<?> lossOfMajority = Mono.never();

    /** @param isSound whether the process and the disk of a node are known to have no fault */
    public ServingCheck(
            Simulation simulation, SimNetwork network, ServingGroup<C, Q, R> group, Predicate<NodeId> isSound) {
        this.world = simulation.scheduler();
        this.network = network;
        this.group = group;
        this.isSound = isSound;
    }

    /** Ends this check without a finding if the group has no healthy majority, now or later. */
    public ServingCheck<C, Q, R> onlyWhile(BooleanSupplier hasMajority) {
        lossOfMajority = Flux.interval(Duration.ZERO, STEADY, world).any(tick -> !hasMajority.getAsBoolean());
        return this;
    }

    /** Runs the checks of several groups side by side, and adds what they find to the findings. */
    public static void run(Simulation simulation, Findings findings, List<ServingCheck<?, ?, ?>> checks) {
        Disposable running = Flux.fromIterable(checks)
                .flatMap(each -> each.firstCalls()
                        .and(each.check(findings))
                        .takeUntilOther(each.lossOfMajority)
                        .doOnError(Finding.class, findings::add)
                        .onErrorComplete(Finding.class))
                .subscribe(none -> {}, simulation::fail);
        if (!simulation.runUntil(running::isDisposed, LIMIT.multipliedBy(5))) {
            running.dispose();
            findings.add(Finding.progress("While faults stay, the leaders keep changing"));
        }
        simulation.advance(Duration.ZERO);
    }

    /** Calls that begin with the faults may fail, but have to end. */
    private Mono<Void> firstCalls() {
        return Flux.fromIterable(group.members().get())
                .flatMap(member -> endingProbe(member).onErrorComplete(RaftException.class))
                .then();
    }

    /** A process that has ended owes no answer. */
    private Mono<Void> endingProbe(RaftNode<C, Q, R> member) {
        Mono<Void> late = Mono.defer(() -> group.members().get().contains(member)
                ? Mono.error(Finding.progress(describe(member.id() + " has a call that never ends")))
                : Mono.empty());
        return probe(member).timeout(CALL_LIMIT, late, world);
    }

    /** What the members must do depends on who leads, so it counts only if the leader has stayed. */
    private Mono<Void> check(Findings findings) {
        return settledLeader()
                .flatMap(leader -> Flux.fromIterable(group.members().get())
                        .flatMap(member -> complaint(member, leader.node()))
                        .collectList()
                        .filter(complaints -> stillLeads(leader)))
                .repeatWhenEmpty(rounds -> rounds)
                .doOnNext(complaints -> complaints.forEach(findings::add))
                .then();
    }

    private Mono<RaftStatus> settledLeader() {
        return untilServed(group.client())
                .then(Mono.defer(() -> Mono.justOrEmpty(group.leader())))
                .delayElement(STEADY, world)
                .filter(this::stillLeads)
                .delayUntil(leader -> untilServed(group.client()))
                .repeatWhenEmpty(rounds -> rounds.delayElements(RETRY_PAUSE, world))
                .timeout(
                        LIMIT,
                        Mono.error(() ->
                                notServed(group.client(), "no leader settles and serves the client within " + LIMIT)),
                        world);
    }

    private boolean stillLeads(RaftStatus leader) {
        return group.leader().filter(now -> now.term() == leader.term()).isPresent();
    }

    /** Empty if the member serves, or rightly says that it does not. */
    private Mono<Finding> complaint(RaftNode<C, Q, R> member, NodeId leader) {
        NodeId id = member.id();
        Mono<Finding> complaint = isSound.test(id) && isConnected(id, leader) && isCalm(id, leader)
                ? untilServed(member)
                        .cast(Finding.class)
                        .timeout(LIMIT, Mono.fromSupplier(() -> notServed(member, id + " does not serve")), world)
                : falseClaim(member, leader)
                        // Its connection may have failed only now, as when it had been stuck for a while.
                        .flatMap(first -> Mono.delay(STEADY, world).then(falseClaim(member, leader)));
        return complaint.filter(what -> group.members().get().contains(member));
    }

    private Mono<Finding> falseClaim(RaftNode<C, Q, R> member, NodeId leader) {
        return endingProbe(member)
                .cast(Finding.class)
                .onErrorResume(RaftException.class, failure -> Mono.justOrEmpty(falseClaim(member, leader, failure)));
    }

    private Optional<Finding> falseClaim(RaftNode<C, Q, R> member, NodeId leader, RaftException failure) {
        Diagnosis diagnosis = member.diagnosis();
        // The simulated clocks are wrong, which a member reports only if nothing else is.
        if (member.health().isReady() || diagnosis.isHealthy() || diagnosis.cause() == Diagnosis.Cause.CLOCK) {
            return Optional.of(
                    Finding.wording(describe(member.id() + " claims to be well, but fails with " + failure)));
        }
        // An added member that has no log yet does not know the others by name.
        boolean namesLeader = member.status().lastIndex() == 0
                && !network.canCall(leader, member.id())
                && diagnosis.sentence().contains("check that the leader can reach it");
        boolean namesConnection = namesLeader
                || Stream.concat(diagnosis.members().stream(), Stream.of(leader))
                        .anyMatch(peer -> !isConnected(member.id(), peer)
                                && diagnosis.sentence().contains(peer.value()));
        // A node that no leader has admitted yet does not know who leads.
        return isSound.test(member.id())
                        && diagnosis.cause() != Diagnosis.Cause.NOT_ADDED
                        && !isConnected(member.id(), leader)
                        && !namesConnection
                ? Optional.of(Finding.wording(
                        describe(member.id() + " does not name a connection that fails: " + diagnosis.sentence())))
                : Optional.empty();
    }

    private Finding notServed(RaftClient<C, Q, R> client, String what) {
        RaftException last = lastFailures.get(client);
        return Finding.progress(describe(what + (last == null ? "" : ", but fails with " + last)));
    }

    private boolean isConnected(NodeId one, NodeId other) {
        return network.canCall(one, other) && network.canCall(other, one);
    }

    private boolean isCalm(NodeId one, NodeId other) {
        return network.link(one, other).isCalm() && network.link(other, one).isCalm();
    }

    private Mono<Void> probe(RaftClient<C, Q, R> through) {
        return Mono.defer(() -> group.probe().apply(through)).publishOn(world);
    }

    private Mono<Void> untilServed(RaftClient<C, Q, R> through) {
        return probe(through)
                .doOnError(RaftException.class, failure -> lastFailures.put(through, failure))
                .doOnSuccess(served -> lastFailures.remove(through))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_PAUSE)
                        .filter(RaftException.class::isInstance)
                        .scheduler(world));
    }

    private String describe(String what) {
        return "While faults stay in " + group.name() + ", " + what
                + "\n  firewall: " + network.firewall()
                + group.members().get().stream()
                        .map(member -> "\n  " + member.status() + " " + member.health())
                        .collect(Collectors.joining());
    }
}
