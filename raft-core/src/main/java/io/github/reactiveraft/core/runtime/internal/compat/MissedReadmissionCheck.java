package io.github.reactiveraft.core.runtime.internal.compat;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

/**
 * Finds out whether a member that answers with other data was re-added while this node was away. The log would tell,
 * but that member may be the leader, or the only one that can be elected. So the others are asked.
 */
public final class MissedReadmissionCheck {

    private static final Logger LOG = LoggerFactory.getLogger(MissedReadmissionCheck.class);

    private final GroupContext group;
    private final PeerClients peers;
    private final Supplier<RaftView> views;

    MissedReadmissionCheck(GroupContext group, PeerClients peers, Supplier<RaftView> views) {
        this.group = group;
        this.peers = peers;
        this.views = views;
    }

    /**
     * Term and index of the last committed entry, then the membership as of that; nothing if a new member knows none
     * yet.
     */
    public static Bytes answer(RaftView view) {
        EntryId committed =
                view.log().idAt(Math.max(view.commitIndex(), view.log().base().index()));
        Membership membership = view.memberships().at(committed.index());
        if (membership.equals(Membership.NONE)) {
            return Bytes.empty();
        }
        Bytes members = MembershipCodec.encode(membership);
        return Bytes.of(ByteBuffer.allocate(2 * Long.BYTES + members.length())
                .putLong(committed.term())
                .putLong(committed.index())
                .put(members.buffer())
                .array());
    }

    /** Asks the other members once, unless this node recognises the sender. */
    Flux<Event> about(Sender sender) {
        return views.get().recognises(sender)
                ? Flux.empty()
                : Flux.fromIterable(peers.members())
                        .filter(peer -> !peer.id().equals(sender.node()))
                        .flatMap(
                                peer -> peer.ask(
                                        MessageType.COMMITTED_MEMBERS.message(),
                                        group.timing().electionTimeoutMax()),
                                Membership.MAX_MEMBERS)
                        .mapNotNull(this::told);
    }

    private @Nullable Event told(PeerReply reply) {
        if (!(reply.response() instanceof Forwarded answer) || answer.payload().length() == 0) {
            return null;
        }
        try {
            ByteBuffer in = answer.payload().buffer();
            return new Event.MembershipReported(
                    reply.from(), new EntryId(in.getLong(), in.getLong()), MembershipCodec.decode(in));
        } catch (IllegalArgumentException | BufferUnderflowException malformed) {
            LOG.warn(
                    "node={} cannot read the members that {} tells: {}",
                    group.self(),
                    reply.from().node(),
                    malformed.toString());
            return null;
        }
    }
}
