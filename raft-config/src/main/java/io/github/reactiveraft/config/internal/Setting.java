package io.github.reactiveraft.config.internal;

import static io.github.reactiveraft.config.internal.Setting.Kind.COUNT;
import static io.github.reactiveraft.config.internal.Setting.Kind.DURATION;
import static io.github.reactiveraft.config.internal.Setting.Kind.FLAG;
import static io.github.reactiveraft.config.internal.Setting.Kind.SIZE;
import static io.github.reactiveraft.config.internal.Setting.Kind.TEXT;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node, by the names that all programs use. The manual's page of settings is checked against them.
 */
public enum Setting {
    CLUSTER(TEXT, null, "The cluster's name, the same on every node."),
    NODE(TEXT, null, "This node's name."),
    MEMBERS(
            TEXT,
            null,
            "The initial members as NAME=HOST:PORT,..., the same on all of them. Once the cluster exists, they"
                    + " only help this node to find it."),
    DIRECTORY(TEXT, null, "This node's directory, made at the first start. No other process may use it."),
    LISTEN(
            TEXT,
            null,
            "Where to listen for the other nodes and for clients, as HOST:PORT. By default, at this node's address"
                    + " among the members."),
    STRICT_BOOTSTRAP(
            FLAG,
            "off",
            "Bootstrap a new cluster only when all initial members answer and are empty. A node that is not among"
                    + " them waits to be added. Recommended: the same settings are then right at every start."),
    JOIN(FLAG, "off", "Do not bootstrap a new cluster; wait to be added to an existing one. Keep it at later starts."),
    READMIT_EMPTY_MEMBERS(FLAG, "off", "Re-add members that come back without their data. Set it on all nodes."),
    MAX_FEATURE_LEVEL(
            COUNT,
            null,
            "Do not switch on features above this level, so that an upgrade can be rolled back. Level 0 is release"
                    + " 0.2; level 1 is release 0.3, gives the cluster its id, and is the least for a host; at level 2,"
                    + " only the leader runs the handlers of a service."),
    GROUP(TEXT, "main", "The consensus group."),
    WARM_UP(FLAG, "on", "Whether a fail-over runs in memory at the start, so that the first real one is faster."),

    ZONE(TEXT, null, "For a host: its zone. The replicas of a group are spread over as many zones as possible."),
    HOST_MEMORY(
            SIZE,
            null,
            "For a host: the heap that the queues and buffers of all groups share. By default, a quarter of it."),
    LOOP_THREADS(
            COUNT,
            null,
            "For a host: the threads for Raft and state machines. By default, one for each processor, at least 2."),
    BLOCKING_THREADS(
            COUNT, "8", "For a host: the threads for file work, and in each pool of state machines that block."),

    STORE(
            TEXT,
            "heap",
            "Where a service or the recipes keep their rows: heap, or rocksdb for the node's directory. Members may differ."),
    STORE_MEMORY(SIZE, "256MiB", "The memory that RocksDB takes outside the heap."),

    ELECTION_TIMEOUT(
            DURATION,
            "500ms",
            "The shortest time without a leader before a follower starts an election. If only the heartbeat is"
                    + " set, at least five heartbeats. Raise it on all nodes for a slow network."),
    ELECTION_TIMEOUT_MAX(DURATION, null, "The longest such time. By default, twice the shortest."),
    HEARTBEAT(
            DURATION,
            null,
            "The longest time in which a leader sends a follower nothing. By default, a fifth of the election"
                    + " timeout."),
    DISK_STALL(
            DURATION,
            null,
            "How long a write may hang before a leader steps down. By default, 3s or the longest election timeout."),
    PROBATION(
            DURATION,
            "30s",
            "How long a failed leader is at first given no leadership, or 0. If unset, one crash is forgiven."),
    HAND_OVER_WHEN_SLOW(FLAG, "on", "Whether a slow or far leader hands over. If not, a slow member is only reported."),

