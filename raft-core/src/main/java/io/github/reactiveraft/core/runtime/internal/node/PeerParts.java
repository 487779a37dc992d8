package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.compat.LegacyIdentityChecks;
import io.github.reactiveraft.core.runtime.internal.diagnosis.NodeDiagnosis;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.identity.NodeIdentity;
import io.github.reactiveraft.core.runtime.internal.identity.StaleCopyCheck;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.Handshaker;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/** Builds the parts that know who the other nodes are, and whether this node and they belong together. */
final class PeerParts {

    private final RaftLoop loop;
    private final Handshaker handshaker;
    private final NodeIdentity identity;
    private final LegacyIdentityChecks withoutId;
    private final StaleCopyCheck staleCopy;

    PeerParts(
            GroupStorage storage,
            RaftLoop loop,
            Handshaker handshaker,
            NodeIdentity identity,
            LegacyIdentityChecks withoutId) {
        this.loop = loop;
        this.handshaker = handshaker;
        this.identity = identity;
        this.withoutId = withoutId;
        this.staleCopy = new StaleCopyCheck(storage, loop);
    }

    LegacyIdentityChecks withoutId() {
        return withoutId;
    }

    /** Lets only members of the same cluster through to a handler. */
    RequestHandler gate(RequestHandler members) {
        return new ClusterIdFilter(loop, handshaker, identity, withoutId, members);
    }

    /** What the core has to know; runs as long as the node. */
    Flux<Event> events() {
        return identity.events().mergeWith(withoutId.events());
    }

    void offerId() {
        identity.offerId();
    }

    /** A node that must not lead only forgets its leader. One that may bootstrap a cluster needs an id for it. */
    Event checked(ElectionTimeout timeout) {
        RaftView view = loop.view();
        if (!identity.mayStartElection(view) || !withoutId.mayStartElection(view)) {
            return new ElectionTimeout(timeout.epoch(), false);
        }
        if (view.log().lastIndex() == 0) {
            identity.offerId();
        }
        return timeout;
    }

    /** A peer answered with its status or a refusal, which tells what it knows about this node. */
    void heard(PeerReply reply) {
        staleCopy.heard(reply);
        withoutId.heard(reply);
    }

    NodeDiagnosis.Problems problems(Supplier<RaftStatus> status, Supplier<@Nullable String> wrongClock) {
        return new NodeDiagnosis.Problems(
                status,
                identity::diagnosis,
                withoutId::wrongMembers,
                withoutId::lostData,
                wrongClock,
                withoutId::removal);
    }
}
