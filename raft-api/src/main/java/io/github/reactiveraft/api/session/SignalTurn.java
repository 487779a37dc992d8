package io.github.reactiveraft.api.session;

import java.time.Duration;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The time for which a subscriber has a thread of the library, while it handles one signal. With {@code retry()} or
 * {@code repeat()} on a call that is answered at once, the thread would never be free again, and it may be a node's
 * loop. So after a number of rounds, further calls begin a moment later, on another thread.
 *
 * <p>A round is a call that is answered within the turn in which it was made, or that fails: a closed node or client
 * fails its calls one after the other, without a break between their turns. This is kept for each thread, because the
 * calls need not go to the node whose signal began the turn.
 */
public final class SignalTurn {

    private static final int MOST_ROUNDS = 64;
    private static final Duration PAUSE = Duration.ofMillis(10);

    private static final ThreadLocal<SignalTurn> OF_THREAD =
            ThreadLocal.withInitial(() -> new SignalTurn(SharedSchedulers::retries));

    private final Supplier<Scheduler> pauses;

    /** Signals pass several guards. At depth 0, the thread is free, or is the application's own. */
    private int depth;

    private int number;
    private int roundCount;

    private SignalTurn(Supplier<Scheduler> pauses) {
        this.pauses = pauses;
    }

    /** For a simulation on this thread, whose subscribers must pause in virtual time. Run the result at its end. */
    public static Runnable simulate(Supplier<Scheduler> pauses) {
        SignalTurn before = current();
        OF_THREAD.set(new SignalTurn(pauses));
        return () -> OF_THREAD.set(before);
    }

    static SignalTurn current() {
        return OF_THREAD.get();
    }

    void begin() {
        depth++;
    }

    void end() {
        if (--depth == 0) {
            number++;
            roundCount = 0;
        }
    }

    boolean isRunning() {
        return depth > 0;
    }

    /** Tells this thread's turns apart. */
    int number() {
        return number;
    }

    int roundCount() {
        return roundCount;
    }

    /** A round has ended that began after so many others. */
    void onRound(int roundsBefore) {
        roundCount = Math.max(roundCount, roundsBefore + 1);
    }

    boolean isOver() {
        return roundCount >= MOST_ROUNDS;
    }

    Mono<Long> pause() {
        return Mono.delay(PAUSE, pauses.get());
    }
}
