package io.github.reactiveraft.core.runtime.peer;

import io.github.reactiveraft.core.runtime.NodeParts;
import java.time.Duration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Repeats questions that may be asked twice, because requests and answers get lost (§5.1, §5.5). */
public final class PeerRetry {

    private static final int QUESTIONS_IN_FLIGHT = 16;
    private static final int DOUBLINGS = 10;

    private PeerRetry() {}

    /** Asks, and again after each heartbeat interval without an answer. The first answer or failure counts. */
    public static <T> Mono<T> askAgain(NodeParts parts, Mono<T> question) {
        return Flux.interval(parts.timing().heartbeat(), parts.loop())
                .onBackpressureDrop()
                .startWith(0L)
                .flatMap(attempt -> question, QUESTIONS_IN_FLIGHT)
                .next();
    }

    /** Asks until there is an answer, with an election timeout between an attempt without one and the next. */
    public static <T> Mono<T> askUntilAnswered(NodeParts parts, Mono<T> question) {
        Duration pause = parts.timing().electionTimeoutMax();
        return question.repeatWhenEmpty(empties -> empties.delayElements(pause, parts.loop()));
    }

    /**
     * Asks, and again after an election timeout without an answer, then after twice as long, and so on, so that a slow
     * leader does not get even more to do. The first answer or failure counts.
     */
    public static <T> Mono<T> askWithBackoff(NodeParts parts, Mono<T> question) {
        Duration first = parts.timing().electionTimeoutMax();
        return Flux.range(0, DOUBLINGS)
                .concatMap(times -> Mono.delay(first.multipliedBy(1L << times), parts.loop()), 0)
                .startWith(0L)
                .flatMap(attempt -> question, DOUBLINGS + 1)
                .next();
    }
}
