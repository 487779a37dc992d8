package io.github.reactiveraft.api.session;

import java.time.Duration;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The time for which a subscriber has a thread of the library, while it handles one signal. With {@code retry()} or
 * {@code repeat()} on a call that is answered at once, that turn would never end, and the thread may be a node's loop.
 * So after a number of such calls, further ones begin a moment later, on another thread.
 *
 * <p>This is kept for each thread, because the calls need not go to the node whose signal began the turn.
 */
public final class SignalTurn {

    private static final int MOST_IMMEDIATE_CALLS = 64;
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** The thread is the application's own, which may use it as it likes. */
    private static final int NO_TURN = -1;

    private static final ThreadLocal<SignalTurn> OF_THREAD = ThreadLocal.withInitial(SignalTurn::new);

    private int immediateCallCount = NO_TURN;
    private Supplier<Scheduler> pauses = SharedSchedulers::retries;

    private SignalTurn() {}

    /**
     * For a simulation: lets this thread's subscribers pause on a scheduler in virtual time. Returns the one so far.
     */
    public static Supplier<Scheduler> pauseOn(Supplier<Scheduler> scheduler) {
        SignalTurn turn = current();
        Supplier<Scheduler> before = turn.pauses;
        turn.pauses = scheduler;
        return before;
    }

    static SignalTurn current() {
        return OF_THREAD.get();
    }

    /** Begins a turn, perhaps inside another one. The result is for {@link #end}. */
    int begin() {
        int outer = immediateCallCount;
        immediateCallCount = 0;
        return outer;
    }

    void end(int outer) {
        immediateCallCount = outer;
    }

    /** A call was answered while it was subscribed to. */
    void onImmediateAnswer() {
        if (immediateCallCount != NO_TURN) {
            immediateCallCount++;
        }
    }

    boolean isOver() {
        return immediateCallCount >= MOST_IMMEDIATE_CALLS;
    }

    Mono<Long> pause() {
        return Mono.delay(PAUSE, pauses.get());
    }
}
