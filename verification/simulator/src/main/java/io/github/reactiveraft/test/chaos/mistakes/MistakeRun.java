package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.chaos.serving.LastingFaults;
import io.github.reactiveraft.test.chaos.serving.ServingCheck;
import io.github.reactiveraft.test.chaos.serving.ServingGroup;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * One run with operators' mistakes. In each round the mistakes are made, crashes and partitions end, what is healthy
 * must serve beside what is not, and the operator repairs the rest. Slow links stay slow, and the same clients stay
 * connected, from the bootstrap to the end.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class MistakeRun<C, Q, R> {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** A client watches a doubtful cluster for 30 s before it follows. */
    private static final Duration FOLLOW_LIMIT = Duration.ofSeconds(50);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    /** Longer than an election timeout, and than the pauses between a stranger's attempts. */
    private static final Duration STEADY = Duration.ofSeconds(2);

    private static final int CLIENT_COUNT = 4;

    private final Site<C, Q, R> site;
    private final String reproduction;
    private final Intent<C, Q, R> intent;
    private final Faults<C, Q, R> faults;
    private final Repairs<C, Q, R> repairs;
    private final Mistakes<C, Q, R> mistakes;
    private final List<RaftClient<C, Q, R>> clients = new ArrayList<>();
    private final Disposable.Composite load = Disposables.composite();

    private MistakeRun(Site<C, Q, R> site, String reproduction) {
        this.reproduction = reproduction;
        this.site = site;
        this.intent = new Intent<>(site);
        this.faults = new Faults<>(site);
        this.repairs = new Repairs<>(site, intent);
        this.mistakes = new Mistakes<>(site, intent, faults, repairs);
    }

    /**
     * Prepares a run with the simulator's own workload.
     *
     * @param reproduction how to repeat it, for people: best the command line
     */
    public static MistakeRun<?, ?, ?> of(MistakePlan plan, String reproduction) {
        return of(plan, reproduction, LedgerWorkload::new);
    }

    /** Prepares a run with another workload. */
    public static <C, Q, R> MistakeRun<C, Q, R> of(
            MistakePlan plan, String reproduction, BiFunction<Simulation, Histories, Workload<C, Q, R>> workloads) {
        return new MistakeRun<>(
                new Site<>(plan, Simulation.ofSeed(plan.seed(), reproduction), workloads), reproduction);
    }

    /** Its time and its trace. */
    public Simulation simulation() {
        return site.simulation();
    }

    /** Runs the plan, once, on the thread that has prepared it. A workload judges each answer when it arrives. */
    public MistakeReport run() {
        Simulation simulation = site.simulation();
        Verdicts verdicts;
        try {
            verdicts = site.findings().judge(reproduction, this::act);
        } finally {
            site.stores().close();
        }
        return new MistakeReport(
                simulation.elapsed(),
                site.mistakes(),
                site.network().faultCounts(),
                site.workload().operationCount(),
                simulation.traceHash(),
                verdicts);
    }

    private void act() {
        new IdentityChecks<>(site, intent, faults).begin();
        faults.slowDownLinks();
        IntStream.rangeClosed(1, CLIENT_COUNT).forEach(this::connect);
        bootstrap();
        for (List<Mistake> round : site.plan().rounds()) {
            faults.begin();
            for (Mistake mistake : round) {
                mistakes.make(mistake);
                site.pause(1_500);
            }
            mistakes.end();
            faults.end();
            if (intent.hasHealthyQuorum()) {
                requireService();
            }
            repair();
        }
        site.hosts(intent::isStranger).forEach(host -> host.stop(false));
        clients.forEach(this::requireServed);
        requireServiceWhileFaultsStay();
    }

    /** The last check of the workload runs under these faults too, so its watchers and consumers must catch up. */
    private void requireServiceWhileFaultsStay() {
        List<NodeId> voters = intent.healthyVoters().stream().map(Host::id).toList();
        NodeId name = NodeId.of("probe");
        ServingGroup<C, Q, R> group = new ServingGroup<>(
                "the cluster",
                () -> voters.stream()
                        .map(site::host)
                        .filter(host ->
                                host.process().filter(SimProcess::isPaused).isEmpty())
                        .flatMap(host -> host.node().stream())
                        .toList(),
                client(name, voters),
                site.workload()::probe);
        LastingFaults lasting = new LastingFaults(
                site.simulation(), site.network(), voters, id -> site.host(id).process());
        site.network().healAmong(voters);
        List<NodeId> struck =
                lasting.strike(voters, (voters.size() - 1) / 2, group.leader().map(RaftStatus::node), name);
        site.simulation().advance(STEADY);
        load.dispose();
        ServingCheck.run(
                site.simulation(),
                site.findings(),
                List.of(new ServingCheck<>(site.simulation(), site.network(), group, lasting::isSound)));
        Mono<Void> lastCheck = site.workload().finish(group.client());
        if (site.complete(retried(lastCheck), LIMIT)) {
            return;
        }
        site.requireProgress(
                !struck.isEmpty() && isSwitchHeldUp(group.client()),
                () -> "The last check does not finish within " + LIMIT);
        site.findings().expect(KnownLimit.SWITCH_NEEDS_ALL_MEMBERS, Finding.progress(struck + " hold up the switch"));
        lasting.end();
        requireEnd(lastCheck, "Without any fault, the last check");
    }

    /** A restore may have taken the switch back just before the faults. */
    private boolean isSwitchHeldUp(RaftClient<C, Q, R> client) {
        List<CommandVersions> answers = new ArrayList<>();
        site.complete(
                retried(client.admin().commandVersions().doOnNext(answers::add).then()), LIMIT);
        return site.plan().has(Mistake.VERSION_SWITCH)
                && answers.stream()
                        .anyMatch(now -> now.understood().values().stream().anyMatch(known -> known > now.inForce()));
    }

    /** The first two clients know the initial members. The others know all nodes, so they meet every cluster. */
    private void connect(int number) {
        boolean knowsIds = number % 2 == 1;
        List<NodeId> known = number <= 2 ? initialMembers() : site.ids();
        NodeId name = NodeId.of("c" + number);
        RaftClient<C, Q, R> client = knowsIds
                ? client(name, known)
                : site.network().clientWithoutIds(site.workload().codecs(), name, known);
        if (number > 2) {
            clients.add(client);
        }
        load.add(site.workload().use(client).subscribe(none -> {}, site.simulation()::fail));
    }

    private RaftClient<C, Q, R> client(NodeId name, List<NodeId> seeds) {
        return RemoteClients.ofNodes(
                site.network(), site.workload().codecs(), name.value(), ClientBounds.defaults(), seeds);
    }

    private List<NodeId> initialMembers() {
        return site.ids().subList(0, site.plan().voterCount());
    }

    /** One initial member may start so late that the others bootstrap without it. */
    private void bootstrap() {
        boolean isWithoutId = site.plan().has(Mistake.FEATURE_SWITCH);
        intent.onInOrder(Intent.membersOf(initialMembers()));
        Host<C, Q, R> late = site.any(site.hosts());
        for (Host<C, Q, R> host : site.hosts()) {
            host.configure(initialMembers().contains(host.id()) ? initialMembers() : List.of());
            host.holdAtLevelZero(isWithoutId);
            site.later(host == late ? 3_000 : 300, host::start);
        }
        if (isWithoutId) {
            intent.withoutId(true);
            intent.adopt(late);
            requireReady(initialMembers().stream().map(site::host).toList());
            intent.onInOrder(Intent.membersOf(initialMembers()));
        } else if (!site.plan().has(Mistake.WIPE_IN_BOOTSTRAP)) {
            site.simulation().advance(Duration.ofSeconds(2));
        }
    }

    /** Strangers and wiped members still run, and must not disturb the others. */
    private void requireService() {
        site.note("The healthy quorum must serve");
        BooleanSupplier isSettled = () -> intent.membership()
                .filter(now -> now.target() == null
                        ? !now.isJoint()
                        : !now.end().members().keySet().stream().allMatch(intent::isIntact))
                .isPresent();
        site.requireProgress(
                site.await(() -> isSettled.getAsBoolean() || !intent.hasHealthyQuorum(), LIMIT),
                () -> "A healthy quorum has no leader, or does not finish its change: " + intent.membership());
        if (intent.hasHealthyQuorum()) {
            requireServing(intent.healthyVoters());
        }
    }

    private void repair() {
        site.note("The operator repairs");
        if (!intent.isDecided()) {
            Predicate<Host<C, Q, R>> isBound = host -> host.clusterId().isPresent();
            site.requireProgress(
                    site.await(() -> !site.hosts(isBound).isEmpty(), LIMIT), () -> "No cluster is bootstrapped");
            intent.adopt(site.any(site.hosts(isBound)));
        }
        Members wanted = Intent.membersOf(
                site.random().nextInt(3) > 0
                        ? intent.voters()
                        : site.some(site.ids(), site.plan().voterCount()));
        repairs.reach(wanted);
        List<Host<C, Q, R>> voters = wanted.voters().stream().map(site::host).toList();
        site.requireProgress(
                site.await(
                        () -> voters.stream().allMatch(host -> host.clusterId().isPresent()), LIMIT),
                () -> "Not all of " + voters + " have a cluster id");
        intent.withoutId(false);
        requireServing(voters);
        intent.onInOrder(wanted);
        // What was removed before the cluster had an id cannot be told from a stranger.
        site.hosts(host -> host.clusterId().isEmpty() && host.hasEntries()).forEach(intent::onDamaged);
        repairs.backUp(site.any(voters).node().orElseThrow());
    }

    /**
     * A client that knows ids may refuse a cluster that has not replaced its own on purpose, but then it must say so.
     */
    private void requireServed(RaftClient<C, Q, R> client) {
        Host<C, Q, R> member = intent.healthyVoters().get(0);
        List<ClusterId> ids = new ArrayList<>();
        site.complete(client.clusterIds().doOnNext(ids::add).next(), Duration.ofMillis(1));
        boolean mayRefuse =
                !member.isRestored() && !member.clusterId().stream().toList().containsAll(ids);
        Mono<Void> probe = site.workload().probe(client);
        site.requireProgress(
                site.complete(mayRefuse ? probe : retried(probe), FOLLOW_LIMIT),
                () -> "A client of " + ids + " that stayed connected is not served within " + FOLLOW_LIMIT);
    }

    private void requireServing(List<Host<C, Q, R>> voters) {
        requireReady(voters);
        requireEnd(
                Mono.when(voters.stream()
                        .map(host -> retried(site.workload().probe(host.node().orElseThrow())))
                        .toList()),
                "A command or a read on " + voters);
        if (!site.hosts(intent::isStranger).isEmpty()) {
            requireSteady(voters);
        }
    }

    /** An election that the last fault has caused may still come, but not one after the other. */
    private void requireSteady(List<Host<C, Q, R>> voters) {
        BooleanSupplier isDisturbed = () -> !voters.stream().allMatch(Host::isReady);
        if (site.await(isDisturbed, STEADY)) {
            requireReady(voters);
            site.requireProgress(
                    !site.await(isDisturbed, STEADY), () -> voters + " do not stay ready beside a stranger");
        }
    }

    private void requireReady(List<Host<C, Q, R>> voters) {
        site.requireProgress(
                site.await(() -> voters.stream().allMatch(Host::isReady), LIMIT),
                () -> "Not all of the healthy voters " + voters + " are ready after " + LIMIT);
    }

    private void requireEnd(Mono<Void> work, String what) {
        site.requireProgress(site.complete(retried(work), LIMIT), () -> what + " does not finish within " + LIMIT);
    }

    private Mono<Void> retried(Mono<Void> work) {
        return work.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_PAUSE)
                .filter(RaftException.class::isInstance)
                .scheduler(site.timers()));
    }
}
