package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Limits the ordinary requests of one {@link Recipes} that are under way; further ones wait here, in their order.
 * Renewals bypass this limit, so they neither queue behind the application's backlog nor find the client full. But a
 * renewal cannot pass requests that are already in a socket or a log. So while a session lives, the limit also shrinks
 * to the bytes that the cluster answers soon. For any thread.
 */
final class InFlightLimit {
    /** Well below what a client and a node let wait by default. */
    private static final int MOST_SENT = 1_024;

    private static final long MOST_SENT_BYTES = 8L << 20;

    private static final int MOST_WAITING = 65_536;
    private static final long MOST_WAITING_BYTES = 64L << 20;

    private final Sinks.Many<Boolean> probesDue = Sinks.many().multicast().directBestEffort();

    // All guarded by this.
    private final Set<Turn> waiting = new LinkedHashSet<>();
    private long waitingBytes;
    private int sentCount;
    private int sentReadCount;
    private long sentBytes;
    private long endedBytes;
    private @Nullable Pace pace;

    /** How the latest request fared that went out of turn. A new pace begins from there. */
    private Pace.Sample latestUrgent = new Pace.Sample(0, 0, 0, 0);

    private boolean isNarrow;
    private boolean isSending;

    private static final class Turn {
        private final int bytes;
        private final boolean isRead;
        private final Sinks.Empty<Void> start = Sinks.empty();
        private boolean isSent;

        Turn(int bytes, boolean isRead) {
            this.isRead = isRead;
            this.bytes = bytes;
        }
    }

    /** Until the result is disposed, the requests under way delay another one by about twice this time at most. */
    Disposable keepQueueWithin(Duration allowed, Scheduler clock) {
        Pace own;
        synchronized (this) {
            own = new Pace(allowed, clock, latestUrgent);
            pace = own;
        }
        return () -> {
            synchronized (this) {
                pace = pace == own ? null : pace;
            }
            sendWaiting();
        };
    }

    /**
     * Emits while requests wait behind abandoned commands, whose callers have given up. Those get no answer, so only a
     * request {@linkplain #outOfTurn out of turn} can tell that they have passed, and how long that took.
     */
    Flux<Boolean> probesDue() {
        return probesDue.asFlux();
    }

    /** Subscribes to a command when it is its turn. */
    <T> Mono<T> inTurn(int bytes, Mono<T> request) {
        return inTurn(bytes, false, Mono.defer(() -> timed(request, bytes)));
    }

    /** Subscribes at once to what keeps a session. */
    <T> Mono<T> outOfTurn(Mono<T> request, Scheduler clock) {
        return Mono.defer(() -> {
            Supplier<Pace.Sample> sample = beginSample(0, clock);
            return request.doOnNext(answer -> onUrgentAnswer(sample)).doOnError(failure -> onUrgentFailure(sample));
        });
    }

    private void onUrgentAnswer(Supplier<Pace.Sample> sample) {
        synchronized (this) {
            latestUrgent = sample.get();
            if (pace != null) {
                pace.onRenewal(latestUrgent);
            }
        }
        sendWaiting();
    }

    /** Requests wait no longer than this one for abandoned commands, so that they too notice an outage. */
    private void onUrgentFailure(Supplier<Pace.Sample> sample) {
        synchronized (this) {
            if (pace != null) {
                pace.forgetAbandonedBefore(sample.get());
            }
        }
        sendWaiting();
    }

    /** A read is not in the log, so it is not paced, and passes the commands that are. */
    <T> Mono<T> readInTurn(Mono<T> request) {
        return inTurn(0, true, request);
    }

    private <T> Mono<T> inTurn(int bytes, boolean isRead, Mono<T> request) {
        return Mono.defer(() -> {
            Turn turn = new Turn(bytes, isRead);
            Mono<T> sent = request.doOnError(RaftException.Unavailable.class, this::failWaiting);
            Mono<T> started = enter(turn)
                    ? sent
                    : turn.start.asMono().doFirst(this::askForProbe).then(sent);
            return started.doFinally(signal -> leave(turn));
        });
    }

    private synchronized <T> Mono<T> timed(Mono<T> request, int bytes) {
        Pace timing = pace;
        if (timing == null) {
            return request;
        }
        Supplier<Pace.Sample> sample = beginSample((long) bytes + Pace.REQUEST_BYTES, timing.clock);
        boolean isAlone = sentCount - sentReadCount == 1 && abandonedBytes() == 0;
        // A subscriber may also cancel after the answer, or twice.
        AtomicBoolean hasEnded = new AtomicBoolean();
        Consumer<Runnable> once = end -> {
            if (!hasEnded.getAndSet(true)) {
                locked(end);
            }
        };
        return request.doOnCancel(() -> once.accept(() -> timing.onCancel(sample.get())))
                .doOnNext(answer -> once.accept(() -> timing.onAnswer(sample.get(), isAlone)));
    }

