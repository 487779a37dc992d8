package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Limits the number and total size of waiting requests. For any thread. */
public final class Admission {

    private final String place;
    private final int maxCount;
    private final LongSupplier maxBytes;
    private final int requestBytes;
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /** @param place where the requests wait, for messages */
    public Admission(String place, int maxCount, long maxBytes) {
        this(place, maxCount, () -> maxBytes, 0);
    }

    /**
     * With a limit of bytes that may change.
     *
     * @param requestBytes what each request counts beside its size
     */
    public Admission(String place, int maxCount, LongSupplier maxBytes, int requestBytes) {
        this.requestBytes = requestBytes;
        this.place = place;
        this.maxCount = maxCount;
        this.maxBytes = maxBytes;
    }

    /** For the requests of a node. */
    public Admission(NodeId node, RaftLimits limits) {
        this(node.value(), limits.pendingCount(), limits.pendingBytes());
    }

    /**
     * Counts a request, which must be {@link #release released} once; or returns the reason why it is refused. A single
     * request may have any size, because the node that took it may have other limits.
     */
    public RaftException.@Nullable Overloaded admit(int size) {
        int nowCount = count.incrementAndGet();
        long nowBytes = bytes.addAndGet(size);
        if (nowCount <= maxCount && (fits(nowCount, nowBytes) || nowBytes == size)) {
            return null;
        }
        release(size);
        return new RaftException.Overloaded((nowCount - 1) + " requests of " + (nowBytes - size)
                + " bytes are waiting on " + place + " already: send less at a time");
    }

    /** Counts several requests if all of them fit, and otherwise none. */
    public boolean admitAll(int requestCount, long size) {
        int nowCount = count.addAndGet(requestCount);
        long nowBytes = bytes.addAndGet(size);
        if (nowCount <= maxCount && fits(nowCount, nowBytes)) {
            return true;
        }
        releaseAll(requestCount, size);
        return false;
    }

    public int waitingCount() {
        return count.get();
    }

    public long waitingBytes() {
        return bytes.get();
    }

    private boolean fits(long requestCount, long size) {
        return size + requestCount * requestBytes <= maxBytes.getAsLong();
    }

    /** A counted request was answered. */
    public void release(int size) {
        releaseAll(1, size);
    }

    /** Several counted requests were answered. */
    public void releaseAll(int requestCount, long size) {
        count.addAndGet(-requestCount);
        bytes.addAndGet(-size);
    }
}
