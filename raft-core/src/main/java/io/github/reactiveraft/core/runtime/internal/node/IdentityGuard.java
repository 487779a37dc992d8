package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyIdentityChecks;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyMemberCheck;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.identity.NodeIdentity;
import io.github.reactiveraft.core.runtime.internal.identity.StaleCopyCheck;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.Handshaker;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.util.List;
import org.slf4j.ILoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps a node from working with the wrong cluster or on outdated data. It filters incoming requests, holds back the
 * elections of a node that must not lead, and checks what the peers know about this node.
 */
final class IdentityGuard {

    private final RaftLoop loop;
    private final Handshaker handshaker;
    private final NodeIdentity identity;
    private final LegacyIdentityChecks withoutId;
    private final StaleCopyCheck staleCopy;

    IdentityGuard(
            GroupContext group,
            GroupStorage storage,
            RaftTransport transport,
            Recovered recovered,
            RaftLoop loop,
            Handshaker handshaker,
            PeerClients peers,
            LogCache log,
            StatusPublisher publisher,
            ILoggerFactory loggers) {
        this.loop = loop;
        this.handshaker = handshaker;
        withoutId = new LegacyIdentityChecks(group, transport, loop, log, recovered, publisher, peers);
        identity = new NodeIdentity(group, storage, loop, peers, publisher, loggers);
        staleCopy = new StaleCopyCheck(storage, loop);
    }

    LegacyMemberCheck memberCheck() {
        return withoutId.memberCheck();
    }

    /** Lets only members of the same cluster through to a handler. Emits as soon as requests may come. */
    Mono<RequestHandler> gate(RequestHandler members) {
        return withoutId
                .read()
                .then(Mono.fromSupplier(() -> new ClusterIdFilter(loop, handshaker, identity, withoutId, members)));
    }

    /** What the core has to know; runs as long as the node. */
    Flux<Event> events() {
        return identity.events().mergeWith(withoutId.events());
    }

    void offerId() {
        identity.offerId();
    }

    boolean mayStartElection(RaftView view) {
        return identity.mayStartElection(view) && withoutId.mayStartElection(view);
    }

    /** A peer answered with its status or a refusal, which tells what it knows about this node. */
    void heard(PeerReply reply) {
        staleCopy.heard(reply);
        withoutId.heard(reply);
    }

    /** Why the node does not serve as a member; empty if nothing is known against it. From any thread. */
    List<Problem> problems() {
        return identity.problems();
    }

    /** Why the node does not serve as a member of a cluster without an id; empty if nothing is known against it. */
    List<Problem> problemsWithoutId() {
        return withoutId.problems();
    }
}
