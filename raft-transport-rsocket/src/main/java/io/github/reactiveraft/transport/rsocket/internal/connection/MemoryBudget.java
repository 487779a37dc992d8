package io.github.reactiveraft.transport.rsocket.internal.connection;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the requests and answers on all connections of a node take together: those that are partly
 * received, wait to be applied, or wait to be sent. For any thread.
 */
public final class MemoryBudget {

    private final long maxBytes;
    private final AtomicLong taken = new AtomicLong();

    public MemoryBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** For connections that this side opened. */
    public static MemoryBudget unlimited() {
        return new MemoryBudget(Long.MAX_VALUE / 2);
    }

    /**
     * Takes memory for a request if there is enough. One that begins to arrive in fragments may use only half of the
     * budget, so that those already begun can be completed. An unfragmented one may exceed the budget a little, so that
     * large ones do not keep it out. A request always fits if there is hardly any other.
     *
     * @param own bytes that the same request has taken before, 0 if it begins
     */
    boolean tryTake(long bytes, long own, boolean isUnfragmented) {
        long now = taken.addAndGet(bytes);
        long limit = own > 0 ? maxBytes : isUnfragmented ? maxBytes + maxBytes / 4 : maxBytes / 2;
        if (now <= limit || isSmall(now - own - bytes)) {
            return true;
        }
        taken.addAndGet(-bytes);
        return false;
    }

    /** Takes memory in any case, for what cannot be refused; that leaves less for the rest. */
    void take(long bytes) {
        taken.addAndGet(bytes);
    }

    void release(long bytes) {
        taken.addAndGet(-bytes);
    }

    /**
     * Whether this many more bytes would fit now.
     *
     * @param own bytes that will be released in exchange
     */
    boolean hasRoom(long bytes, long own) {
        long others = taken.get() - own;
        return isSmall(others) || others + bytes <= maxBytes;
    }

    private boolean isSmall(long bytes) {
        return bytes <= maxBytes / 16;
    }

    long taken() {
        return taken.get();
    }
}
