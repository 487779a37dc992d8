package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.StartupReadiness;
import java.util.Optional;

/** How far a host has got since its start. On the host's loop, except where it says otherwise. */
final class HostReadiness {

    /**
     * In election timeouts: a host that has started gets no leaders or moved replicas for so long. It may crash again.
     */
    private static final int SETTLE_TIMEOUTS = 5;

    /**
     * In election timeouts: for so long, a host that has started tries to catch up before it serves by its old catalog.
     */
    private static final int COPY_TIMEOUTS = 2;

    private final HostParts parts;
    private final HostLoop loop;
    private final RaftNode<?, ?, ?> node;
    private final CatalogSync sync;
    private final Replicas replicas;

    /** What keeps this host unready after its start; empty if nothing does. */
    private volatile String awaited = "This host is starting";

    private volatile boolean trustsCatalog;
    private long startedAt = Long.MAX_VALUE;
    private long currentAt = Long.MAX_VALUE;
    private boolean hasCaughtUp;

    /** @param node the replica of the catalog */
    HostReadiness(HostParts parts, HostLoop loop, RaftNode<?, ?, ?> node, CatalogSync sync, Replicas replicas) {
        this.parts = parts;
        this.loop = loop;
        this.node = node;
        this.sync = sync;
        this.replicas = replicas;
    }

    /** Whether the host may serve by the catalog that it has; from any thread. */
    boolean trustsCatalog() {
        return trustsCatalog;
    }

    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /** Whether the host has run long enough to get leaders and moved replicas. */
    boolean isSettled() {
        return loop.tick() - parts.ticks(SETTLE_TIMEOUTS) >= startedAt;
    }

    /** The replicas were compared with the catalog, of which the host has stored this copy. */
    void reconciled(Catalog copy) {
        trustsCatalog = sync.isCurrent() || (copy.version() > 0 && loop.tick() >= parts.ticks(COPY_TIMEOUTS));
        if (trustsCatalog && !replicas.isStarting()) {
            startedAt = Math.min(startedAt, loop.tick());
        }
    }

    /**
     * The reports of the other hosts take a moment, and tell which groups have a leader. A host that is cut off from
     * them cannot know what it lacks, so it looks again later.
     */
    void checkStart(ClusterView view) {
        StartupReadiness replicasHere = new StartupReadiness(view, parts.self(), parts.kinds());
        Health catalog = node.health();
        if (loop.tick() <= startedAt || !hasReportsSince(view, startedAt)) {
            awaited = parts.self() + " is starting its replicas";
        } else if (!catalog.isReady() && node.status().leader().isPresent()) {
            awaited = catalog.reason();
        } else {
            awaited = replicasHere.awaited().orElse("");
        }
        currentAt = sync.isCurrent() ? Math.min(currentAt, loop.tick()) : currentAt;
        hasCaughtUp = awaited.isEmpty()
                && (replicasHere.isComplete() || (sync.isCurrent() && hasReportsSince(view, currentAt)));
    }

    private boolean hasReportsSince(ClusterView view, long tick) {
        return view.isEveryHostUp() || loop.tick() - parts.ticks(COPY_TIMEOUTS) >= tick;
    }

    /** What keeps this host unready after its start; from any thread. */
    Optional<String> awaited() {
        return Optional.of(awaited).filter(reason -> !reason.isEmpty());
    }
}
