package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.model.HardState;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which writes are on disk. Only the ids of writes tell what is durable, not indexes: an index that was
 * truncated and written again names another entry.
 *
 * <p>The queue has no limit of its own, because proposals and inbound requests are limited where they arrive.
 */
final class PendingWrites {

    private final Deque<Write> pending = new ArrayDeque<>();
    private long lastId;
    private long lastHardStateId;

    private long persistedId;
    private HardState durableHardState;
    private long durableIndex;

    PendingWrites(HardState durableHardState, long durableIndex) {
        this.durableHardState = durableHardState;
        this.durableIndex = durableIndex;
    }

    /** Queues a write and returns its id. */
    long add(@Nullable HardState hardState, long lastIndexAfter) {
        lastId++;
        if (hardState != null) {
            lastHardStateId = lastId;
        }
        pending.addLast(new Write(lastId, hardState, lastIndexAfter));
        return lastId;
    }

    /**
     * The entries from this index on were replaced in memory, so their old versions no longer count as durable.
     *
     * <p>Otherwise: B has 1/5 and term 2 on disk when the leader C replaces the entry by 2/5. Before that write ends, B
     * reports index 5 in its answer to a heartbeat. C commits 2/5, but B crashes and comes back with 1/5.
     */
    void forgetFrom(long index) {
        durableIndex = Math.min(durableIndex, index - 1);
        for (int i = pending.size(); i > 0; i--) {
            pending.addLast(pending.removeFirst().upTo(index - 1));
        }
    }

    /** The write with this id and all earlier ones are on disk. Unknown and repeated ids are ignored. */
    void persisted(long id) {
        if (id > lastId || id <= persistedId) {
            return;
        }
        persistedId = id;
        for (Write write = pending.peekFirst(); write != null && write.id <= id; write = pending.peekFirst()) {
            pending.removeFirst();
            durableIndex = Math.max(durableIndex, write.lastIndex);
            if (write.hardState != null) {
                durableHardState = write.hardState;
            }
        }
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Whether the newest hard state is on disk. */
    boolean isHardStateDurable() {
        return lastHardStateId <= persistedId;
    }

    HardState durableHardState() {
        return durableHardState;
    }

    long durableIndex() {
        return durableIndex;
    }

    private record Write(long id, @Nullable HardState hardState, long lastIndex) {
        Write upTo(long index) {
            return lastIndex <= index ? this : new Write(id, hardState, index);
        }
    }
}
