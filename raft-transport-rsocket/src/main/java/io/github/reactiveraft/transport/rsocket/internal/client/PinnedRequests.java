package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.api.session.ClusterPin;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.transport.rsocket.compat.OlderMembers;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a client's requests so that only the nodes of one cluster take them, and reads the refusals of the others.
 * The id is a part of the route, because every node refuses an unknown route, but ignores unknown metadata. For any
 * thread.
 */
public final class PinnedRequests {

    private final ClusterBinding binding;
    private final ClusterPin pin;
    private final String prefix;
    private volatile @Nullable String prefixWithId;

    public PinnedRequests(ClusterBinding binding, ClusterPin pin, String prefix) {
        this.binding = binding;
        this.pin = pin;
        this.prefix = prefix;
    }

    ClusterPin pin() {
        return pin;
    }

    /** The start of all routes, without the id. */
    String prefix() {
        return prefix;
    }

    Payload payload(ClientRequest request) {
        return payload(request, null);
    }

    Payload payload(ClientRequest request, @Nullable ByteBuf trace) {
        return pinned(start -> request.payload(start, trace));
    }

    Payload batch(List<BatchItem> items) {
        return pinned(start -> ClientRequest.batch(items, start));
    }

    private Payload pinned(Function<String, Payload> encoder) {
        String known = prefixWithId;
        if (known == null) {
            ClusterId id = pin.id();
            if (id == null) {
                return ClientRequest.forClusterWithoutId(encoder.apply(prefix));
            }
            known = prefix + id + "/";
            prefixWithId = known;
        }
        return encoder.apply(known);
    }

    /** What the failure of a request means. A node of another cluster makes the client look for its own one. */
    public RaftException failure(Endpoint target, Throwable failure) {
        RaftException known = asRaftException(target, failure);
        ClusterId id = pin.id();
        if (id != null && OlderMembers.knowsNoIds(known, prefix)) {
            binding.check();
            return new RaftException.Unavailable(ClusterPin.refusal(target.toString(), null, id));
        }
        if (isOtherCluster(known)) {
            binding.check();
            if (id == null && !binding.isSettled()) {
                return new RaftException.Unavailable(
                        target + " has not told its cluster id in time: it, the network or this process is overloaded");
            }
        }
        return ClientErrors.withOtherName(known, target.toString(), prefix);
    }

    private static RaftException asRaftException(Endpoint target, Throwable failure) {
        if (failure instanceof PeerException unsent && !unsent.isMaybeDelivered()) {
            return new RaftException.Unavailable(String.valueOf(unsent.getMessage()));
        }
        return ClientErrors.decode(target.toString(), failure);
    }

    private static boolean isOtherCluster(RaftException failure) {
        return failure instanceof RaftException.Unavailable && FailureReason.OTHER_CLUSTER_ID.isReasonOf(failure);
    }
}
