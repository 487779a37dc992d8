package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.CheckpointCodec;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.internal.store.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the tables of a service, or the recipes, in RocksDB. The setting {@code store=rocksdb} uses this class; call it
 * yourself only if you start nodes without {@code NodeConfig}. Immutable.
 *
 * <pre>{@code
 * RaftServer.of(RocksDbStore.defaults().onDisk(SERVICE.machine()), settings)
 * }</pre>
 */
public final class RocksDbStore {

    private static final long DEFAULT_MEMORY_BYTES = 256L << 20;
    private static final long LEAST_MEMORY_BYTES = 32L << 20;
    private static final long MOST_MEMORY_BYTES = 1L << 40;

    private final long memoryBytes;

    /** Null if each state machine has a budget of its own. */
    private final @Nullable StoreMemory shared;

    private RocksDbStore(long memoryBytes, @Nullable StoreMemory shared) {
        this.shared = shared;
        this.memoryBytes = memoryBytes;
    }

    /** Returns the default configuration, in which each state machine has a budget of 256 MiB of off-heap memory. */
    public static RocksDbStore defaults() {
        return new RocksDbStore(DEFAULT_MEMORY_BYTES, null);
    }

    /**
     * Returns a copy with another budget of off-heap memory, which covers caches, write buffers, compactions and
     * backups.
     *
     * @throws IllegalArgumentException unless it is 32 MiB to 1,024 GiB
     */
    public RocksDbStore memory(long bytes) {
        if (bytes < LEAST_MEMORY_BYTES || bytes > MOST_MEMORY_BYTES) {
            throw new IllegalArgumentException(
                    "The memory of the store takes 32 MiB to 1,024 GiB, but is " + bytes + " bytes");
        }
        return new RocksDbStore(bytes, shared == null ? null : new StoreMemory(bytes, true));
    }

    /**
     * Returns a copy whose state machines all share one memory budget, instead of having one each. Use it for the
     * replicas of a host, for example.
     */
    public RocksDbStore shared() {
        return new RocksDbStore(memoryBytes, new StoreMemory(memoryBytes, true));
    }

    private StoreMemory budget() {
        return shared == null ? new StoreMemory(memoryBytes, false) : shared;
    }

    /** Whether the state machine can be stored in RocksDB, which is true for those of services and of the recipes. */
    public static boolean supports(StateMachine<?, ?, ?> machine) {
        return machine instanceof StoredState.Owner;
    }

    /**
     * Wraps a new state machine of a service or the recipes, so that it behaves the same but keeps its state in
     * RocksDB. Do not use the given instance for anything else. The native library is loaded when the node starts.
     *
     * @throws IllegalArgumentException if the state machine is not {@link #supports supported}
     */
    public <C, Q, R> FileStateMachine<C, Q, R> onDisk(StateMachine<C, Q, R> machine) {
        return new RocksDbMachine<>(machine, stateOf(machine), budget());
    }

    /**
     * Returns a codec with which a member that keeps its state on the heap can restore the snapshots of members that
     * use RocksDB. Pass it to {@code RaftServer.checkpointCodec}. The native library is loaded only when there is such
     * a snapshot.
     *
     * @throws IllegalArgumentException if the state machine is not {@link #supports supported}
     */
    public CheckpointCodec checkpointCodec(StateMachine<?, ?, ?> machine) {
        return new RocksDbCodec(stateOf(machine), budget());
    }

    @SuppressWarnings("unchecked") // An owner names the types that it has as a state machine.
    private static <Q, R> StoredState<Q, R> stateOf(StateMachine<?, Q, R> machine) {
        if (!supports(machine)) {
            throw new IllegalArgumentException("RocksDB can keep only services and the recipes, but not a "
                    + machine.getClass().getName()
                    + ". To keep a state of your own on disk, implement FileStateMachine");
        }
        return ((StoredState.Owner<Q, R>) machine).storedState();
    }
}
