package io.github.reactiveraft.test.chaos.serving;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.host.internal.ClusterProblems;
import io.github.reactiveraft.api.host.internal.ReportCollection;
import io.github.reactiveraft.api.host.internal.SingleGroupReport;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import io.github.reactiveraft.api.session.Problems.Tree;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.SimMachine;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Checks the report that operators get. Without a fault it has no problem, and with one fault it has one, which names
 * the member with the fault. A problem ends with its cause, also if no command follows, and does not hide a later
 * fault.
 *
 * @param members all must run, and have no fault but wrong clocks
 * @param reader the client that asks for the report
 * @param load one round of commands
 */
public record ProblemCheck(
        Simulation simulation,
        SimNetwork network,
        List<? extends SimMachine> members,
        NodeId reader,
        Mono<List<Tree>> report,
        Mono<?> load) {

    /** By then, every timeout that a fault causes has ended, and the elections are over. */
    private static final Duration NOTICED = Duration.ofSeconds(12);

    /** A member needs some seconds to connect and to catch up, and an observation expires ten seconds later. */
    private static final Duration FORGOTTEN = Duration.ofSeconds(20);

    /** The longest probation takes 15 minutes, and whatever else the earlier faults have left to do is over too. */
    private static final Duration SETTLED = Duration.ofMinutes(16);

    /** The last commands have ended by then, the groups are idle, and they have compared their last digests. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    private static final Duration CLOCK_ERROR = Duration.ofHours(5);

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration ANSWERED = Duration.ofSeconds(30);

    /** One cause. */
    public enum OneFault {
        CRASH,
        PAUSE,
        ISOLATION,
        NO_INCOMING_CONNECTIONS,
        NO_OUTGOING_CONNECTIONS,
        FULL_DISK,
        STALLED_DISK;

        /** The others are noticed only by a member that has to write, to grow a file, or to call its leader. */
        boolean isAlwaysNoticed() {
            return compareTo(NO_INCOMING_CONNECTIONS) <= 0;
        }
    }

    /** The report of the command line for hosts. */
    public static Mono<List<Tree>> ofHosts(HostClient client, Scheduler timers) {
        RaftAdmin catalog =
                client.group(HostAdmin.CATALOG_GROUP, new CatalogCodecs()).admin();
        return catalog.diagnose()
                .flatMap(own -> client.admin().placement().flatMap(placement -> of(catalog, placement, own, timers)));
    }

    /** The same for single nodes. */
    public static Mono<List<Tree>> ofNodes(RaftAdmin admin, Scheduler timers) {
        Diagnosis none = new Diagnosis(Diagnosis.Cause.HEALTHY, List.of(), "");
        return admin.memberStatuses()
                .map(statuses -> SingleGroupReport.ofAnswers("main", statuses)
                        .placement(Optional.empty(), none, Optional.empty()))
                .flatMap(placement -> of(admin, placement, null, timers));
    }

    private static Mono<List<Tree>> of(
            RaftAdmin admin, Placement placement, @Nullable Diagnosis catalog, Scheduler timers) {
        return ReportCollection.of(admin, placement, timers)
                .map(reports -> Problems.arrange(ClusterProblems.of(placement, catalog, reports)));
    }

    /** What follows a fault once it is reported. */
    public enum Sequel {
        /** It is repaired, and the commands go on. */
        REPAIR,
        /** The groups become idle, and then it is repaired. No command follows, also while the member crashes later. */
        IDLE_REPAIR,
        /** The member with the fault crashes. */
        CRASH,
        /** Another member crashes, which may end the majority, and later the member with the fault does. */
        TWO_CRASHES
    }

    /** With a random fault of a random member. */
    public void run() {
        RandomGenerator random = simulation.random("one fault");
        requireSettled();
        if (members.size() > 1) {
            run(
                    OneFault.values()[random.nextInt(OneFault.values().length)],
                    members.get(random.nextInt(members.size())),
                    Sequel.values()[random.nextInt(Sequel.values().length)]);
        }
        if (random.nextInt(4) == 0) {
            runWrongClock(members.get(random.nextInt(members.size())));
        }
    }

    /** Repairs everything in the end, and returns the problem of the fault if it was noticed. */
    public Optional<Tree> run(OneFault fault, SimMachine victim, Sequel sequel) {
        simulation.note(victim.id() + " gets the one fault " + fault + ", followed by " + sequel);
        // A member that is cut off cannot tell that from the death of all others, so the real client asks the leader.
        network.firewall().block(reader, victim.id(), Firewall.Action.REJECT);
        Runnable repair = inject(fault, victim);
        Disposable commands = startLoad();
        Optional<Tree> found;
        try {
            found = awaitOneProblem(fault, victim.id());
            if (sequel != Sequel.REPAIR) {
                commands.dispose();
            }
            follow(sequel, victim);
        } catch (Finding finding) {
            commands.dispose();
            throw finding;
        } finally {
            repair.run();
            network.firewall().open();
            members.stream().filter(member -> member.process().isEmpty()).forEach(SimMachine::start);
        }
        try {
            await(FORGOTTEN, "A problem outlives the fault " + fault + " of " + victim.id(), ProblemCheck::isOver);
            if (sequel == Sequel.IDLE_REPAIR) {
                crashWhileIdle(victim);
            }
        } finally {
            commands.dispose();
        }
        requireSettled();
        if (found.filter(tree -> !victim.id().equals(tree.cause().member())).isPresent()) {
            throw Finding.wording("The fault of " + victim.id() + " is blamed on the other member")
                    .expectedAs(KnownLimit.EITHER_END_OF_TWO);
        }
        return found;
    }

    private void follow(Sequel sequel, SimMachine victim) {
        if (sequel == Sequel.IDLE_REPAIR) {
            simulation.advance(IDLE);
        } else if (sequel == Sequel.TWO_CRASHES && members.size() > 2) {
            SimMachine other = members.get((members.indexOf(victim) + 1) % members.size());
            other.kill(false);
            simulation.advance(NOTICED);
            requireCrashIsReported(victim);
            requireCrashIsReported(other);
        } else if (sequel != Sequel.REPAIR) {
            requireCrashIsReported(victim);
        }
    }

    /** What idle groups have last seen of the member must neither come back, nor hide its crash, nor outlive that. */
    private void crashWhileIdle(SimMachine victim) {
        simulation.advance(IDLE);
        await(Duration.ZERO, "An idle cluster without a fault has problems", ProblemCheck::isOver);
        try {
            requireCrashIsReported(victim);
        } finally {
            victim.start();
        }
        await(FORGOTTEN, "A problem outlives the crash of the idle " + victim.id(), ProblemCheck::isOver);
    }

    /** A probation is a consequence that is still true when the fault is over. */
    private static boolean isOver(List<Tree> trees) {
        return trees.stream().flatMap(Tree::all).allMatch(problem -> problem.code() == ProblemCode.ON_PROBATION);
    }

    private void requireCrashIsReported(SimMachine victim) {
        victim.kill(false);
        await(
                NOTICED,
                "The crash of " + victim.id() + " is hidden by an earlier fault",
                trees -> trees.stream()
                        .map(Tree::cause)
                        .filter(cause -> victim.id().equals(cause.member()))
                        .map(cause -> cause.code().isSilence())
                        .reduce(Boolean::logicalAnd)
                        .orElse(false));
    }

    /**
     * Sets a wall clock forward during some commands, and back when they are over. The simulated clocks may be wrong
     * anyway, so the report may still speak of that clock, but not of the same error. Returns what it had said.
     */
    public List<Problem> runWrongClock(SimMachine victim) {
        simulation.note("The wall clock of " + victim.id() + " is wrong for a while");
        SimProcess process = victim.process().orElseThrow();
        Disposable commands = startLoad();
        // The first command of a group sets the log's time by the leader's clock.
        simulation.advance(ROUND.multipliedBy(2));
        process.wallClockJump(CLOCK_ERROR);
        simulation.advance(ROUND.multipliedBy(3));
        commands.dispose();
        simulation.advance(ROUND);
        List<Problem> before = ofClock(victim.id());
        process.wallClockJump(CLOCK_ERROR.negated());
        simulation.advance(ROUND);
        List<Problem> stale =
                ofClock(victim.id()).stream().filter(before::contains).toList();
        Finding.requireWording(stale.isEmpty(), () -> "A corrected clock stays reported: " + stale);
        return before;
    }

    private List<Problem> ofClock(NodeId member) {
        return ask().orElse(List.of()).stream()
                .flatMap(Tree::all)
                .filter(problem -> problem.code() == ProblemCode.CLOCK && member.equals(problem.member()))
                .toList();
    }

    private Optional<Tree> awaitOneProblem(OneFault fault, NodeId victim) {
        simulation.advance(NOTICED);
        boolean isEitherEnd = members.size() == 2 && fault == OneFault.NO_OUTGOING_CONNECTIONS;
        List<Tree> found = await(
                NOTICED,
                "The one fault " + fault + " of " + victim + " is not reported as its one problem",
                trees -> trees.isEmpty()
                        ? !fault.isAlwaysNoticed()
                        : trees.size() == 1
                                && (isEitherEnd
                                        || victim.equals(trees.get(0).cause().member())));
        return found.stream().findFirst();
    }

    private Runnable inject(OneFault fault, SimMachine victim) {
        SimProcess process = victim.process().orElseThrow();
        List<NodeId> all = members.stream().map(SimMachine::id).toList();
        Firewall.Action action = simulation.seed() % 2 == 0 ? Firewall.Action.REJECT : Firewall.Action.DROP;
        switch (fault) {
            case CRASH -> victim.kill(false);
            case PAUSE -> process.pause();
            case ISOLATION ->
                all.stream().filter(other -> !other.equals(victim.id())).forEach(other -> {
                    network.link(victim.id(), other, false);
                    network.link(other, victim.id(), false);
                });
            case NO_INCOMING_CONNECTIONS -> network.firewall().blockIncoming(victim.id(), action);
            case NO_OUTGOING_CONNECTIONS -> network.firewall().blockOutgoing(victim.id(), action);
            case FULL_DISK -> victim.fillDisks(true);
            case STALLED_DISK -> process.stallFiles(true);
        }
        return switch (fault) {
            case CRASH -> () -> {};
            case PAUSE -> process::resume;
            case FULL_DISK -> () -> victim.fillDisks(false);
            case STALLED_DISK -> () -> process.stallFiles(false);
            default -> () -> network.healAmong(all);
        };
    }

    private void requireSettled() {
        Disposable commands = startLoad();
        try {
            await(SETTLED, "A cluster without a fault has problems", List::isEmpty);
        } finally {
            commands.dispose();
        }
    }

    private Disposable startLoad() {
        return Flux.interval(ROUND, simulation.scheduler())
                .onBackpressureDrop()
                .concatMap(round -> load.onErrorComplete(RaftException.class), 0)
                .subscribe(done -> {}, simulation::fail);
    }

    private List<Tree> await(Duration limit, String complaint, Predicate<List<Tree>> isRight) {
        Duration end = simulation.elapsed().plus(limit);
        while (true) {
            Optional<List<Tree>> found = ask().map(trees -> trees.stream()
                    .filter(tree -> tree.cause().code() != ProblemCode.CLOCK && !isZoneWarning(tree))
                    .toList());
            if (found.filter(isRight).isPresent()) {
                return found.get();
            }
            if (simulation.elapsed().compareTo(end) >= 0) {
                throw found.map(trees -> Finding.wording(complaint + ": " + describe(trees)))
                        .orElseGet(() -> Finding.progress(complaint + ": there is no report"));
            }
            simulation.advance(ROUND);
        }
    }

    private static String describe(List<Tree> trees) {
        return trees.stream()
                .map(tree -> "\n  " + tree.cause().code() + " " + tree.cause().subject() + " "
                        + tree.cause().sentence())
                .toList()
                .toString();
    }

    /** It follows from where the hosts are, and not from a fault. */
    private static boolean isZoneWarning(Tree tree) {
        ProblemCode code = tree.cause().code();
        return (code == ProblemCode.ZONE_MAJORITY || code == ProblemCode.ZONE_MISSING)
                && tree.severity() == Problem.Severity.WARNING;
    }

    private Optional<List<Tree>> ask() {
        AtomicReference<@Nullable Optional<List<Tree>>> answer = new AtomicReference<>();
        report.onErrorComplete(RaftException.class).singleOptional().subscribe(answer::set, simulation::fail);
        simulation.runUntil(() -> answer.get() != null, ANSWERED);
        return Optional.ofNullable(answer.get()).flatMap(found -> found);
    }
}
