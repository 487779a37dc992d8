package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.Partitions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** Crashes, power cuts and partitions, which end by themselves, and slow links, which never do. */
final class Faults<C, Q, R> {

    private static final int LONGEST_MILLIS = 3_000;

    private final Site<C, Q, R> site;
    private final Partitions partitions;
    private final Disposable.Swap next = Disposables.swap();
    private final Disposable.Swap healing = Disposables.swap();
    private @Nullable Duration connectedSince = Duration.ZERO;

    Faults(Site<C, Q, R> site) {
        this.site = site;
        this.partitions = new Partitions(site.network(), site.ids());
    }

    void slowDownLinks() {
        NodeId far = site.any(site.ids());
        Duration oneWay = site.plan().roundTrip().dividedBy(2);
        for (NodeId from : site.ids()) {
            for (NodeId to : site.ids()) {
                if (!from.equals(to) && (!site.plan().hasOneFarNode() || from.equals(far) || to.equals(far))) {
                    site.network().link(from, to).slow(oneWay, Duration.ZERO);
                }
            }
        }
    }

    /** Injects faults at random times until {@link #end}, if the plan has any. */
    void begin() {
        if (site.plan().hasFaults()) {
            next.update(site.later(LONGEST_MILLIS, () -> {
                switch (site.random().nextInt(4)) {
                    case 0 -> partition(partitions::splitAnyhow);
                    case 1 -> isolate(site.any(site.hosts()));
                    default -> crash(site.any(site.hosts()));
                }
                begin();
            }));
        }
    }

    /** Heals the partition and starts all nodes. */
    void end() {
        next.update(Disposables.disposed());
        heal();
        site.hosts().forEach(Host::start);
    }

    void crash(Host<C, Q, R> host) {
        if (host.isUp()) {
            boolean isPowerCut = site.random().nextBoolean();
            site.network().faultCounts().add(isPowerCut ? Fault.POWER_CUT : Fault.CRASH);
            host.stop(isPowerCut);
            site.later(LONGEST_MILLIS, host::start);
        }
    }

    void isolate(Host<C, Q, R> host) {
        partition(() -> partitions.isolate(host.id()));
    }

    /** Whether all nodes could reach each other from this time until now. */
    boolean isConnectedSince(Duration time) {
        return connectedSince != null && connectedSince.compareTo(time) <= 0;
    }

    private void partition(Runnable shape) {
        shape.run();
        connectedSince = null;
        healing.update(site.later(LONGEST_MILLIS, this::heal));
    }

    private void heal() {
        if (connectedSince == null) {
            site.note("The partition ends");
            partitions.heal();
            connectedSince = site.now();
        }
    }
}
