package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.transport.rsocket.internal.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.rsocket.frame.FrameHeaderCodec;
import io.rsocket.frame.FrameType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests on one accepted connection, each from its first byte until it is answered. Small requests are
 * limited by their number, elsewhere. The others take memory from the node's {@link MemoryBudget}; if that is used up,
 * they are refused before they are buffered. On the connection's event loop only.
 */
public final class RequestAdmission {

    /** The cost of a frame beside its bytes, so that any number of tiny fragments is not free. */
    private static final int FRAME_OVERHEAD = 256;

    /** An unfragmented request of up to this many bytes is small. */
    static final int SMALL_BYTES = 16 * 1024;

    private static final int MAX_SETUP_BYTES = 64 * 1024;

    /** A request without a new fragment for this long is given up, even if its connection is alive. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Refused requests of which more fragments will come. */
    private static final int MAX_REFUSED = 20_000;

    private final MemoryBudget budget;
    private final long maxPartialBytes;
    private final LongSupplier nanos;
    private final Map<Integer, Request> admitted = new HashMap<>();
    private final Set<Integer> refused = new HashSet<>();
    private Refusals refusals = (stream, header) -> null;
    private long partialBytes;
    private boolean isClosed;
    private volatile boolean hasRequests;

    /** What happens to a frame that begins to arrive. */
    enum Verdict {
        /** The frame is buffered. */
        ADMITTED,
        /** The frame is skipped. */
        SKIPPED,
        /** The frame is skipped, and earlier fragments of the same request can be dropped. */
        CANCELLED
    }

    public interface Refusals {

        /**
         * How to refuse a request.
         *
         * @param header of its first frame
         * @return sends the refusal when memory is short; null if the request must be accepted all the same
         */
        @Nullable
        Runnable refusal(int stream, ByteBuf header);
    }

    private static final class Request {

        private final @Nullable Runnable refusal;
        private long bytes;
        private long lastFrameNanos;
        private boolean isComplete;

        private Request(@Nullable Runnable refusal) {
            this.refusal = refusal;
        }
    }

    /** @param maxPartialBytes of partly received requests on this connection */
    RequestAdmission(MemoryBudget budget, long maxPartialBytes, LongSupplier nanos) {
        this.budget = budget;
        this.maxPartialBytes = maxPartialBytes;
        this.nanos = nanos;
    }

    void refuseWith(Refusals other) {
        refusals = other;
    }

    /** Whether any unfragmented frame of this length is admitted now, whatever it contains. */
    boolean admitsAny(int length) {
        return length <= SMALL_BYTES && admitted.isEmpty() && refused.isEmpty();
    }

    /**
     * Decides about a frame that begins to arrive.
     *
     * @throws MalformedFrameException if the connection has to be closed
     */
    Verdict admit(ByteBuf header, int length) {
        int stream = FrameHeaderCodec.streamId(header);
        FrameType type = FrameHeaderCodec.frameType(header);
        if (stream == 0) {
            if (length > MAX_SETUP_BYTES) {
                throw new MalformedFrameException(type + " of " + length + " bytes, at most " + MAX_SETUP_BYTES);
            }
            return Verdict.ADMITTED;
        }
        if (isClosed) {
            // Memory that is taken now would never be released.
            return Verdict.SKIPPED;
        }
        boolean hasMore = FragmentLimit.hasMore(header);
        if (refused.contains(stream)) {
            if (!hasMore) {
                refused.remove(stream);
            }
            return Verdict.SKIPPED;
        }
        if (!type.isFragmentable()) {
            if (type == FrameType.CANCEL || type == FrameType.ERROR) {
                finish(stream);
            }
            return Verdict.ADMITTED;
        }
        Request request = admitted.get(stream);
        if (request == null && length <= SMALL_BYTES && !hasMore) {
            return Verdict.ADMITTED;
        }
        boolean isRequest = type.isRequestType() && type != FrameType.REQUEST_FNF;
        if (request == null ? !isRequest : request.isComplete) {
            // RSocket has no use for it either: no answer is expected, or the request is already complete or given up.
            return Verdict.SKIPPED;
        }
        return admitRequest(
                stream, request == null ? new Request(refusals.refusal(stream, header)) : request, length, hasMore);
    }

    private Verdict admitRequest(int stream, Request request, int length, boolean hasMore) {
        long cost = (long) length + FRAME_OVERHEAD;
        boolean exceedsLimit = partialBytes + cost > maxPartialBytes;
        if (request.refusal == null) {
            if (exceedsLimit) {
                throw new MalformedFrameException(
                        "More than " + maxPartialBytes + " bytes of unfinished RSocket payloads");
            }
            budget.take(cost);
        } else if (exceedsLimit || !budget.tryTake(cost, request.bytes, !hasMore)) {
            boolean hasFragments = request.bytes > 0;
            refuse(stream, request.refusal, hasMore);
            return hasFragments ? Verdict.CANCELLED : Verdict.SKIPPED;
        }
        request.lastFrameNanos = nanos.getAsLong();
        request.bytes += cost;
        partialBytes += hasMore ? cost : cost - request.bytes;
        request.isComplete = !hasMore;
        admitted.put(stream, request);
        hasRequests = true;
        return Verdict.ADMITTED;
    }

    private void refuse(int stream, Runnable refusal, boolean hasMore) {
        finish(stream);
        if (hasMore && refused.size() == MAX_REFUSED) {
            throw new MalformedFrameException("More than " + MAX_REFUSED + " refused requests are unfinished");
        }
        if (hasMore) {
            refused.add(stream);
        }
        refusal.run();
    }

    /** Refuses requests that have begun but do not continue, so that others get their memory. Returns their streams. */
    List<Integer> refuseStalled() {
        long now = nanos.getAsLong();
        List<Integer> stalled = new ArrayList<>();
        for (Map.Entry<Integer, Request> one : List.copyOf(admitted.entrySet())) {
            Request request = one.getValue();
            Runnable refusal = request.refusal;
            if (refusal != null && !request.isComplete && now - request.lastFrameNanos > STALL_NANOS) {
                refuse(one.getKey(), refusal, true);
                stalled.add(one.getKey());
            }
        }
        return stalled;
    }

    /** Whether {@link #finish} may have anything to release; for any thread. */
    boolean hasRequests() {
        return hasRequests;
    }

    /** Releases the memory of a request that is answered or cancelled. */
    void finish(int stream) {
        Request request = admitted.remove(stream);
        if (request != null) {
            partialBytes -= request.isComplete ? 0 : request.bytes;
            budget.release(request.bytes);
            hasRequests = !admitted.isEmpty();
        }
    }

    /** Releases everything; to be called when the connection is closed. */
    void close() {
        isClosed = true;
        admitted.values().forEach(request -> budget.release(request.bytes));
        admitted.clear();
        hasRequests = false;
        partialBytes = 0;
    }
}
