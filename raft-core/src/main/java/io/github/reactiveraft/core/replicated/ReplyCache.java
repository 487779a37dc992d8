package io.github.reactiveraft.core.replicated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The replies that a session's client may still ask for, as a ring buffer. It begins at the oldest command whose
 * outcome the client has not confirmed, and grows with the distance to the newest.
 *
 * @param <R> results
 */
final class ReplyCache<R> {

    private static final int MIN_CAPACITY = 8;

    private List<@Nullable CachedReply<R>> ring = slots(MIN_CAPACITY);
    private long unanswered = 1;
    private int count;
    private long byteCount;
    /** No command before this one has a result that takes bytes. */
    private long firstWithResult = 1;

    private static <R> List<@Nullable CachedReply<R>> slots(int capacity) {
        return new ArrayList<>(Collections.<@Nullable CachedReply<R>>nCopies(capacity, null));
    }

    /** The oldest command that the client may still ask for. */
    long unanswered() {
        return unanswered;
    }

    int count() {
        return count;
    }

    /** The total length of the encoded results. */
    long byteCount() {
        return byteCount;
    }

    /** The client has the replies to all commands before this one. Ignored if it confirmed more already. */
    void forgetBefore(long sequence) {
        if (sequence <= unanswered) {
            return;
        }
        long end = Math.min(sequence, unanswered + ring.size());
        for (long old = unanswered; old < end && count > 0; old++) {
            CachedReply<R> removed = ring.set(slot(old), null);
            if (removed != null) {
                count--;
                byteCount -= removed.byteCount();
            }
        }
        unanswered = sequence;
        if (count == 0 && ring.size() > MIN_CAPACITY) {
            ring = slots(MIN_CAPACITY);
        }
    }

    /** The reply to a command, or null if it was not executed; not for commands before {@link #unanswered}. */
    @Nullable
    CachedReply<R> reply(long sequence) {
        return sequence < unanswered + ring.size() ? ring.get(slot(sequence)) : null;
    }

    void put(long sequence, CachedReply<R> reply) {
        if (sequence >= unanswered + ring.size()) {
            grow(sequence - unanswered + 1);
        }
        ring.set(slot(sequence), reply);
        count++;
        byteCount += reply.byteCount();
        firstWithResult = Math.min(firstWithResult, sequence);
    }

    /** Drops the oldest result that takes bytes, of which there must be one. The command still counts as executed. */
    void dropOldestResult() {
        for (long sequence = Math.max(firstWithResult, unanswered); ; sequence++) {
            CachedReply<R> reply = reply(sequence);
            if (reply != null && reply.byteCount() > 0) {
                ring.set(slot(sequence), new CachedReply<>(null, 0));
                byteCount -= reply.byteCount();
                firstWithResult = sequence + 1;
                return;
            }
        }
    }

    private void grow(long minCapacity) {
        List<@Nullable CachedReply<R>> old = ring;
        ring = slots((int) Long.highestOneBit(minCapacity - 1) * 2);
        for (long sequence = unanswered; sequence < unanswered + old.size(); sequence++) {
            ring.set(slot(sequence), old.get((int) (sequence & (old.size() - 1))));
        }
    }

    private int slot(long sequence) {
        return (int) (sequence & (ring.size() - 1));
    }

    /** Visits all replies with their sequence numbers, ascending. */
    void forEach(BiConsumer<Long, CachedReply<R>> visitor) {
        int left = count;
        for (long sequence = unanswered; left > 0; sequence++) {
            CachedReply<R> reply = ring.get(slot(sequence));
            if (reply != null) {
                visitor.accept(sequence, reply);
                left--;
            }
        }
    }
}
