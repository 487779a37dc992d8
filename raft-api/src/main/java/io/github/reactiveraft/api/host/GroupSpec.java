package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a group, or a fixed number of shards, for {@link HostAdmin#createGroup}. Immutable.
 *
 * <pre>{@code
 * GroupSpec.of("tenant-17", "counter").withReplicas(5)
 * }</pre>
 */
public final class GroupSpec {
    /** The most shards of one name. */
    public static final int MAX_SHARDS = 1_024;

    /** The most replicas of one group. */
    public static final int MAX_REPLICAS = 9;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,47}");
    private static final int DEFAULT_REPLICAS = 3;
    private static final int FIELD_COUNT = 6;

    private final String name;
    private final String kind;
    private final int shards;
    private final int replicas;
    private final SortedSet<NodeId> hosts;
    private final @Nullable NodeId importHost;

    private GroupSpec(
            String name, String kind, int shards, int replicas, SortedSet<NodeId> hosts, @Nullable NodeId importHost) {
        if (shards < 1 || shards > MAX_SHARDS) {
            throw new IllegalArgumentException("shards takes 1 to " + MAX_SHARDS + ", but is " + shards);
        }
        if (replicas < 1 || replicas > MAX_REPLICAS) {
            throw new IllegalArgumentException("A group takes 1 to " + MAX_REPLICAS + " replicas, but has " + replicas);
        }
        this.name = requireName("group", name);
        this.kind = requireName("kind", kind);
        this.shards = shards;
        this.replicas = replicas;
        this.hosts = Collections.unmodifiableSortedSet(hosts);
        this.importHost = importHost;
    }

    /**
     * One group with three replicas, on any hosts.
     *
     * @param kind the name under which hosts know its state machine
     * @throws IllegalArgumentException see {@link #requireName}
     */
    public static GroupSpec of(String name, String kind) {
        return new GroupSpec(name, kind, 1, DEFAULT_REPLICAS, new TreeSet<>(), null);
    }

    /**
     * Checks the name of a group, a kind or a zone, and returns it.
     *
     * @throws IllegalArgumentException unless it is a letter or digit, and up to 47 more of {@code A-Z a-z 0-9 _ -}
     */
    public static String requireName(String what, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("The name of a " + what
                    + " takes 1 to 48 characters out of A-Z a-z 0-9 _ - and begins with a letter or digit, but is '"
                    + name + "'");
        }
        return name;
    }

    /** So many groups instead of one; see {@link #groupNames}. The number cannot be changed later. */
    public GroupSpec withShards(int count) {
        return new GroupSpec(name, kind, count, replicas, hosts, importHost);
    }

    /** So many replicas, on any hosts. */
    public GroupSpec withReplicas(int count) {
        return new GroupSpec(name, kind, shards, count, new TreeSet<>(), importHost);
    }

    /** One replica on each of these hosts. Balancing does not move them. */
    public GroupSpec withHosts(String... names) {
        SortedSet<NodeId> pinned = Stream.of(names).map(NodeId::of).collect(Collectors.toCollection(TreeSet::new));
        if (pinned.size() < names.length) {
            throw new IllegalArgumentException("A host is named twice in " + List.of(names));
        }
        return new GroupSpec(name, kind, shards, pinned.size(), pinned, importHost);
    }

    /**
     * Each group begins with the backup that was restored into {@code import/GROUP} in this host's directory; empty if
     * it is null.
     */
    public GroupSpec withImportFrom(@Nullable NodeId host) {
        return new GroupSpec(name, kind, shards, replicas, hosts, host);
    }

    /** The name of the group, or the one that the shards have in common. */
    public String name() {
        return name;
    }

    /** The name under which hosts know the state machine. */
    public String kind() {
        return kind;
    }

    /** The number of groups. */
    public int shards() {
        return shards;
    }

    /** The number of replicas of each group. */
    public int replicas() {
        return replicas;
    }

    /** The hosts that the replicas are pinned to; empty if they may be anywhere. */
    public SortedSet<NodeId> hosts() {
        return hosts;
    }

    /** The host that has the first state; empty if the groups begin empty. */
    public Optional<NodeId> importHost() {
        return Optional.ofNullable(importHost);
    }

    /**
     * The name itself for one group; for shards, {@code orders.0of4} to {@code orders.3of4}. So a client that assumes
     * another number of shards reaches no group, instead of the wrong one.
     */
    public List<String> groupNames() {
        return shards == 1
                ? List.of(name)
                : IntStream.range(0, shards)
                        .mapToObj(shard -> name + "." + shard + "of" + shards)
                        .toList();
    }

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static GroupSpec parse(String text) {
        String[] fields = text.split(":", -1);
        if (fields.length != FIELD_COUNT) {
            throw new IllegalArgumentException(
                    "Expected name:kind:shards:replicas:hosts:import, but got '" + text + "'");
        }
        GroupSpec spec = of(fields[0], fields[1]).withShards(Integer.parseInt(fields[2]));
        spec = fields[4].isEmpty()
                ? spec.withReplicas(Integer.parseInt(fields[3]))
                : spec.withHosts(fields[4].split(",", -1));
        return fields[5].isEmpty() ? spec : spec.withImportFrom(NodeId.of(fields[5]));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GroupSpec spec && toString().equals(spec.toString());
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    /** Name, kind, shards, replicas, pinned hosts and import host, such as {@code orders:shop:4:3::}. */
    @Override
    public String toString() {
        return name + ":" + kind + ":" + shards + ":" + replicas + ":"
                + hosts.stream().map(NodeId::value).collect(Collectors.joining(",")) + ":"
                + Objects.toString(importHost, "");
    }
}