    SNAPSHOT_ENTRIES(COUNT, "100000", "After how many entries to take a snapshot and delete the log before it."),
    SNAPSHOT_BYTES(SIZE, "64MiB", "After how many bytes of entries to take a snapshot."),
    SNAPSHOT_TRAILING_ENTRIES(
            COUNT,
            null,
            "How many entries before a snapshot are kept for nodes that are behind. By default, a tenth of those"
                    + " between snapshots."),
    BACKGROUND_BYTES_PER_SECOND(SIZE, "32MiB", "The speed of snapshots and catch-up while commands come in."),

    TIMEOUT(DURATION, "10s", "How long a command or read waits for a leader."),
    CLIENT_SESSION_TIMEOUT(DURATION, "1h", "When the session ends that makes the commands of an idle client run once."),
    UNSAFE_NO_SESSIONS(FLAG, "off", "Submit this node's own commands without a session, so that none is retried."),
    FORWARDING(FLAG, "on", "Whether a follower forwards calls to the leader."),
    DIGEST_ENTRIES(
            COUNT,
            "10000",
            "After how many entries the replicas are compared, or 0 for never. The same on every node."),

    ENTRY_BYTES(SIZE, "16MiB", "The largest command, query, result or change."),
    PENDING_COUNT(COUNT, "16384", "How many commands and reads may wait."),
    PENDING_BYTES(SIZE, "32MiB", "How many bytes of commands may wait."),
    MAX_QUEUE_TIME(
            DURATION,
            null,
            "Refuse new commands while the oldest unanswered one has waited longer than this. By default, no limit."),
    BATCH_ENTRIES(COUNT, "4096", "The most entries in one request to a follower."),
    BATCH_BYTES(SIZE, "256KiB", "The size of such a request, and of a chunk of a snapshot."),
    WINDOW_COUNT(COUNT, "32", "How many requests may be in flight to one follower."),
    WINDOW_BYTES(SIZE, "4MiB", "How many bytes may be in flight to one follower."),
    TAIL_BYTES(SIZE, "16MiB", "How much of the newest entries stays in memory."),
    WATCH_BYTES(SIZE, "16MiB", "How much of the newest changes is kept for watches."),
    SEGMENT_BYTES(SIZE, "64MiB", "The size of a log file."),

    CONNECT_TIMEOUT(DURATION, "1s", "The timeout for opening a connection to a member."),
    RECONNECT_BACKOFF(DURATION, "50ms", "The first pause after a member could not be reached."),
    RECONNECT_BACKOFF_MAX(DURATION, "1s", "The longest such pause."),
    WORKERS(COUNT, "1", "The number of event loop threads."),
    CONNECTIONS(COUNT, null, "How many connections are accepted. By default, half of the free file descriptors."),
    CONNECTION_MEMORY(
            SIZE, null, "The memory for requests and answers on all connections. By default, an eighth of the heap."),

    TLS_CHECK_INTERVAL(DURATION, "2s", "How often certificates are read again, and open connections are checked."),
    UNSAFE_CONNECT_PLAIN(
            FLAG, "off", "With TLS, as a running cluster's first step: still open and accept plaintext connections."),
    UNSAFE_ACCEPT_PLAIN(FLAG, "off", "With TLS, as the second step: still accept plaintext connections.");

    /** What a value is, and so how it is written. */
    public enum Kind {
        TEXT,
        FLAG,
        COUNT,
        SIZE,
        DURATION
    }

    private final Kind kind;
    private final @Nullable String byDefault;
    private final String description;

    Setting(Kind kind, @Nullable String byDefault, String description) {
        this.kind = kind;
        this.byDefault = byDefault;
        this.description = description;
    }

    /** The name that users write, such as {@code election-timeout}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a single node ignores it. */
    public boolean isOnlyForHosts() {
        return this == ZONE || this == HOST_MEMORY || this == LOOP_THREADS || this == BLOCKING_THREADS;
    }

    public Kind kind() {
        return kind;
    }

    /** Empty if the setting is required, or if its default depends on something else. */
    public Optional<String> byDefault() {
        return Optional.ofNullable(byDefault);
    }

    public String description() {
        return description;
    }
}
