package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.Fields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which hosts and groups exist, and where the replicas belong. Immutable.
 *
 * @param version the index of the last command
 * @param offers those of former nodes, until their group is adopted
 */
public record Catalog(
        long version,
        GroupNumbers numbers,
        boolean isPaused,
        SortedMap<NodeId, CatalogHost> hosts,
        SortedMap<String, CatalogGroup> groups,
        Optional<AdoptedGroup> adopted,
        SortedMap<NodeId, AdoptionOffer> offers) {
    public static final Catalog EMPTY = new Catalog(
            0, GroupNumbers.NONE, false, new TreeMap<>(), new TreeMap<>(), Optional.empty(), new TreeMap<>());
    private static final String FORMAT = "catalog-1";

    public CatalogHost host(NodeId id) {
        CatalogHost known = hosts.get(id);
        return known == null ? CatalogHost.unregistered(id) : known;
    }

    /** Null also if another group has that name now. */
    public @Nullable CatalogGroup group(GroupId id) {
        CatalogGroup group = groups.get(id.name());
        return group != null && group.id().equals(id) ? group : null;
    }

    /** The group that a client asks for. An adopted one also answers to its former name. */
    public @Nullable CatalogGroup forClients(String name) {
        return groups.get(adopted.filter(group -> name.equals(AdoptedGroup.FORMER_NAME) && !groups.containsKey(name))
                .map(group -> group.id().name())
                .orElse(name));
    }

    /** The group or the shards with this {@link GroupSpec#name}. */
    public List<CatalogGroup> named(String name) {
        return groups.subMap(name, name + "/").values().stream()
                .filter(group -> group.spec().name().equals(name))
                .toList();
    }

    /** Whether the group is or was one of this catalog. */
    public boolean hasHad(GroupId id) {
        return numbers.contains(id.number());
    }

    /** Only a committed order deletes data. That of a replaced group stays until its successor serves. */
    public boolean hasDeleted(GroupId id) {
        CatalogGroup named = groups.get(id.name());
        return hasHad(id) && (named == null || named.isDeleted() || (!named.id().equals(id) && named.isServing()));
    }

    public int replicaCount(NodeId host) {
        return (int)
                groups.values().stream().filter(group -> group.isHeldBy(host)).count();
    }

    /**
     * The number of voters that a group is to have now. Hosts count whatever kinds they know, so the first host of a
     * rolling upgrade does not get a new group to itself.
     */
    public int voterCount(GroupSpec spec) {
        return voterCount(spec, hosts.values());
    }

    static int voterCount(GroupSpec spec, Collection<CatalogHost> hosts) {
        if (!spec.isUpTo()) {
            return spec.replicas();
        }
        long hostCount = hosts.stream()
                .filter(host -> host.isActive()
                        && !host.kinds().isEmpty()
                        && !spec.learners().contains(host.id()))
                .count();
        return (int) Math.max(1, Math.min(spec.replicas(), hostCount));
    }

    public String encode() {
        List<String> lines = new ArrayList<>();
        lines.add(Fields.line(FORMAT, version, numbers.base(), numbers.count(), numbers.inherited(), isPaused)
                + adopted.map(group -> " " + Fields.line(group.id(), group.log()))
                        .orElse(""));
        hosts.values().forEach(host -> lines.add(host.line()));
        groups.values().forEach(group -> lines.add(group.line()));
        offers.values().forEach(offer -> lines.add(offer.line()));
        return String.join("\n", lines);
    }

    public static Catalog decode(String text) {
        Iterator<Fields> lines = text.lines().map(Fields::new).iterator();
        Fields first = lines.hasNext() ? lines.next() : new Fields("");
        if (!first.text().equals(FORMAT)) {
            throw new IllegalArgumentException("This is no catalog, or one of a later release");
        }
        SortedMap<NodeId, CatalogHost> hosts = new TreeMap<>();
        SortedMap<String, CatalogGroup> groups = new TreeMap<>();
        SortedMap<NodeId, AdoptionOffer> offers = new TreeMap<>();
        lines.forEachRemaining(in -> {
            String type = in.text();
            if (type.equals(AdoptionOffer.COMMAND)) {
                AdoptionOffer offer = AdoptionOffer.read(in);
                offers.put(offer.host(), offer);
            } else if (type.equals("host")) {
                CatalogHost host = CatalogHost.read(in);
                hosts.put(host.id(), host);
            } else {
                CatalogGroup group = CatalogGroup.read(in);
                groups.put(group.id().name(), group);
            }
        });
        return new Catalog(
                first.number(),
                new GroupNumbers(first.number(), first.number(), first.set(Long::valueOf)),
                first.flag(),
                hosts,
                groups,
                first.hasMore()
                        ? Optional.of(new AdoptedGroup(GroupId.parse(first.text()), ClusterId.parse(first.text())))
                        : Optional.empty(),
                offers);
    }
}
