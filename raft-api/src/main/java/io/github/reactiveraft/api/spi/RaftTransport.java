package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.NodeId;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Carries requests between the members of a cluster. One instance serves one node, from one start to one stop.
 *
 * <p>Requests that are not for the local node (other cluster, group, target or protocol version) or cannot be decoded
 * are answered with {@link io.github.reactiveraft.api.model.RaftResponse.Refused} and never reach the handler.
 */
public interface RaftTransport {

    /**
     * Returns the scheduler of the thread that runs all this transport's connections, if there is only one such thread.
     * The node then runs on it, too, so that a request changes threads only for the disk. It must never be blocked, and
     * ends with {@link #stop}. Null, the default, if there is no such thread.
     *
     * <p>This method is called before each attempt to {@link #start}. It should make a transport that has never
     * listened usable again, so that a failed start of a node can be retried.
     *
     * @param self the node that will be started
     */
    default @Nullable Scheduler lane(NodeId self) {
        return null;
    }

    /**
     * Runs the code that answers clients once, so that the JVM has loaded it before a fail-over needs it. It opens no
     * connection. If it fails, that is logged, and the node starts anyway. Called before {@link #start}, on a thread
     * that may block. Does nothing by default.
     */
    default Mono<Void> warmUp() {
        return Mono.empty();
    }

    /**
     * Starts to listen; completes once requests of peers are answered. If that fails (port in use, bad address), the
     * error has a human-readable message, and nothing stays open. Nothing happens before a subscription.
     */
    Mono<Void> start(LocalNode local, RequestHandler handler);

    /** The address on which this node listens, for display. */
    String address();

    /**
     * Returns the peer that sends requests to the given member. It is the same object until {@link #forget} is called.
     * Usable after {@link #start}; connects when first needed.
     *
     * @throws IllegalArgumentException if the transport has no address for it
     */
    RaftPeer peer(NodeId id);

    /**
     * The address under which others can reach this node, as {@link #locate} takes it. Empty, the default, if it is
     * unknown, or if all addresses are known everywhere. Usable after {@link #start}.
     */
    default String advertisedAddress() {
        return "";
    }

    /**
     * Adds an address for a node, because the node has moved or the members were changed. The transport uses it when
     * the addresses that it already knows do not work. Usable after {@link #start}. The default does nothing, which
     * suits transports that know all addresses by themselves.
     *
     * @param address the address, in the format of {@link RaftPeer#address}
     * @throws IllegalArgumentException if the address is malformed
     */
    default void locate(NodeId id, String address) {}

    /**
     * Adds an address for a node like {@link #locate}, but closes the connection to the node and tries this address
     * first. Calls under way may fail.
     *
     * @throws IllegalArgumentException if the address is malformed
     */
    default void prefer(NodeId id, String address) {
        locate(id, address);
    }

    /**
     * Called when a node is no longer a member. The transport can close its connection, and discard the addresses from
     * {@link #locate}.
     */
    default void forget(NodeId id) {}

    /**
     * Whether {@link RaftPeer#send} reaches the peers. The default is false, and then the cluster gets no cluster id,
     * because members agree on it with such messages. If your transport can carry all kinds of
     * {@link io.github.reactiveraft.api.model.RaftRequest}, return true; no other change is needed.
     */
    default boolean carriesMessages() {
        return false;
    }

    /**
     * Describes a background task of the transport that keeps failing, for
     * {@link io.github.reactiveraft.api.RaftNode#monitor}. The default returns empty. It is called on any thread, even
     * before the start, and must not block.
     */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * The certificates with which this node identifies itself at present, so that its report can warn before one of
     * them expires. The default returns none. It is called on any thread, and must not block.
     */
    default List<X509Certificate> certificates() {
        return List.of();
    }

    /**
     * All nodes that this transport has an address for, whether they are members or not. The set may include the local
     * node. A node asks these nodes for their members, to find out whether its own list of members is wrong. Empty, the
     * default, if there is no such list.
     */
    default Set<NodeId> known() {
        return Set.of();
    }

    /**
     * Stops listening and closes every connection, accepted ones included; pending calls fail. Completes when all is
     * closed. Never fails; idempotent, and allowed before {@link #start}.
     */
    Mono<Void> stop();
}
