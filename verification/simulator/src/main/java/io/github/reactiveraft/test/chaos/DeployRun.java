package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.replicas.ForwardingMachine;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimMachines;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One run of a plan with a service, whose members get random releases of {@link Payments} all the time. An operator
 * also transfers the leadership. Some runs log writes in parts, and some begin at feature level 1.
 */
final class DeployRun {

    private static final int SMALL_ENTRY_BYTES = 1_000;
    private static final int LONGEST_PAUSE_MILLIS = 4_000;
    private static final ServiceMessage STATUS = ServiceMessage.of("{\"raft-status\":{}}");
    private static final Pattern MAY_CHANGE = Pattern.compile("\"handlersMayChangeFrom\":\\d");
    private static final Pattern INDEX = Pattern.compile("\"index\":(\\d+)");

    private final ChaosPlan plan;
    private final String reproduction;
    private final SplittableRandom random;
    private final RaftLimits limits;
    private final boolean beginsAtLevelOne;
    private final SimCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;
    private final Machines machines;
    private final PaymentClients clients;

    /** The outcomes that were installed. A repetition of a key gives one of them again, at a later index. */
    private final Set<String> outcomes = new TreeSet<>();

    private boolean mayHandlersChange;
    private boolean isOver;

    DeployRun(ChaosPlan plan, String reproduction) {
        this.plan = plan;
        this.reproduction = reproduction;
        this.random = new SplittableRandom(plan.seed()).split().split();
        this.limits = random.nextBoolean() ? plan.limits().withEntryBytes(SMALL_ENTRY_BYTES) : plan.limits();
        this.beginsAtLevelOne = random.nextInt(3) == 0;
        this.cluster = ChaosRun.cluster(
                plan,
                limits,
                beginsAtLevelOne ? () -> new IndexCheck(Payments.deterministic().machine()) : release(false),
                spec -> spec.reproduction(reproduction));
        this.machines = new Machines(plan, cluster);
        this.clients = new PaymentClients(plan, cluster);
    }

    SimMachines cluster() {
        return cluster;
    }

    ChaosReport run() {
        return ChaosRun.report(plan, reproduction, cluster, machines, this::act, clients::operationCount);
    }

    private void act() {
        Nemesis nemesis = new Nemesis(plan, cluster, machines);
        if (beginsAtLevelOne) {
            cluster.maxFeatureLevel(1);
            later(plan.duration().toMillis() / 5, this::allowLoggedWrites);
        }
        nemesis.start();
        cluster.startAll();
        operate();
        Mono<Void> load = Flux.range(0, plan.clientCount())
                .flatMap(number -> clients.run(() -> !isOver))
                .then()
                .cache();
        load.subscribe(none -> {}, cluster.simulation()::fail);
        cluster.advance(plan.duration());
        isOver = true;
        var serving = new ServingPhases<>(cluster, machines, clients::probe);
        serving.keepFaults(nemesis);
        nemesis.end();
        Findings findings = machines.findings();
        if (findings.check(() -> converge(load))) {
            serving.addFaults();
        }
        // Without a majority, nobody can read the journal. The answers were checked against each other.
        if (!findings.hasMet(KnownLimit.LATE_MEMBER_CANNOT_VOTE) && !findings.check(() -> judgeJournal(serving))) {
            findings.doubt("The journal could not be read, so the clients' answers were not compared with it");
        }
    }

    private void judgeJournal(ServingPhases<?, ?, ?> serving) {
        Mono<Void> judged = Mono.defer(() -> Mono.justOrEmpty(serving.leader()))
                .switchIfEmpty(Mono.error(() -> new RaftException.Unavailable("There is no leader")))
                .flatMap(clients::judge);
        await("Reading the journal", judged, ChaosRun.LAST_ANSWERS);
    }

