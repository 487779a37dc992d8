package io.github.reactiveraft.test.chaos.dense;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimLink;
import io.github.reactiveraft.test.sim.SimMachine;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * What happens to a busy cluster on an ordinary day, only far more often: handovers, orderly restarts, changes of the
 * members, and delays that come and go. Now and then a member crashes, pauses or is cut off, but only one at a time.
 */
final class Disturbances {
    private static final int LONGEST_GAP_MILLIS = 2_000;

    private final DensePlan plan;
    private final Deployment deployment;
    private final SimNetwork network;
    private final Scheduler world;
    private final RandomGenerator random;
    private final List<NodeId> clients;
    private final IntConsumer beforeEnd;
    private boolean isMemberOut;
    private boolean isOver;

    /** @param beforeEnd is told of a member whose process is about to end */
    Disturbances(DensePlan plan, Deployment deployment, List<NodeId> clients, IntConsumer beforeEnd) {
        this.plan = plan;
        this.deployment = deployment;
        this.network = deployment.cluster().network();
        this.world = deployment.cluster().simulation().scheduler();
        this.random = deployment.cluster().simulation().random("disturbances");
        this.clients = clients;
        this.beforeEnd = beforeEnd;
    }

    /** Goes on until {@link #end}, and completes when all members have been started again. */
    Mono<Void> run() {
        return aWhile().repeat(() -> !isOver)
                .filter(due -> !isOver)
                .flatMap(due -> strike(leaderOrAny()).then())
                .then()
                .and(aWhile().repeat(() -> !isOver).filter(due -> !isOver).doOnNext(due -> changeLink()));
    }

    void end() {
        isOver = true;
        network.calm();
    }

    private Mono<Long> aWhile() {
        return Mono.defer(() -> Mono.delay(Duration.ofMillis(random.nextInt(LONGEST_GAP_MILLIS)), world));
    }

    private Mono<?> strike(int member) {
        int kind = random.nextInt(20);
        if (kind == 0) {
            note(Fault.CHANGE_MEMBERS, member);
            return asked(deployment.changeMembers(random));
        }
        if (kind < 9 || isMemberOut) {
            return handOver(member);
        }
        isMemberOut = true;
        Mono<?> outage = switch (kind) {
            case 9 -> restart(member, false);
            case 10 -> restart(member, true);
            case 11 -> pause(member);
            case 12, 13 -> isolate(member);
            default ->
                deployment
                        .close(member)
                        .doFirst(() -> note(Fault.PLANNED_STOP, member))
                        .publishOn(world)
                        .then(restart(member, false));
        };
        return outage.doOnTerminate(() -> isMemberOut = false);
    }

    private Mono<?> handOver(int member) {
        return Flux.fromIterable(deployment.replicas(member))
                .flatMap(replica -> asked(replica.admin().transferLeadership()))
                .then();
    }

    /** The member that was asked may be gone before it answers. */
    private Mono<?> asked(Mono<?> order) {
        return order.onErrorComplete(RaftException.class).take(Duration.ofSeconds(5), world);
    }

    private Mono<?> restart(int member, boolean isPowerCut) {
        return Mono.fromRunnable(() -> {
                    beforeEnd.accept(member);
                    machine(member).kill(isPowerCut);
                })
                .then(aWhile())
                .doOnNext(due -> machine(member).start())
                .then(aWhile());
    }

    private Mono<?> pause(int member) {
        SimProcess process = machine(member).process().orElseThrow();
        note(Fault.PAUSE, member);
        process.pause();
        return aWhile().doOnNext(due -> process.resume());
    }

    private Mono<?> isolate(int member) {
        note(Fault.PARTITION_ONE, member);
        network.separate(List.of(machine(member).id()));
        return aWhile().doOnNext(due -> network.separate(network.nodes()));
    }

    /** Gives one link, which may be a client's, a varying delay or little bandwidth, resets it, or calms it. */
    private void changeLink() {
        NodeId member = machine(leaderOrAny()).id();
        NodeId other = random.nextBoolean()
                ? machine(random.nextInt(plan.memberCount())).id()
                : clients.get(random.nextInt(clients.size()));
        if (other.equals(member)) {
            return;
        }
        SimLink link = random.nextBoolean() ? network.link(member, other) : network.link(other, member);
        Duration spread = plan.timing().heartbeat().multipliedBy(random.nextInt(1, 4));
        switch (random.nextInt(5)) {
            case 0, 1 -> link.slow(Duration.ZERO, spread);
            case 2 -> link.narrow(random.nextLong(30_000, 300_000));
            case 3 -> network.reset(other, member);
            default -> network.calm();
        }
    }

    private int leaderOrAny() {
        int any = random.nextInt(plan.memberCount());
        return random.nextInt(3) == 0
                ? any
                : IntStream.range(any, any + plan.memberCount())
                        .map(member -> member % plan.memberCount())
                        .filter(member -> deployment.replicas(member).stream()
                                .anyMatch(replica -> replica.status().role() == Role.LEADER))
                        .findFirst()
                        .orElse(any);
    }

    private SimMachine machine(int member) {
        return deployment.cluster().machines().get(member);
    }

    private void note(Fault fault, int member) {
        deployment.cluster().faults().onFault(fault, machine(member).id());
    }
}
