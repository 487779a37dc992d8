package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/**
 * Marks the failure of a call whose change may be in the log already, as a whole or in part, so that it does not claim
 * to be {@link RaftException#isDefinitelyNotDone definitely not done}. It keeps its type and its reason, by which
 * callers repeat the call.
 */
public final class UnfinishedChange {

    private static final String MAY_GO_ON = "The change may still take effect, or may have done so";

    private UnfinishedChange() {}

    /** Returns a copy, because several callers may share a failure. A refusal stays as it is. */
    public static Throwable mark(Throwable failure) {
        if (failure instanceof RaftException known && !known.isDefinitelyNotDone()) {
            return failure;
        } else if (failure instanceof RaftException.Unavailable || failure instanceof RaftException.NotLeader) {
            return marked(new RaftException.Unavailable(message(failure)), failure);
        } else if (failure instanceof RaftException.Overloaded) {
            return marked(new RaftException.Overloaded(message(failure)), failure);
        } else if (failure instanceof RaftException.SessionExpired) {
            return marked(new RaftException.SessionExpired(message(failure)), failure);
        } else if (failure instanceof RaftException.Closed) {
            return marked(new RaftException.Closed(message(failure)), failure);
        } else if (failure instanceof RaftException.Fatal) {
            return marked(new RaftException.Fatal(message(failure), failure.getCause()), failure);
        }
        return failure;
    }

    /** Also marks a refusal, which says nothing of what an earlier request of the same call has done. */
    public static Throwable markEvenRefusal(Throwable failure) {
        if (!(failure instanceof RaftException.Rejected refusal) || !refusal.isDefinitelyNotDone()) {
            return mark(failure);
        }
        if (refusal instanceof RaftException.Denied denied) {
            return marked(new RaftException.Denied(denied.reason(), message(denied)), denied);
        } else if (refusal instanceof RaftException.NewerVersion) {
            return marked(new RaftException.NewerVersion(message(refusal)), refusal);
        }
        return marked(new RaftException.Rejected(message(refusal), refusal.getCause()), refusal);
    }

    /**
     * For a call that each subscription sends anew. Marks its refusals once an earlier subscription may have run it.
     */
    public static <T> Mono<T> markAfterEarlierAttempts(Mono<T> call) {
        AtomicBoolean mayHaveRun = new AtomicBoolean();
        return call.doOnCancel(() -> mayHaveRun.set(true))
                .doOnSuccess(result -> mayHaveRun.set(true))
                .doOnError(
                        RaftException.class, failure -> mayHaveRun.compareAndSet(false, !failure.isDefinitelyNotDone()))
                .onErrorMap(failure -> mayHaveRun.get(), UnfinishedChange::markEvenRefusal);
    }

    /** Adds to the message that the change may go on, unless another change has replaced it. */
    private static String message(Throwable failure) {
        return failure.getMessage() + (FailureReason.CONCURRENT_CHANGE.isReasonOf(failure) ? "" : ". " + MAY_GO_ON);
    }

    private static RaftException marked(RaftException copy, Throwable failure) {
        Stream.of(failure.getSuppressed()).forEach(copy::addSuppressed);
        copy.addSuppressed(new RaftException.OutcomeUnknown(MAY_GO_ON, null));
        return copy;
    }
}