    /** The result ends the sample. A request may overtake others, so only those count that have ended before it. */
    private synchronized Supplier<Pace.Sample> beginSample(long ownBytes, Scheduler clock) {
        long underWay = bytesUnderWay();
        long endedBefore = endedBytes - abandonedBytes();
        long sentAt = clock.now(TimeUnit.NANOSECONDS);
        return () -> new Pace.Sample(
                Math.min(underWay, endedBytes - endedBefore + ownBytes),
                ownBytes,
                sentAt,
                clock.now(TimeUnit.NANOSECONDS) - sentAt);
    }

    private synchronized void locked(Runnable change) {
        change.run();
    }

    private long bytesUnderWay() {
        return sentBytes + (long) (sentCount - sentReadCount) * Pace.REQUEST_BYTES + abandonedBytes();
    }

    private long abandonedBytes() {
        return pace == null ? 0 : pace.abandonedBytes();
    }

    /** While a renewal is late, only one request is under way: the cluster has enough to do. */
    void narrow(boolean isRenewalLate) {
        synchronized (this) {
            isNarrow = isRenewalLate;
        }
        sendWaiting();
    }

    /** Returns whether it may be sent at once. A lone request always may, even behind abandoned commands. */
    private synchronized boolean enter(Turn turn) {
        if ((turn.isRead || (waiting.isEmpty() && !isSending)) && (sentCount == 0 || fits(turn))) {
            markSent(turn);
            return true;
        }
        // What the pace holds back waits in place of being sent, and takes no room from the others.
        long unsentBytes = Math.max(0, MOST_SENT_BYTES - sentBytes);
        if (waiting.size() + sentCount >= MOST_WAITING + MOST_SENT
                || waitingBytes + turn.bytes > MOST_WAITING_BYTES + unsentBytes) {
            throw new RaftException.Overloaded(waiting.size() + " requests of " + waitingBytes
                    + " bytes are waiting in these recipes already: send less at a time");
        }
        waiting.add(turn);
        waitingBytes += turn.bytes;
        return false;
    }

    private boolean fits(Turn turn) {
        boolean isPaced = isNarrow || (!turn.isRead && pace != null && bytesUnderWay() > pace.bytes());
        boolean isFirst = sentCount == 0 && (turn.isRead || abandonedBytes() == 0);
        return isFirst || (!isPaced && sentCount < MOST_SENT && sentBytes + turn.bytes <= MOST_SENT_BYTES);
    }

    private void markSent(Turn turn) {
        turn.isSent = true;
        sentCount++;
        sentReadCount += turn.isRead ? 1 : 0;
        sentBytes += turn.bytes;
    }

    private void leave(Turn turn) {
        synchronized (this) {
            if (turn.isSent) {
                sentCount--;
                sentReadCount -= turn.isRead ? 1 : 0;
                sentBytes -= turn.bytes;
                endedBytes += turn.isRead ? 0 : turn.bytes + Pace.REQUEST_BYTES;
            } else if (waiting.remove(turn)) {
                waitingBytes -= turn.bytes;
            }
        }
        sendWaiting();
    }

    /** One thread at a time, which keeps the order, and the stack flat if requests end at once. */
    private void sendWaiting() {
        synchronized (this) {
            if (isSending || waiting.isEmpty()) {
                return;
            }
            isSending = true;
        }
        for (Turn next = takeNext(); next != null; next = takeNext()) {
            next.start.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        }
        askForProbe();
    }

    private void askForProbe() {
        synchronized (this) {
            if (waiting.isEmpty() || abandonedBytes() == 0) {
                return;
            }
        }
        // It fails if the session has ended, or if another thread is asking just now.
        Sinks.EmitResult unused = probesDue.tryEmitNext(true);
    }

    private synchronized @Nullable Turn takeNext() {
        Turn next = waiting.isEmpty() ? null : waiting.iterator().next();
        if (next == null || !fits(next)) {
            isSending = false;
            return null;
        }
        waiting.remove(next);
        waitingBytes -= next.bytes;
        markSent(next);
        return next;
    }

    /** Otherwise each portion would wait for the whole timeout of the client, one after the other. */
    private void failWaiting(RaftException cause) {
        List<Turn> failed;
        synchronized (this) {
            failed = List.copyOf(waiting);
            waiting.clear();
            waitingBytes = 0;
        }
        String message = String.valueOf(cause.getMessage());
        failed.forEach(turn ->
                turn.start.emitError(new RaftException.Unavailable(message), Sinks.EmitFailureHandler.FAIL_FAST));
    }
}