    private void converge(Mono<Void> load) {
        await("The clients", load, ChaosRun.LAST_ANSWERS);
        new Convergence(cluster, machines, members -> clients.mustSucceed(members, mayHandlersChange)).check();
        int member = machines.members().get(0);
        await("The status", readStatus(cluster.node(member).orElseThrow()), ChaosRun.LAST_ANSWERS);
        String never = "The status never says that handlers may change";
        Finding.requireProgress(mayHandlersChange || beginsAtLevelOne, () -> never);
        if (!mayHandlersChange) {
            machines.onSwitchHeldUp(never);
        }
    }

    private void allowLoggedWrites() {
        cluster.maxFeatureLevel(2 + Math.floorMod(plan.seed() / 8, 2));
        for (int node = 0; node < cluster.size(); node++) {
            int restarted = node;
            later(random.nextInt(LONGEST_PAUSE_MILLIS), () -> machines.crash(restarted, false));
        }
    }

    private void operate() {
        int node = random.nextInt(cluster.size());
        cluster.node(node).ifPresent(up -> {
            Mono<?> order = mayHandlersChange
                    ? up.admin().transferLeadership(cluster.id(random.nextInt(cluster.size())))
                    : readStatus(up);
            order.onErrorComplete(RaftException.class).subscribe(done -> {}, cluster.simulation()::fail);
        });
        if (mayHandlersChange && random.nextInt(3) == 0) {
            deploy(random.nextInt(cluster.size()));
        }
        later(random.nextInt(LONGEST_PAUSE_MILLIS), this::operate);
    }

    private Mono<Void> readStatus(RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node) {
        return node.read(STATUS)
                .doOnNext(status ->
                        mayHandlersChange |= MAY_CHANGE.matcher(status.json()).find())
                .then();
    }

    private void deploy(int node) {
        boolean hasAdditions = random.nextBoolean();
        cluster.simulation()
                .note(cluster.id(node) + " gets a release " + (hasAdditions ? "with" : "without") + " additions");
        cluster.install(node, release(hasAdditions));
        if (random.nextBoolean()) {
            machines.stop(node);
        } else {
            machines.crash(node, false);
        }
    }

    private Supplier<StateMachine<ServiceMessage, ServiceMessage, ServiceMessage>> release(boolean hasAdditions) {
        int fee = random.nextInt(50);
        return () -> new IndexCheck(
                Payments.release(fee, hasAdditions, random.split()).machine());
    }

    private void later(long millis, Runnable action) {
        machines.world()
                .schedule(
                        () -> {
                            if (!isOver) {
                                action.run();
                            }
                        },
                        millis,
                        TimeUnit.MILLISECONDS);
    }

    private void await(String what, Mono<Void> work, Duration limit) {
        List<RaftException> refusals = new ArrayList<>();
        Disposable running = work.onErrorResume(
                        RaftException.class, failure -> Mono.fromRunnable(() -> refusals.add(failure)))
                .subscribe(none -> {}, cluster.simulation()::fail);
        Finding.requireProgress(
                cluster.runUntil(running::isDisposed, limit), () -> what + " did not finish in " + limit);
        Finding.requireProgress(refusals.isEmpty(), () -> what + " has failed with " + refusals);
        cluster.advance(Duration.ZERO);
    }

    /** Requires that the index in a receipt is that of the first entry of its writes. */
    private final class IndexCheck extends ForwardingMachine<ServiceMessage, ServiceMessage, ServiceMessage> {

        private final StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine;

        IndexCheck(StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine) {
            super(machine);
            this.machine = machine;
        }

        @Override
        public ServiceMessage apply(ServiceMessage command, ApplyContext<ServiceMessage> context) {
            int partBytes =
                    Math.min(limits.entryBytes(), Tuning.of(machines.world()).intOf(Limit.WRITES_PART_BYTES));
            long first = context.index() - (commandCodec().encode(command).length - 1) / partBytes;
            ServiceMessage outcome = machine.apply(command, context);
            Matcher index = INDEX.matcher(outcome.json());
            if (index.find() && outcomes.add(outcome.json()) && Long.parseLong(index.group(1)) != first) {
                cluster.simulation()
                        .fail(new AssertionError("The command at index " + first + " gives " + outcome.json()));
            }
            return outcome;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return machine.snapshot();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return machine.restore(chunks);
        }
    }
}
