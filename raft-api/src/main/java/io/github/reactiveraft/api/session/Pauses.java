package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.LeaderChange;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The pauses between attempts: each is twice as long as the one before. News of a leader ends a pause early, and the
 * next one is short again. Used by one thread at a time.
 */
public final class Pauses {

    private final Duration first;
    private final Duration longest;
    private final Flux<LeaderChange> leaders;
    private final boolean isKnownLeaderNew;
    private final Scheduler timers;
    private Duration length;
    private @Nullable LeaderChange latest;
    private boolean isNewLeader;

    /**
     * @param leaders the leader, now, at every change, and again when the same one can be reached again; may complete
     *     or fail
     * @param isKnownLeaderNew whether the leader that is known when the first pause begins was not asked yet, and so
     *     ends that pause at once
     */
    public Pauses(
            Duration first, Duration longest, Flux<LeaderChange> leaders, boolean isKnownLeaderNew, Scheduler timers) {
        this.first = first;
        this.longest = longest;
        this.leaders = leaders.onErrorComplete().concatWith(Flux.never());
        this.isKnownLeaderNew = isKnownLeaderNew;
        this.timers = timers;
        this.length = first;
    }

    /** Whether the next pause may exceed the time left. */
    boolean isLongerThan(Duration left) {
        return length.compareTo(left) > 0;
    }

    /** Starts again with the first length. */
    void restart() {
        length = first;
    }

    Scheduler timers() {
        return timers;
    }

    /** The next pause. Emits whether news of a leader has ended it. */
    Mono<Boolean> next() {
        return Mono.firstWithSignal(newLeader().thenReturn(true), nextFull().thenReturn(false));
    }

    /** The next pause in full length, even if a leader is known. */
    Mono<Void> nextFull() {
        return Mono.defer(() -> {
            Duration pause = length;
            return Mono.delay(pause, timers)
                    .doOnNext(over -> {
                        Duration twice = pause.multipliedBy(2);
                        length = twice.compareTo(longest) < 0 ? twice : longest;
                    })
                    .then();
        });
    }

    private Mono<Void> newLeader() {
        return leaders.index()
                .doOnNext(told -> heard(told.getT2(), told.getT1() > 0))
                .filter(told -> isNewLeader)
                .next()
                .doOnNext(told -> length = first)
                .then();
    }

    /** @param isNews whether it came during this pause: then even the same leader can be reached again */
    private void heard(LeaderChange change, boolean isNews) {
        isNewLeader = (latest != null || isKnownLeaderNew)
                && change.leader().isPresent()
                && (isNews || !change.equals(latest));
        latest = change;
    }
}
