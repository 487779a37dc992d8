package io.github.reactiveraft.test.load;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.SimLink;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The faults and the load under which a {@link HarmCheck} compares a cluster with and without a mechanism. */
public enum Hardship {
    /** A follower in another region has all callers. The delay of its links swells and falls, but they are wide. */
    VARYING_LINKS,
    /** The same delay varies on all links, and there are callers on all members. */
    ALL_LINKS_VARY,
    /** The delay of the leader's outgoing links jumps about by nearly an election timeout, but they are wide. */
    ERRATIC_LINKS,
    /** A follower has all callers. Its round trip rises for good, to more than the shortest election timeout. */
    LONGER_WAY,
    /** At half the capacity, a burst of 3 s meets callers that give up after 2 s and try again. */
    IMPATIENT_CALLERS,
    /** A job that begins a few seconds after each election slows the leader's disk, process or links. */
    SLOWNESS_FOLLOWS_LEADER,
    /** All members are far apart, and the callers are beside the leader, whose disk is slow but faster than the way. */
    UNNOTICED_DISK;

    private static final int PER_SECOND = 30;
    private static final int STEP_MILLIS = 20;
    private static final int STEPS_PER_SWELL = 50;

    /** Inflicts this on a cluster, and returns the commands that are judged. */
    Load.Sent measure(Bench bench) {
        return switch (this) {
            case VARYING_LINKS -> {
                int far = (bench.leader() + 1) % bench.plan.memberCount();
                vary(bench, bench.links(far).toList());
                yield measure(bench.loadOn(far), 3 * PER_SECOND, 8, 10);
            }
            case ALL_LINKS_VARY -> {
                vary(bench, allLinks(bench));
                yield measure(bench.load(), 3 * PER_SECOND, 8, 10);
            }
            case ERRATIC_LINKS -> {
                jumpAbout(bench);
                // Long enough that the moment of a handover, after which a window begins small, is less than a tenth.
                yield measure(bench.loadOn(bench.leader(), 8 * 1024), 2 * PER_SECOND, 10, 40);
            }
            case LONGER_WAY -> {
                int far = (bench.leader() + 1) % bench.plan.memberCount();
                Load load = bench.loadOn(far);
                load.offer(PER_SECOND, 3);
                Duration oneWay = Duration.ofMillis(bench.plan.between(330, 370));
                bench.links(far).forEach(link -> link.slow(oneWay, Duration.ZERO));
                yield measure(load, PER_SECOND, 20, 10);
            }
            case IMPATIENT_CALLERS -> {
                bench.giveCapacity(2 * PER_SECOND, 8 * PER_SECOND);
                Load load = bench.load();
                load.impatient(Duration.ofSeconds(2));
                load.offer(PER_SECOND, 3);
                load.offer((double) bench.plan.between(2, 8) * PER_SECOND, 3);
                yield measure(load, PER_SECOND, 20, 10);
            }
            case SLOWNESS_FOLLOWS_LEADER -> {
                followLeader(bench);
                yield measure(bench.load(), PER_SECOND / 6, 10, 200);
            }
            case UNNOTICED_DISK -> {
                allLinks(bench).forEach(link -> link.slow(Duration.ofMillis(70), Duration.ZERO));
                bench.process(bench.leader()).delayFiles(Duration.ofMillis(bench.plan.between(55, 110)));
                yield measure(bench.loadOn(bench.leader()), PER_SECOND / 6, 30, 10);
            }
        };
    }

    private static Load.Sent measure(Load load, int perSecond, int secondsBefore, int seconds) {
        load.offer(perSecond, secondsBefore);
        Load.Sent sent = load.offer(perSecond, seconds);
        load.offer(perSecond, 6);
        return sent;
    }

    private static List<SimLink> allLinks(Bench bench) {
        return bench.members().boxed().flatMap(bench::links).distinct().toList();
    }

    private static void vary(Bench bench, List<SimLink> links) {
        vary(bench.simulation(), links, bench.plan.between(40, 120));
    }

    /** Lets the delay of each link swell from 35 ms by so much and fall again, once a second. */
    static void vary(Simulation simulation, List<SimLink> links, long swellMillis) {
        Flux.interval(Duration.ofMillis(STEP_MILLIS), simulation.scheduler())
                .map(step -> Duration.ofMillis(35 + swellMillis * (step % STEPS_PER_SWELL) / STEPS_PER_SWELL))
                .subscribe(delay -> links.forEach(link -> link.slow(delay, Duration.ZERO)), simulation::fail);
    }

    private static void jumpAbout(Bench bench) {
        SimNetwork network = bench.deployment.cluster().network();
        NodeId leader = bench.machine(bench.leader()).id();
        List<SimLink> links = bench.members()
                .mapToObj(member -> bench.machine(member).id())
                .filter(other -> !other.equals(leader))
                .map(other -> network.link(leader, other))
                .toList();
        RandomGenerator random = bench.simulation().random("erratic links");
        Flux.interval(Duration.ofMillis(50), bench.simulation().scheduler())
                .concatMapIterable(tick -> links)
                .subscribe(
                        link -> link.slow(Duration.ofMillis(20 + random.nextInt(450)), Duration.ZERO),
                        bench.simulation()::fail);
    }

    private static void followLeader(Bench bench) {
        Slowness job = bench.plan.inTurn(List.of(Slowness.SYNCS, Slowness.PAUSES, Slowness.LINK_DELAY));
        Scheduler timers = bench.simulation().scheduler();
        Flux.interval(Duration.ofMillis(100), timers)
                .filter(tick -> bench.deployment.leader(0).isPresent())
                .map(tick -> bench.leader())
                .distinctUntilChanged()
                .doOnNext(leader -> bench.members().forEach(member -> relieve(bench, member)))
                .switchMap(
                        leader -> Mono.just(leader).delayElement(Duration.ofSeconds(bench.plan.between(0, 8)), timers))
                .subscribe(leader -> job.inflict(bench, leader, PER_SECOND), bench.simulation()::fail);
    }

    private static void relieve(Bench bench, int member) {
        bench.process(member).slowFiles(1);
        bench.process(member).pauseRepeatedly(Duration.ZERO, Duration.ofSeconds(1));
        bench.links(member).forEach(SimLink::calm);
    }
}
