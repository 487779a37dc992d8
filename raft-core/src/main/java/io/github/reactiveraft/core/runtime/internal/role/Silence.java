package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StallDetector;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The time since a follower has last heard a leader, or has given a vote.
 *
 * <p>A contact only stores the time. A running delay compares it at its end, and waits for the rest: so a contact costs
 * one clock reading, not a cancelled and a new timer. If this node itself stalled ({@link StallDetector}), the silence
 * proves nothing and starts again, a few times. On the loop only.
 */
final class Silence {

    private final NodeTime time;
    private final StallDetector stalls;

    /** The beginning of the latest silence in which this node has refused a pre-vote. */
    private final Sinks.Many<Long> refusals = Sinks.many().replay().latest();

    private long since;
    private int stallCount;

    Silence(GroupContext group) {
        this.time = group.time();
        this.stalls = new StallDetector(group);
        this.since = time.nanos();
    }

    void restart() {
        since = time.nanos();
        stallCount = 0;
    }

    void onRefusedPreVote() {
        refusals.emitNext(since, Sinks.EmitFailureHandler.FAIL_FAST);
    }

    /** When the present silence began. */
    long since() {
        return since;
    }

    /** How long until the present silence has this length; zero if it has lasted that long. */
    Duration timeUntil(Duration length) {
        return Duration.ofNanos(Math.max(0, since + length.toNanos() - time.nanos()));
    }

    /** Completes when this silence or a later one has lasted so long. */
    Mono<Void> reaches(Duration length) {
        return waitFor(length).repeat(() -> !timeUntil(length).isZero()).then();
    }

    /** Ends this silence and emits, when it has lasted so long. Is empty if there was contact before that. */
    Mono<?> endsAfter(Duration length) {
        return endsWith(waitFor(length).map(waited -> timeUntil(length).isZero()));
    }

    /** Ends this silence and emits, after this delay from now. Is empty if there was contact before that. */
    Mono<?> endsIn(Mono<?> delay) {
        long begunAt = time.nanos();
        return endsWith(delay.map(waited -> since - begunAt <= 0));
    }

    /**
     * Ends this silence and emits if {@code hasLasted} emits true, or as soon as this node refuses a pre-vote. There is
     * no need to wait then: another member misses the leader too, and cannot win.
     */
    private Mono<?> endsWith(Mono<Boolean> hasLasted) {
        long present = since;
        Mono<Boolean> refusal = refusals.asFlux().any(refusedIn -> refusedIn == present && since == present);
        return hasLasted.or(refusal).filter(isOver -> isOver).doOnNext(over -> restart());
    }

    private Mono<Boolean> waitFor(Duration length) {
        return Mono.defer(() -> stalls.delay(timeUntil(length))).doOnNext(hasStalled -> {
            if (hasStalled && stallCount < StallDetector.MAX_STALL_EXTENSIONS) {
                stallCount++;
                since = time.nanos();
            }
        });
    }
}
