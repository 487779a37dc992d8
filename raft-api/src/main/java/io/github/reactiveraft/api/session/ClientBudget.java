package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

/**
 * Limits the memory of the calls that wait in the clients of several groups, whose own limits would add up to more than
 * the heap. When it is used up, a group may still fill its equal share, so that groups without a leader cannot keep the
 * others from working. For any thread.
 */
public final class ClientBudget {

    /** What a waiting call counts beside its payload. */
    private static final int CALL_BYTES = 1024;

    /** A call up to this size, such as the renewal of a lease, does not wait for the payloads of larger ones. */
    private static final int SMALL_CALL_BYTES = 256;

    private final long maxBytes;
    private final IntSupplier groupCount;
    private final AtomicLong usedBytes = new AtomicLong();

    public ClientBudget(long maxBytes, IntSupplier groupCount) {
        this.maxBytes = maxBytes;
        this.groupCount = groupCount;
    }

    /** For the client of a single group, whose own limits are enough. */
    public static ClientBudget unlimited() {
        return new ClientBudget(Long.MAX_VALUE, () -> 1);
    }

    /** Counts a call here and in its group, or throws {@link RaftException.Overloaded}. */
    void admit(Admission group, int size) {
        if (!hasRoom(group, size)) {
            throw new RaftException.Overloaded(
                    "Requests of " + usedBytes.get()
                            + " bytes are waiting on this client for all its groups already: send less at a time, or raise -Xmx");
        }
        RaftException overloaded = group.admit(size);
        if (overloaded != null) {
            throw overloaded;
        }
        usedBytes.addAndGet(size + CALL_BYTES);
    }

    /** A stream can wait, so it fills only half of the room. The rest is for calls that would be refused. */
    boolean hasRoomForStream(Admission group, int size) {
        long used = (long) group.waitingCount() * CALL_BYTES + group.waitingBytes();
        return usedBytes.get() + size < maxBytes / 2 || used + size <= share() / 2;
    }

    private boolean hasRoom(Admission group, int size) {
        if (usedBytes.get() < maxBytes) {
            return true;
        }
        long used = (long) group.waitingCount() * CALL_BYTES + (size > SMALL_CALL_BYTES ? group.waitingBytes() : 0);
        return used <= share();
    }

    private long share() {
        return maxBytes / Math.max(1, groupCount.getAsInt());
    }

    /** A counted call has ended. */
    void release(Admission group, int size) {
        group.release(size);
        usedBytes.addAndGet(-size - CALL_BYTES);
    }
}
