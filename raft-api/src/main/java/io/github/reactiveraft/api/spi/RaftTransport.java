package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.NodeId;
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
     * The thread of all this transport's connections, if there is only one. The node then runs on it, too, so that a
     * request changes threads only for the disk. It must never be blocked, and ends with {@link #stop}. Null, the
     * default, if there is no such thread. Called before each attempt to {@link #start}: a transport that has never
     * listened should be usable again from here on, so that a failed start of a node can be retried.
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
     * message is for people, and nothing stays open. Lazy.
     */
    Mono<Void> start(LocalNode local, RequestHandler handler);

    /** The address on which this node listens, for people to read. */
    String address();

    /**
     * The member with this id, the same object until {@link #forget}. Usable after {@link #start}; connects when first
     * needed.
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
     * Tells another address of a node: it has moved, or the members were changed. It is used when those that were known
     * before do not work. Usable after {@link #start}. Does nothing, the default, in transports that know all addresses
     * by themselves.
     *
     * @param address as {@link #peer} would describe it
     * @throws IllegalArgumentException if this is no address
     */
    default void locate(NodeId id, String address) {}

    /**
     * Like {@link #locate}, but closes the connection to the node and tries this address first. Calls under way may
     * fail.
     *
     * @throws IllegalArgumentException if this is no address
     */
    default void prefer(NodeId id, String address) {
        locate(id, address);
    }

    /** A node is no member any more: its connection, and the addresses that {@link #locate} has told, can go. */
    default void forget(NodeId id) {}

    /**
     * Whether {@link RaftPeer#send} reaches the peers. If not, which is the default, this node does not give its
     * cluster an id. A transport that carries every {@link io.github.reactiveraft.api.model.RaftRequest} only has to
     * return true.
     */
    default boolean carriesMessages() {
        return false;
    }

    /**
     * What keeps failing in the background, for {@link io.github.reactiveraft.api.RaftNode#monitor}. Empty by default.
     * From any thread, also before the start; must not block.
     */
    default Optional<String> problem() {
        return Optional.empty();
    }

    /**
     * All nodes that this transport has an address for, members or not, perhaps with the local node. A node that was
     * started with a wrong list of members can detect it by asking them. Empty, the default, if there is no such list.
     */
    default Set<NodeId> known() {
        return Set.of();
    }

    /**
     * Stops to listen and closes every connection, accepted ones included; pending calls fail. Completes when all is
     * closed. Never fails; idempotent, and allowed before {@link #start}.
     */
    Mono<Void> stop();
}
