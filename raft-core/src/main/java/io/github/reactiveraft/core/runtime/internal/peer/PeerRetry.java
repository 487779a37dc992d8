package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Repeats questions that may be asked twice, because requests and answers get lost (§5.1, §5.5). Over a
 * {@link RaftPeer#isReliable reliable} transport, a question is never repeated while it is under way.
 */
public final class PeerRetry {

    private static final int QUESTIONS_IN_FLIGHT = 16;

    /** In election timeouts. */
    private static final int QUESTION_TIMEOUTS = 4;

    private static final int DOUBLINGS = 10;

    private PeerRetry() {}

    /** Whether every call to a node ends with an answer or a failure. */
    public static boolean isReliable(RaftTransport transport, NodeId node) {
        try {
            return transport.peer(node).isReliable();
        } catch (IllegalArgumentException noAddress) {
            // Without an address, each call fails at once, so none stays unanswered.
            return true;
        }
    }

    /**
     * Asks, and again after each heartbeat interval without an answer. The first answer or failure counts. A repeated
     * question is given up after a while, because lost ones would otherwise take the room of all later ones.
     */
    public static <T> Mono<T> askAgain(GroupContext group, boolean isReliable, Mono<T> question) {
        if (isReliable) {
            return question.repeatWhenEmpty(
                    empties -> empties.delayElements(group.timing().heartbeat(), group.loop()));
        }
        Duration lifetime = group.timing().electionTimeoutMax().multipliedBy(QUESTION_TIMEOUTS);
        return Flux.interval(group.timing().heartbeat(), group.loop())
                .onBackpressureDrop()
                .map(tick -> question.take(lifetime, group.loop()))
                .startWith(question)
                .flatMap(asked -> asked, QUESTIONS_IN_FLIGHT)
                .next();
    }

    /** Asks until there is an answer, with an election timeout between an attempt without one and the next. */
    public static <T> Mono<T> askUntilAnswered(GroupContext group, Mono<T> question) {
        Duration pause = group.timing().electionTimeoutMax();
        return question.repeatWhenEmpty(empties -> empties.delayElements(pause, group.loop()));
    }

    /**
     * Asks, and again if the question may be lost. That is checked after an election timeout without an answer, then
     * after twice as long, and so on. The first answer or failure counts.
     *
     * @param mayBeLost subscribed to for each check
     */
    public static <T> Mono<T> askAgainIfLost(GroupContext group, Mono<T> question, Mono<Boolean> mayBeLost) {
        Duration first = group.timing().electionTimeoutMax();
        return Flux.range(0, DOUBLINGS)
                .concatMap(times -> Mono.delay(first.multipliedBy(1L << times), group.loop()), 0)
                .switchMap(due -> mayBeLost.filter(isLost -> isLost))
                .startWith(true)
                .flatMap(attempt -> question, DOUBLINGS + 1)
                .next();
    }
}
