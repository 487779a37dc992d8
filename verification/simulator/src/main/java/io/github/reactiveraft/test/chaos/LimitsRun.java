package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.chaos.Orders.Release;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimMachines;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One run of a plan with {@link Orders} under a small quota or a small memory budget. The consumer has outages, a
 * migration fails for some rows, which an operator retries, and a bad release comes and is rolled back. After the load
 * has ended, the service must take commands again by itself.
 */
final class LimitsRun {

    private static final long QUOTA = 16_000;

    /** With so many bytes for each real one, the budget of a simulated process holds 32 kB. */
    private static final long HEAP_SCALE = 1_500_000;

    private static final Duration RECOVERY = Duration.ofMinutes(4);

    private final ChaosPlan plan;
    private final String reproduction;
    private final SplittableRandom random;
    private final boolean hasSmallHeap;
    private final SimCluster<ServiceMessage, ServiceMessage, ServiceMessage> cluster;
    private final Machines machines;
    private final OrderClients clients;
    private final Disposable.Swap workers = Disposables.swap();

    private Release deployed = Release.FIRST;
    private boolean isMigrated;

    LimitsRun(ChaosPlan plan, String reproduction) {
        this.plan = plan;
        this.reproduction = reproduction;
        this.random = new SplittableRandom(plan.seed()).split().split();
        this.hasSmallHeap = random.nextBoolean();
        this.cluster = ChaosRun.cluster(plan, plan.limits(), this::machine, spec -> spec.reproduction(reproduction));
        this.machines = new Machines(plan, cluster);
        this.clients = new OrderClients(cluster);
    }

    SimMachines cluster() {
        return cluster;
    }

    ChaosReport run() {
        ChaosReport report = ChaosRun.report(plan, reproduction, cluster, machines, this::act, clients::operationCount);
        // A worker that runs is known to a static hook of Reactor, which would keep the whole run.
        workers.dispose();
        return report;
    }

    private void act() {
        Nemesis nemesis = new Nemesis(plan, cluster, machines);
        nemesis.start();
        cluster.startAll();
        workers.update(start(clients.work()));
        Disposable load = start(Flux.merge(
                clients.load(),
                Flux.interval(Duration.ofSeconds(1), machines.world()).flatMap(second -> operate())));
        Duration eighth = plan.duration().dividedBy(8);
        cluster.advance(eighth);
        deploy(Release.MIGRATING);
        for (int step = 0; step < 6; step++) {
            cluster.advance(eighth);
            // Together with the migration, it could not be rolled back.
            if (isMigrated && step < 4) {
                deploy(Release.BAD);
            }
        }
        deploy(Release.MIGRATING);
        cluster.advance(eighth);
        load.dispose();
        clients.providerIsDown(false);
        var serving = new ServingPhases<>(cluster, machines, clients::probe);
        serving.keepFaults(nemesis);
        nemesis.end();
        if (machines.findings().check(this::recover)) {
            // No event waits any more, so a charge that does not come is lost.
            Finding.requireSafety(
                    finishes(clients.judge(true)), () -> "The last charges do not come. " + clients.lastNews());
            serving.addFaults();
        } else if (!machines.findings().hasMet(KnownLimit.LATE_MEMBER_CANNOT_VOTE) && !finishes(clients.judge(false))) {
            machines.findings().doubt("The accounts could not be read, so the orders were not compared with them");
        }
    }

    private void recover() {
        new Convergence(cluster, machines, members -> clients.untilServed()).check();
        // A member that is lost for good holds the rollback up.
        if (!finishes(clients.recovery(!isMigrated || machines.trusted().size() == cluster.size()))) {
            throw Finding.progress("The recovery did not finish in " + RECOVERY + ". " + clients.lastNews());
        }
    }

    private Mono<?> operate() {
        if (random.nextInt(5) == 0) {
            clients.providerIsDown(random.nextBoolean());
        }
        return isMigrated
                ? clients.retry()
                : clients.status()
                        .doOnNext(status -> isMigrated |= status.schema().containsKey("feature " + Orders.MIGRATION));
    }

    private void deploy(Release release) {
        if (release == deployed) {
            return;
        }
        deployed = release;
        cluster.simulation().note("The members get the release " + release);
        for (int node = 0; node < cluster.size(); node++) {
            int restarted = node;
            Duration delay = Duration.ofMillis(random.nextLong(plan.duration().toMillis() / 16));
            start(Mono.delay(delay, machines.world())
                    .or(removal(node))
                    .doOnNext(due -> machines.crash(restarted, false)));
        }
    }

    /**
     * A member that was just removed still gets entries, but no switch waits for it. With its old release it would
     * stop, and rightly so.
     */
    private Mono<Long> removal(int node) {
        BooleanSupplier isOutside = () -> cluster.checks().isOutside(cluster.id(node));
        return isOutside.getAsBoolean()
                ? Mono.never()
                : Flux.interval(Duration.ofMillis(1), machines.world())
                        .filter(tick -> isOutside.getAsBoolean())
                        .next();
    }

    private StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return new ForwardingStateMachine<>(Orders.release(deployed, hasSmallHeap ? 100 * QUOTA : QUOTA, random.split())
                .machine()) {
            @Override
            public void drawOn(HeapBudget budget) {
                super.drawOn(hasSmallHeap ? new ScaledBudget(budget, HEAP_SCALE) : budget);
            }
        };
    }

    private Disposable start(Publisher<?> work) {
        return Flux.from(work).subscribe(none -> {}, cluster.simulation()::fail);
    }

    private boolean finishes(Mono<Void> work) {
        return cluster.runUntil(start(work)::isDisposed, RECOVERY);
    }
}
