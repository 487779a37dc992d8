package io.github.reactiveraft.api;

import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node. Build them with {@link #of}: only the names of the cluster, the node and the members have no
 * default.
 *
 * <pre>{@code
 * RaftSettings.of(s -> s.cluster("counter").node("n1").members("n1", "n2", "n3"))
 * }</pre>
 *
 * @param cluster the cluster's name, 1 to 64 characters as in {@link NodeId}; messages from another cluster are refused
 * @param group the consensus group within the cluster, same characters, default {@code main}
 * @param node this node, one of the members
 * @param members the initial voting members, 1 to 31, the same on every node; written to disk at the first start. Empty
 *     if the node joins a cluster
 * @param timing elections and heartbeats
 * @param limits limits of queues and buffers
 * @param snapshots when a snapshot replaces the older part of the log
 * @param sessions how commands are kept from being executed twice
 * @param forwarding whether a follower forwards commands and reads to the leader (default) or answers
 *     {@link RaftException.NotLeader}; turn it off if clients find the leader themselves
 * @param digestEntryCount the number of entries between two comparisons of the replicas' {@link StateMachine#digest}, 1
 *     to 1,000,000,000, default 10,000; 0 turns comparisons off. Replicas also compare within a minute of each command,
 *     and one that differs from the majority stops. The value should be the same on every node, because only digests of
 *     the same index are compared. Unless it is 0, a restored state is also compared with the digest in its snapshot. A
 *     start with 0 makes those digests void for good
 * @param isJoining whether the node, at its first start, waits until a running cluster adds it, see
 *     {@link RaftAdmin#changeMembers}
 * @param readmitsEmptyMembers whether a member that comes back without its data is re-added automatically, see
 *     {@link Spec#readmitEmptyMembers}
 * @param backgroundBytesPerSecond the rate limit for writing and sending snapshots and for members that catch up. It
 *     applies while commands come in, and is raised by twice the byte rate of those commands. Each entry for a member
 *     that catches up counts as its size plus 3 KiB. At least 8 MiB, default 32 MiB, {@link Long#MAX_VALUE} for no
 *     limit. Raise it if that work takes too long, lower it if it delays commands
 */
public record RaftSettings(
        String cluster,
        String group,
        NodeId node,
        SortedSet<NodeId> members,
        RaftTiming timing,
        RaftLimits limits,
        SnapshotPolicy snapshots,
        SessionPolicy sessions,
        boolean forwarding,
        int digestEntryCount,
        boolean isJoining,
        boolean readmitsEmptyMembers,
        long backgroundBytesPerSecond) {

    private static final int MAX_MEMBER_COUNT = 31;
    private static final long MIN_BACKGROUND_BYTES = 8L * 1024 * 1024;
    private static final long USUAL_BACKGROUND_BYTES = 32L * 1024 * 1024;
    private static final int MAX_DIGEST_ENTRY_COUNT = 1_000_000_000;

    /**
     * Checks names and ranges.
     *
     * @throws IllegalArgumentException with what is wrong and the allowed range
     */
    public RaftSettings {
        NodeId.of(cluster);
        NodeId.of(group);
        Objects.requireNonNull(timing, "timing");
        Objects.requireNonNull(limits, "limits");
        Objects.requireNonNull(snapshots, "snapshots");
        Objects.requireNonNull(sessions, "sessions");
        members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        if (isJoining && !members.isEmpty()) {
            throw new IllegalArgumentException("A node that joins a cluster learns the members from it, but " + members
                    + " are set: leave them out");
        }
        if (!isJoining && (members.isEmpty() || members.size() > MAX_MEMBER_COUNT)) {
            throw new IllegalArgumentException(
                    "A cluster takes 1 to " + MAX_MEMBER_COUNT + " members, but there are " + members.size());
        }
        if (!isJoining && !members.contains(node)) {
            throw new IllegalArgumentException("This node, " + node + ", is not among the members " + members);
        }
        if (digestEntryCount < 0 || digestEntryCount > MAX_DIGEST_ENTRY_COUNT) {
            throw new IllegalArgumentException("digestEntryCount takes 0, for no digests, to " + MAX_DIGEST_ENTRY_COUNT
                    + ", but is " + digestEntryCount);
        }
        if (backgroundBytesPerSecond < MIN_BACKGROUND_BYTES) {
            throw new IllegalArgumentException("backgroundBytesPerSecond takes " + MIN_BACKGROUND_BYTES
                    + " (8 MiB) or more, but is " + backgroundBytesPerSecond);
        }
    }

    /** Creates settings with the default {@link #backgroundBytesPerSecond}. */
    public RaftSettings(
            String cluster,
            String group,
            NodeId node,
            SortedSet<NodeId> members,
            RaftTiming timing,
            RaftLimits limits,
            SnapshotPolicy snapshots,
            SessionPolicy sessions,
            boolean forwarding,
            int digestEntryCount,
            boolean isJoining,
            boolean readmitsEmptyMembers) {
        this(
                cluster,
                group,
                node,
                members,
                timing,
                limits,
                snapshots,
                sessions,
                forwarding,
                digestEntryCount,
                isJoining,
                readmitsEmptyMembers,
                USUAL_BACKGROUND_BYTES);
    }

    /**
     * Creates the settings of an initial member, with the defaults for {@link #readmitsEmptyMembers} and
     * {@link #backgroundBytesPerSecond}.
     */
    public RaftSettings(
            String cluster,
            String group,
            NodeId node,
            SortedSet<NodeId> members,
            RaftTiming timing,
            RaftLimits limits,
            SnapshotPolicy snapshots,
            SessionPolicy sessions,
            boolean forwarding,
            int digestEntryCount) {
        this(
                cluster,
                group,
                node,
                members,
                timing,
                limits,
                snapshots,
                sessions,
                forwarding,
                digestEntryCount,
                false,
                false);
    }

    /**
     * Builds settings with a lambda, such as {@code s -> s.cluster("counter").node("n1").members("n1", "n2", "n3")}.
     */
    public static RaftSettings of(Consumer<Spec> spec) {
        Spec described = new Spec();
        spec.accept(described);
        return described.build();
    }

    /** The builder that {@link #of} passes to its lambda; every method returns the same object. */
    public static final class Spec {
        private String cluster = "";
        private String group = "main";
        private String node = "";
        private final SortedSet<NodeId> members = new TreeSet<>();
        private RaftTiming timing = RaftTiming.defaults();
        private @Nullable Duration diskStall;
        private RaftLimits limits = RaftLimits.defaults();
        private SnapshotPolicy snapshots = SnapshotPolicy.defaults();
        private SessionPolicy sessions = SessionPolicy.defaults();
        private boolean forwarding = true;
        private int digestEntryCount = 10_000;
        private boolean isJoining;
        private boolean readmitsEmptyMembers;
        private long backgroundBytesPerSecond = USUAL_BACKGROUND_BYTES;

        private Spec() {}

        /** Sets the cluster's name. */
        public Spec cluster(String name) {
            this.cluster = name;
            return this;
        }

        /** Sets the consensus group; needed only if one cluster runs several. */
        public Spec group(String name) {
            this.group = name;
            return this;
        }

        /** Sets this node's name, which must be among the members. */
        public Spec node(String name) {
            this.node = name;
            return this;
        }

        /** Adds initial members: the voters that bootstrap the cluster. Give each of them the same list. */
        public Spec members(String... names) {
            for (String name : names) {
                members.add(NodeId.of(name));
            }
            return this;
        }

        /**
         * Makes the node join a running cluster instead of bootstrapping one: it waits until somebody adds it with
         * {@link RaftAdmin#changeMembers}. Do not set {@link #members} as well. You can also set this on an initial
         * member after its first run, so that it does not bootstrap a new cluster if it loses its data.
         */
        public Spec joining() {
            this.isJoining = true;
            return this;
        }

        /**
         * Automatically re-adds a member that comes back without its data. It is treated as a new member with the old
         * name: it loses its vote, receives the log, and then becomes a voter again. Set this on all members. Without
         * it, such a member stays excluded until an operator brings its data back or replaces it.
         */
        public Spec readmitEmptyMembers() {
            this.readmitsEmptyMembers = true;
            return this;
        }

        /**
         * Sets heartbeat and election timeouts: longer for wide-area networks, shorter for faster fail-over. See
         * {@link RaftTiming}.
         */
        public Spec timing(Duration heartbeat, Duration electionTimeoutMin, Duration electionTimeoutMax) {
            this.timing = new RaftTiming(heartbeat, electionTimeoutMin, electionTimeoutMax);
            return this;
        }

        /** Sets how long a write may make no progress before the node gives up leadership; default 3 s. */
        public Spec diskStall(Duration stall) {
            this.diskStall = stall;
            return this;
        }

        /** Sets the limits of queues and buffers; see {@link RaftLimits}. */
        public Spec limits(RaftLimits newLimits) {
            this.limits = newLimits;
            return this;
        }

        /** Sets when to take snapshots; see {@link SnapshotPolicy}. */
        public Spec snapshots(SnapshotPolicy policy) {
            this.snapshots = policy;
            return this;
        }

        /** Sets how commands are kept from being executed twice; see {@link SessionPolicy}. */
        public Spec sessions(SessionPolicy policy) {
            this.sessions = policy;
            return this;
        }

        /** Sets whether a follower forwards commands and reads to the leader; default true. */
        public Spec forwarding(boolean enabled) {
            this.forwarding = enabled;
            return this;
        }

        /**
         * Sets after how many entries replicas compare digests of their states. 0 turns that off, and also the check of
         * restored snapshots.
         */
        public Spec digests(int entryCount) {
            this.digestEntryCount = entryCount;
            return this;
        }

        /**
         * Sets the rate limit for snapshots and for members that catch up; see
         * {@link RaftSettings#backgroundBytesPerSecond}.
         */
        public Spec backgroundBytesPerSecond(long bytes) {
            this.backgroundBytesPerSecond = bytes;
            return this;
        }

        private RaftSettings build() {
            RaftTiming fullTiming = diskStall == null ? timing : timing.withDiskStall(diskStall);
            return new RaftSettings(
                    cluster,
                    group,
                    NodeId.of(node),
                    members,
                    fullTiming,
                    limits,
                    snapshots,
                    sessions,
                    forwarding,
                    digestEntryCount,
                    isJoining,
                    readmitsEmptyMembers,
                    backgroundBytesPerSecond);
        }
    }
}
