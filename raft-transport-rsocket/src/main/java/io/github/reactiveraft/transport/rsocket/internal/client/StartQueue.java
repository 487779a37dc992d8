package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Lets the clients of a process connect to a cluster for the first time only as fast as it answers them. If hundreds
 * did so at once, all attempts would time out and be repeated, and those that are connected could not renew their
 * sessions. Up to {@link #MAX_TURNS} clients never wait. For any thread.
 */
final class StartQueue {

    static final StartQueue SHARED = new StartQueue();

    static final int MAX_TURNS = 8;
    static final Duration LONGEST_TURN = Duration.ofSeconds(2);

    /** A turn that takes so much longer than the fastest before it shows that the cluster or process is overloaded. */
    static final Duration TOLERATED_DELAY = Duration.ofMillis(300);

    /** After such a turn, the next client waits so many times its delay. */
    static final int PAUSE_FACTOR = 4;

    /** Those that fail try again. If hundreds did so after each turn, that alone would keep the process overloaded. */
    private static final int MAX_FAILURES_PER_TURN = 16;

    /** By seeds; only those with a turn under way. */
    private final Map<List<Endpoint>, Line> lines = new HashMap<>();

    /** Why a turn ends although its client has not started. That client needs another turn to try again. */
    enum EarlyEnd {
        /** The nodes are down, or do not accept this client. How long that took says nothing about their load. */
        REFUSED,

        /** Some nodes have answered, and the client only waits for others, which may never do so. */
        PARTLY_ANSWERED
    }

    private static final class Line {
        private final Set<Turn> running = new HashSet<>();
        private final Set<Turn> waiting = new LinkedHashSet<>();
        private int limit = MAX_TURNS;
        private long fastestNanos = Long.MAX_VALUE;

        private boolean isCrowded() {
            return running.size() + waiting.size() > MAX_TURNS;
        }

        private List<Turn> takeWaiting(int count) {
            List<Turn> taken = waiting.stream().limit(Math.max(0, count)).toList();
            taken.forEach(waiting::remove);
            return taken;
        }
    }

    private record Turn(List<Endpoint> seeds, Line line, Scheduler timers, Sinks.Empty<Void> start) {}

    /**
     * Returns what a client subscribes to before each attempt to connect. It completes during a turn of that client,
     * and at once after its first answer. If even a single client gets no answer in its turn, it fails for those that
     * have waited longest, so that they learn that the cluster is down.
     *
     * @param answered emits when the cluster has answered the client; empty if the client is closed first
     * @param earlyEnds ends the client's turn, if it has one at that moment
     * @param timers the client's thread
     */
    Mono<Void> admission(List<Endpoint> seeds, Mono<?> answered, Flux<EarlyEnd> earlyEnds, Scheduler timers) {
        Mono<CompletableFuture<Void>> endOfTurn = Mono.defer(() -> {
            Turn turn = enter(seeds, timers);
            Mono<Void> start =
                    isRunning(turn) ? Mono.empty() : turn.start().asMono().publishOn(timers);
            return start.doOnCancel(() -> leave(turn)).then(Mono.fromSupplier(() -> run(turn, answered, earlyEnds)));
        });
        // Not cacheInvalidateWhen, which throws if it is cancelled while it subscribes to its source.
        return answered.then()
                .or(endOfTurn.cacheInvalidateIf(CompletableFuture::isDone).then());
    }

    /** Returns the end of the turn. */
    private CompletableFuture<Void> run(Turn turn, Mono<?> answered, Flux<EarlyEnd> earlyEnds) {
        Scheduler timers = turn.timers();
        long startedAt = timers.now(TimeUnit.NANOSECONDS);
        boolean isSingle = isSingle(turn.line());
        // Not a later one: the first turns of a process are slow because they load the classes.
        long fastestBefore = fastestNanos(turn.line());
        return Mono.<Object>firstWithSignal(answered, earlyEnds.next())
                .map(how -> how == EarlyEnd.REFUSED
                        ? onRefusal(turn.line())
                        : onAnswer(turn.line(), timers.now(TimeUnit.NANOSECONDS) - startedAt, fastestBefore))
                .timeout(
                        LONGEST_TURN,
                        Mono.fromRunnable(() -> onTimeout(turn.line(), isSingle).forEach(StartQueue::fail)),
                        timers)
                .filter(pause -> !pause.isZero())
                .flatMap(pause -> Mono.delay(pause, timers))
                .doOnTerminate(() -> leave(turn))
                .then()
                .toFuture();
    }

    private static void fail(Turn waiting) {
        waiting.start()
                .tryEmitError(new TimeoutException("the cluster has not answered another client of this process within "
                        + LONGEST_TURN.toSeconds() + " s"));
    }

    private synchronized Turn enter(List<Endpoint> seeds, Scheduler timers) {
        Line line = lines.get(seeds);
        // All clients share their threads. If the application has ended those, no turn of that line ends any more.
        if (line == null || line.running.stream().allMatch(one -> one.timers().isDisposed())) {
            line = new Line();
            lines.put(seeds, line);
        }
        Turn turn = new Turn(seeds, line, timers, Sinks.empty());
        (line.running.size() + line.waiting.size() < MAX_TURNS ? line.running : line.waiting).add(turn);
        return turn;
    }

    private synchronized boolean isRunning(Turn turn) {
        return turn.line().running.contains(turn);
    }

    private synchronized boolean isSingle(Line line) {
        return line.limit == 1;
    }

    private synchronized long fastestNanos(Line line) {
        return line.fastestNanos;
    }

    /** Returns how long the turn stays taken. */
    private synchronized Duration onAnswer(Line line, long nanos, long fastestBefore) {
        line.fastestNanos = Math.min(line.fastestNanos, nanos);
        Duration delay = Duration.ofNanos(nanos - fastestBefore);
        boolean isSlow = delay.compareTo(TOLERATED_DELAY) > 0;
        line.limit = isSlow ? 1 : Math.min(MAX_TURNS, line.limit + 1);
        return isSlow && line.isCrowded() ? delay.multipliedBy(PAUSE_FACTOR) : Duration.ZERO;
    }

    /** Likewise. */
    private synchronized Duration onRefusal(Line line) {
        line.limit = Math.min(MAX_TURNS, line.limit + 1);
        return Duration.ZERO;
    }

    /** Returns those that must fail. */
    private synchronized List<Turn> onTimeout(Line line, boolean wasSingle) {
        line.limit = 1;
        return line.takeWaiting(wasSingle ? MAX_FAILURES_PER_TURN : 0);
    }

    private void leave(Turn turn) {
        successorsOf(turn).forEach(next -> next.start().tryEmitEmpty());
    }

    private synchronized List<Turn> successorsOf(Turn ended) {
        Line line = ended.line();
        line.running.remove(ended);
        line.waiting.remove(ended);
        List<Turn> next = line.takeWaiting((line.isCrowded() ? line.limit : MAX_TURNS) - line.running.size());
        line.running.addAll(next);
        if (line.running.isEmpty()) {
            lines.remove(ended.seeds(), line);
        }
        return next;
    }
}
