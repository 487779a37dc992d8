package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogChange;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.LeaderPlanner;
import io.github.reactiveraft.core.host.internal.plan.ReplicaPlanner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A catalog, with groups that carry out every plan at once. */
final class CatalogFixture {
    final Set<NodeId> avoided = new TreeSet<>();
    static final ClusterId LOG = ClusterId.of(7, 7);

    final SortedSet<NodeId> down = new TreeSet<>();
    final Map<Long, NodeId> leaders = new TreeMap<>();
    ClusterId cluster = ClusterId.of(1, 1_000);
    Catalog catalog = Catalog.EMPTY;

    /** The hosts h1, h2 and so on, in these zones. */
    CatalogFixture(String... zones) {
        Stream.of(zones).forEach(this::addHost);
    }

    void addHost(String zone) {
        apply("register", "h" + (catalog.hosts().size() + 1), zone, "k");
    }

    void apply(Object... command) {
        catalog = CatalogChange.apply(catalog, Fields.line(command), catalog.version() + 1, cluster);
    }

    CatalogGroup group(String name) {
        return Objects.requireNonNull(catalog.groups().get(name));
    }

    ClusterView view() {
        SortedMap<NodeId, HostReport> reports = new TreeMap<>();
        for (NodeId host : catalog.hosts().keySet()) {
            SortedMap<Long, HostReport.Replica> replicas = new TreeMap<>();
            catalog.groups().values().stream()
                    .filter(group ->
                            (group.isServing() || group.spec().importHost().isPresent())
                                    && !group.isDeleted()
                                    && group.isHeldBy(host))
                    .map(group -> group.id().number())
                    .forEach(number -> replicas.put(
                            number,
                            new HostReport.Replica(
                                    host.equals(leaders.get(number)) ? 1 : 0,
                                    HostReport.State.READY,
                                    Optional.empty())));
            reports.put(host, new HostReport(catalog.version(), true, true, replicas, Optional.empty()));
        }
        reports.keySet().removeAll(down);
        return new ClusterView(
                catalog, new Membership(new TreeSet<>(catalog.hosts().keySet())), reports, avoided, true);
    }

    /** Returns how many groups got another target. */
    int balance() {
        int moveCount = 0;
        for (int round = 0; round < 1_000; round++) {
            List<ReplicaPlanner.Move> moves = ReplicaPlanner.plan(view(), true);
            moves.forEach(this::carryOut);
            moveCount += moves.size();
            List<LeaderPlanner.Transfer> transfers = LeaderPlanner.plan(view());
            transfers.forEach(transfer -> leaders.put(transfer.group(), transfer.to()));
            if (moves.isEmpty() && transfers.isEmpty()) {
                return moveCount;
            }
        }
        throw new AssertionError("The planners do not come to rest");
    }

    private void carryOut(ReplicaPlanner.Move move) {
        apply(move.command());
        apply("settle", move.group().id(), LOG, move.target(), catalog.version());
        leaders.merge(
                move.group().id().number(),
                move.target().first(),
                (old, first) -> move.target().contains(old) ? old : first);
    }
}
