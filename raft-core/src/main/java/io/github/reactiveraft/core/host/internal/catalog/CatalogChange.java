package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.Fields;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies one command to a copy of the catalog. {@code docs/internals/hosts.md} lists the commands. */
public final class CatalogChange {
    private static final int MAX_GROUPS = 4_096;

    private final Catalog before;
    private final long version;
    private final SortedMap<NodeId, CatalogHost> hosts;
    private final SortedMap<String, CatalogGroup> groups;
    private final SortedMap<NodeId, AdoptionOffer> offers;
    private GroupNumbers numbers;
    private boolean isPaused;
    private Optional<AdoptedGroup> adopted;

    private CatalogChange(Catalog before, long version, long base) {
        this.before = before;
        this.version = version;
        hosts = new TreeMap<>(before.hosts());
        groups = new TreeMap<>(before.groups());
        isPaused = before.isPaused();
        adopted = before.adopted();
        offers = new TreeMap<>(before.offers());
        numbers = before.numbers().base() == base
                ? before.numbers()
                : new GroupNumbers(
                        base,
                        0,
                        groups.values().stream()
                                .map(group -> group.id().number())
                                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /**
     * The catalog after a command, which has one change on each line.
     *
     * @throws IllegalArgumentException with the reason, if a line is malformed or refused
     */
    public static Catalog apply(Catalog before, String command, long index, ClusterId cluster) {
        CatalogChange change = new CatalogChange(before, index, cluster.low());
        command.lines().map(Fields::new).forEach(change::apply);
        return new Catalog(
                index, change.numbers, change.isPaused, change.hosts, change.groups, change.adopted, change.offers);
    }

    private void apply(Fields in) {
        switch (in.text()) {
            case "create" -> create(GroupSpec.parse(in.text()));
            case "update" -> update(GroupSpec.parse(in.text()), in);
            case "delete" -> delete(GroupId.parse(in.text()));
            case "restart" -> existing(in.text()).forEach(group -> put(group.restarted(version)));
            case "replace" -> ifPresent(in, group -> replace(group, in.host()));
            case "renew" -> ifPresent(in, this::renew);
            case "drain" -> drain(before.host(in.host()));
            case "undrain" -> put(before.host(in.host()).with(CatalogHost.State.ACTIVE));
            case "remove" -> remove(before.host(in.host()));
            case "pause" -> isPaused = in.flag();
            case "register" -> register(in.host(), in.text(), in.set(kind -> kind));
            case AdoptionOffer.COMMAND -> offer(AdoptionOffer.read(in));
            case CatalogCodecs.MAKE_MAIN -> makeMain(existing(in.text()).get(0));
            case "forget" -> forget(in.host());
            case "move" -> ifPresent(in, group -> move(group, in.hosts(), in.hosts()));
            case "settle" -> ifPresent(in, group -> settle(group, in));
            case "purge" -> ifPresent(in, this::purge);
            default -> throw new IllegalArgumentException("The catalog does not know this command: upgrade the hosts");
        }
    }

    private void ifPresent(Fields in, Consumer<CatalogGroup> change) {
        GroupId id = GroupId.parse(in.text());
        CatalogGroup group = groups.get(id.name());
        if (group != null && group.id().equals(id)) {
            change.accept(group);
        }
    }

    private void create(GroupSpec spec) {
        if (!before.named(spec.name()).isEmpty()) {
            CatalogGroup same = matching(spec).get(0);
            require(
                    spec.importHost().isEmpty()
                            || (same.spec().equals(spec)
                                    && !before.named(spec.name()).stream().allMatch(CatalogGroup::isServing)),
                    "The group " + spec.name()
                            + " exists, so nothing is imported: use another name, or delete it first if its data is no longer needed");
            before.named(spec.name()).forEach(group -> grow(group, spec));
            return;
        }
        require(
                offers.values().stream().noneMatch(offer -> offer.spec().name().equals(spec.name())),
                "The group " + spec.name() + " is being adopted from the single nodes " + offers.keySet()
                        + ": see their health");
        CatalogGroup renamed = before.forClients(spec.name());
        if (renamed != null) {
            throw new IllegalArgumentException("The group " + spec.name() + " of the single nodes is now called "
                    + renamed.id().name()
                    + ", and answers to both names: create that, which changes nothing, or use another name");
        }
        require(
                groups.size() + spec.shards() <= MAX_GROUPS,
                "A cluster takes at most " + MAX_GROUPS + " groups, and has " + groups.size());
        requireHosts(spec);
        spec.importHost().ifPresent(host -> requireAccepts(host, spec));
        spec.groupNames().forEach(name -> putNew(name, spec));
    }

    private void grow(CatalogGroup group, GroupSpec wanted) {
        GroupSpec known = group.spec();
        if (wanted.isUpTo() && known.hosts().isEmpty() && known.replicas() < wanted.replicas()) {
            put(group.with(known.withReplicasUpTo(wanted.replicas())));
        }
    }

    private void offer(AdoptionOffer offer) {
        if (adopted.isPresent()) {
            require(
                    adopted.get().log().equals(offer.log()),
                    "A majority of the members had the cluster " + adopted.get().log() + ", not " + offer.log()
                            + ": check that this host has the right directory");
            return;
        }
        require(
                before.named(offer.spec().name()).isEmpty(),
                "These hosts have another group " + offer.spec().name()
                        + " already: check that all have the right directory, and delete that group if its data is not needed");
        offers.put(offer.host(), offer);
        offer.decidedAmong(offers.values()).ifPresent(this::adopt);
    }

    /** The group serves from the beginning, because it has its log. */
    private void adopt(AdoptionOffer offer) {
        numbers = numbers.next();
        CatalogGroup group = CatalogGroup.created(GroupId.of(offer.spec().name(), numbers.last()), offer.spec());
        put(group.with(Assignment.settled(offer.voters(), 0), Optional.of(offer.log())));
        adopted = Optional.of(new AdoptedGroup(group.id(), offer.log()));
        offers.clear();
    }

    private void makeMain(CatalogGroup group) {
        CatalogGroup main = before.forClients(AdoptedGroup.FORMER_NAME);
        if (!group.equals(main)) {
            require(
                    main == null && adopted.isEmpty() && offers.isEmpty(),
                    "This cluster has or had another main group");
            require(
                    group.isServing() && group.spec().shards() == 1,
                    "Only a group without shards that is serving can be the main one");
            adopted = Optional.of(new AdoptedGroup(group.id(), group.clusterId().orElseThrow()));
        }
    }

    private void delete(GroupId id) {
        CatalogGroup named = groups.get(id.name());
        if (named != null) {
            require(
                    named.id().equals(id),
                    "Another group has got the name " + id.name() + " meanwhile: repeat the call to delete that one");
            before.named(named.spec().name()).forEach(group -> put(group.deleted(version)));
        }
    }

    private void putNew(String name, GroupSpec spec) {
        numbers = numbers.next();
        put(CatalogGroup.created(GroupId.of(name, numbers.last()), spec));
    }

    /** A repetition keeps the number, because the host may have taken the directory already. */
    private void replace(CatalogGroup group, NodeId importHost) {
        GroupSpec spec = group.spec().withImportFrom(importHost);
        require(!group.isDeleted(), "The group " + spec.name() + " is being deleted");
        requireAccepts(importHost, spec);
        if (group.isServing() || !group.spec().equals(spec)) {
            putNew(group.id().name(), spec);
        }
    }

    /** A group that has never served can begin again with other initial members, under another number. */
    private void renew(CatalogGroup group) {
        if (group.isBootstrapping() && !group.isDeleted()) {
            putNew(group.id().name(), group.spec());
        }
    }

    private void update(GroupSpec spec, Fields rest) {
        List<CatalogGroup> all = matching(spec);
        LegacyMove.requireNoRolesDropped(all.get(0).spec(), rest);
        // Only its placement changes, not where a group gets its first state from.
        GroupSpec placed = spec.withImportFrom(null);

        requireHosts(spec);
        all.forEach(group -> put(
                group.with(group.spec().importHost().map(placed::withImportFrom).orElse(placed))));
    }

    private List<CatalogGroup> existing(String name) {
        List<CatalogGroup> all = before.named(name);
        require(!all.isEmpty(), "There is no group " + name);
        require(
                !all.get(0).isDeleted(),
                "The group " + name + " is still being deleted: repeat the deletion to wait for it");
        return all;
    }

    private List<CatalogGroup> matching(GroupSpec spec) {
        List<CatalogGroup> all = existing(spec.name());
        GroupSpec known = all.get(0).spec();
        require(
                known.kind().equals(spec.kind()) && known.shards() == spec.shards(),
                "The group " + spec.name() + " has kind " + known.kind() + " and shards=" + known.shards() + ", not "
                        + spec.kind() + " and shards=" + spec.shards()
                        + ". Neither can be changed: keep them, or use another name");
        return all;
    }

    private void requireHosts(GroupSpec spec) {
        spec.hosts().forEach(host -> requireAccepts(host, spec));
        withRole(spec).forEach(host -> requireAccepts(host, spec));
        spec.preferredZone().ifPresent(zone -> requireVoterIn(zone, spec));
        List<NodeId> usable = usable(spec);
        int count = before.voterCount(spec);
        require(
                usable.size() >= count,
                "The group " + spec.name() + " needs " + count + " hosts that know the kind " + spec.kind()
                        + " and are not drained" + (spec.learners().isEmpty() ? "" : " or its learners")
                        + ", but there are " + usable
                        + ": check the kind, add hosts, or use fewer replicas");
    }

    private void requireVoterIn(String zone, GroupSpec spec) {
        List<String> zones = (spec.hosts().isEmpty() ? usable(spec) : spec.hosts())
                .stream()
                        .map(host -> before.host(host).zone())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        require(
                zones.contains(zone),
                "No host in the zone " + zone + " can vote in the group " + spec.name() + ": "
                        + (zones.isEmpty() ? "give the hosts their zones first" : "prefer one of " + zones));
    }

    static List<NodeId> withRole(GroupSpec spec) {
        return Stream.concat(spec.learners().stream(), spec.preferredLeaders().stream())
                .toList();
    }

    private List<NodeId> usable(GroupSpec spec) {
        return hosts.values().stream()
                .filter(host -> host.mayVote(spec))
                .map(CatalogHost::id)
                .toList();
    }

    private void requireAccepts(NodeId host, GroupSpec spec) {
        require(
                before.host(host).accepts(spec),
                host + " is no host, is drained, or does not know the kind " + spec.kind() + ": name some of "
                        + usable(spec));
    }

    private void drain(CatalogHost host) {
        if (!host.isActive()) {
            return;
        }
        put(host.with(CatalogHost.State.DRAINING));
        String refusal = host.id() + " cannot be drained, because ";
        require(hosts.values().stream().anyMatch(CatalogHost::isActive), refusal + "it is the last host");
        for (CatalogGroup group : groups.values()) {
            GroupSpec spec = group.spec();
            require(
                    group.isDeleted() || !withRole(spec).contains(host.id()),
                    refusal + "it is a learner or a preferred leader of the group " + spec.name()
                            + ": move that first");
            if (!group.isDeleted() && (host.accepts(spec) || group.target().contains(host.id()))) {
                require(
                        !spec.hosts().contains(host.id()),
                        refusal + "the group " + spec.name() + " is pinned to it: move that first");
                // A group that has reached its number keeps it.
                int count = before.voterCount(spec) < spec.replicas()
                        ? Catalog.voterCount(spec, hosts.values())
                        : spec.replicas();
                require(
                        usable(spec).size() >= count,
                        refusal + "the group " + spec.name() + " has " + count + " replicas, and only " + usable(spec)
                                + " would be left: add a host first");
            }
        }
    }

    private void remove(CatalogHost host) {
        require(
                !host.isActive() && before.replicaCount(host.id()) == 0,
                host.id() + " cannot be removed yet: drain it first, and wait until it has no replicas");
        put(host.with(CatalogHost.State.LEAVING));
    }

    private void register(NodeId host, String zone, SortedSet<String> kinds) {
        put(new CatalogHost(host, zone, kinds, before.host(host).state()));
    }

    private void forget(NodeId host) {
        if (before.replicaCount(host) == 0) {
            hosts.remove(host);
        }
    }

    /** Ignores a plan that is out of date. Initial members never change, because two lists could bootstrap two logs. */
    private void move(CatalogGroup group, SortedSet<NodeId> from, SortedSet<NodeId> to) {
        boolean isAccepted = to.stream()
                .allMatch(host -> from.contains(host) || before.host(host).accepts(group.spec()));
        if (group.target().equals(from)
                && !to.isEmpty()
                && isAccepted
                && !group.isBootstrapping()
                && !group.isDeleted()) {
            put(group.with(group.assignment().towards(to), group.clusterId()));
        }
    }

    /** The first report decides which log is the group's. */
    private void settle(CatalogGroup group, Fields in) {
        ClusterId log = ClusterId.parse(in.text());
        SortedSet<NodeId> voters = in.hosts();
        long index = in.number();
        if (group.clusterId().orElse(log).equals(log)
                && voters.equals(group.target())
                && (!in.hasMore() || group.spec().learners().containsAll(in.hosts()))
                && index >= group.assignment().settledAt()
                && !group.isDeleted()) {
            put(group.with(Assignment.settled(voters, index), Optional.of(log)));
        }
    }

    private void purge(CatalogGroup group) {
        if (group.isDeleted()) {
            groups.remove(group.id().name());
        }
    }

    private void put(CatalogGroup group) {
        groups.put(group.id().name(), group);
    }

    private void put(CatalogHost host) {
        hosts.put(host.id(), host);
    }

    private static void require(boolean holds, String reason) {
        if (!holds) {
            throw new IllegalArgumentException(reason);
        }
    }
}
