package io.github.reactiveraft.core.runtime.peer;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.core.runtime.NodeParts;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Sends requests to one peer. The transport is looked up with each request, so that a node can be built before its
 * transport is started.
 */
public final class PeerClient implements RaftPeer {

    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);

    private final NodeParts parts;
    private final NodeId id;
    private final Consumer<PeerReply> onVerdict;
    private final PeerContact contact;

    /** @param onVerdict receives answers that tell what the peer knows of this node, on the transport's thread */
    public PeerClient(NodeParts parts, NodeId id, Consumer<PeerReply> onVerdict) {
        this.parts = parts;
        this.id = id;
        this.onVerdict = onVerdict;
        this.contact = new PeerContact(parts.time(), parts.timing());
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public String address() {
        return parts.transport().peer(id).address();
    }

    @Override
    public Mono<PeerReply> call(RaftRequest request) {
        return Mono.defer(() -> {
                    contact.asked(request);
                    return parts.transport().peer(id).call(request);
                })
                .doOnNext(reply -> answered(request, reply))
                .doOnError(contact::failed)
                .doOnCancel(contact::cancelled);
    }

    /** Fails if no answer comes in time; answers on the loop. */
    public Mono<PeerReply> call(RaftRequest request, Duration patience) {
        // With an error of its own, because Reactor would build the text of one for every call.
        Mono<PeerReply> late =
                Mono.error(() -> new TimeoutException("No answer within " + patience.toMillis() + " ms"));
        return call(request).timeout(patience, late, parts.loop()).publishOn(parts.loop());
    }

    /** Empty if no answer comes in time, whatever the reason: that costs time only. Answers on the loop. */
    public Mono<PeerReply> ask(RaftRequest request, Duration patience) {
        return call(request, patience).onErrorResume(failure -> {
            LOG.debug("No answer from {}: {}", id, failure.toString());
            return Mono.empty();
        });
    }

    /** How the latest requests to and from this peer went. */
    public PeerContact contact() {
        return contact;
    }

    private void answered(RaftRequest request, PeerReply reply) {
        contact.answered(request, reply);
        if (reply.response() instanceof Refused || reply.response() instanceof Status) {
            onVerdict.accept(reply);
        }
    }
}
