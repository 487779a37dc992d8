package io.github.reactiveraft.core.host.internal.plan;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** Replicas or leaders for each host, in total and by {@link CatalogGroup#family}. */
final class Counts {
    private final Map<NodeId, Integer> totals = new TreeMap<>();
    private final Map<String, Map<NodeId, Integer>> families = new TreeMap<>();

    void add(String family, NodeId host, int count) {
        totals.merge(host, count, Integer::sum);
        families.computeIfAbsent(family, name -> new TreeMap<>()).merge(host, count, Integer::sum);
    }

    private int total(NodeId host) {
        return totals.getOrDefault(host, 0);
    }

    private int of(String family, NodeId host) {
        return families.getOrDefault(family, Collections.emptyMap()).getOrDefault(host, 0);
    }

    Comparator<NodeId> emptiestFirst(String family) {
        return Comparator.<NodeId>comparingInt(host -> of(family, host)).thenComparingInt(this::total);
    }

    /**
     * Whether a move evens out the family, or the totals without harm to the family. Such moves cannot go in circles.
     */
    boolean improves(String family, NodeId from, NodeId to) {
        int difference = of(family, from) - of(family, to);
        return difference > 1 || (difference == 1 && total(from) - total(to) > 1);
    }
}
