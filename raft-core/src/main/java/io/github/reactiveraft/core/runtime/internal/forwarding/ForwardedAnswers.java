package io.github.reactiveraft.core.runtime.internal.forwarding;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded.Outcome;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Turns results and errors into the answers to forwarded requests, and back. */
public final class ForwardedAnswers {

    private ForwardedAnswers() {}

    /** The payload of an answer, or its error as an exception. */
    public static Bytes result(NodeId leader, RaftResponse response) {
        if (!(response instanceof Forwarded answer)) {
            throw new RaftException.Unavailable(leader + " does not serve: " + response);
        }
        if (answer.outcome() != Outcome.DONE) {
            throw failure(leader, answer);
        }
        return answer.payload();
    }

    static RaftException failure(NodeId leader, Forwarded answer) {
        String message = leader + ": " + answer.message();
        return switch (answer.outcome()) {
            case NOT_LEADER -> new RaftException.NotLeader(leader, answer.leader());
            case UNAVAILABLE, CLOSED -> new RaftException.Unavailable(message);
            case OVERLOADED ->
                FailureReason.named(StandardCharsets.UTF_8
                                .decode(answer.payload().buffer())
                                .toString())
                        .attachTo(new RaftException.Overloaded(message));
            // The message is about the request, and applications show it to their users, so it names no member.
            case REJECTED -> OlderPeers.reasonOf(answer).attachTo(new RaftException.Rejected(answer.message(), null));
            case UNKNOWN, DONE -> new RaftException.OutcomeUnknown(message, null);
            case SESSION_EXPIRED -> new RaftException.SessionExpired(message);
            case RESULT_LOST -> new RaftException.ResultLost(message, null);
        };
    }

    /** The answer to a request of another member, whether the work succeeds or is refused. */
    public static Mono<RaftResponse> answer(Mono<Bytes> work) {
        return work.<RaftResponse>map(ForwardedAnswers::done)
                .onErrorResume(RaftException.class, refused -> Mono.just(failed(refused)));
    }

    /** The answer to a forwarded request that succeeded. */
    public static Forwarded done(Bytes result) {
        return new Forwarded(Outcome.DONE, result, "", null);
    }

    /** The answer to a forwarded command, which is in the log up to this committed index. */
    public static Forwarded done(Bytes result, long acknowledgedIndex) {
        return new Forwarded(Outcome.DONE, result, Long.toString(acknowledgedIndex), null);
    }

    /** The answer to a forwarded request for an index or for a session. */
    public static Forwarded done(long number) {
        return done(Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array()));
    }

    /** The answer to a forwarded request that failed. */
    public static Forwarded failed(RaftException cause) {
        @Nullable
        NodeId leader =
                cause instanceof RaftException.NotLeader hint ? hint.leader().orElse(null) : null;
        String reason = cause instanceof RaftException.Rejected || FailureReason.LONG_WAIT.isReasonOf(cause)
                ? ReleasedTexts.nameToSend(cause)
                : "";
        return new Forwarded(
                outcome(cause),
                Bytes.of(reason.getBytes(StandardCharsets.UTF_8)),
                String.valueOf(cause.getMessage()),
                leader);
    }

    private static Outcome outcome(RaftException cause) {
        if (cause instanceof RaftException.NotLeader) {
            return Outcome.NOT_LEADER;
        }
        if (cause instanceof RaftException.Unavailable) {
            return Outcome.UNAVAILABLE;
        }
        if (cause instanceof RaftException.Overloaded) {
            return Outcome.OVERLOADED;
        }
        if (cause instanceof RaftException.Rejected) {
            return Outcome.REJECTED;
        }
        if (cause instanceof RaftException.SessionExpired) {
            return Outcome.SESSION_EXPIRED;
        }
        if (cause instanceof RaftException.ResultLost) {
            return Outcome.RESULT_LOST;
        }
        return cause.isDefinitelyNotDone() ? Outcome.CLOSED : Outcome.UNKNOWN;
    }
}
