package io.github.reactiveraft.core.runtime.internal.peer.compat;

import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Handshake;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Sends messages to peers that may run release 0.1 or 0.2. Those know a message only within a request, if at all. */
public final class OlderPeers {

    private OlderPeers() {}

    /** Whether an answer says that the peer's release does not know a message. */
    public static boolean isUnknown(RaftResponse response) {
        return (response instanceof Refused refused && refused.reason() == Refused.Reason.MALFORMED)
                || (response instanceof Forwarded answer
                        && answer.outcome() == Forwarded.Outcome.REJECTED
                        && reasonOf(answer) == FailureReason.UNKNOWN_QUESTION);
    }

    /** Why a request was rejected. Members up to release 0.5 leave the payload empty, and say it only in words. */
    public static FailureReason reasonOf(Forwarded rejected) {
        return ReleasedTexts.reasonOf(
                StandardCharsets.UTF_8.decode(rejected.payload().buffer()).toString(), rejected.message());
    }

    /**
     * Sends a message in the form that the peer knows.
     *
     * @param handshake the peer's latest one; null if there is none
     */
    public static Mono<PeerReply> send(
            @Nullable Handshake handshake, Mono<PeerReply> asMessage, Mono<PeerReply> asRequest) {
        return Handshake.UNSUPPORTED.equals(handshake)
                ? asRequest
                : asMessage.flatMap(reply -> reply.response() instanceof Refused && isUnknown(reply.response())
                        ? asRequest
                        : Mono.just(reply));
    }

    /** A member of release 0.1 refuses a request beyond its own limits as malformed, and cannot be asked for them. */
    public static boolean mayBeTooLarge(RaftResponse response) {
        return response instanceof Refused refused && refused.reason() == Refused.Reason.MALFORMED;
    }

    /** Whether a refusal may only mean that the peer runs release 0.1, which takes all votes and heartbeats. */
    public static boolean isHarmless(RaftRequest request, Refused refused) {
        boolean isAlwaysTaken = request instanceof RaftRequest.PreVote
                || request instanceof RaftRequest.RequestVote
                || (request instanceof RaftRequest.AppendEntries append
                        && append.entries().isEmpty());
        return refused.reason() == Refused.Reason.MALFORMED && !isAlwaysTaken;
    }
}
