package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A regular task on the loop, whose delay shows that the loop or the whole process is paused. */
final class LoopDelayMonitor {

    /** For so many of the longest election timeouts, a stall that is over is still worth a word. */
    private static final int MENTIONED = 10;

    private final GroupContext group;
    private final NodeTime realTime;
    private final Duration interval;
    private volatile long beatAt;
    private volatile long stalledAt;
    private volatile @Nullable Duration stall;

    LoopDelayMonitor(GroupContext group) {
        this.group = group.pausable();
        this.realTime = group.time();
        this.interval = group.timing().electionTimeoutMin().dividedBy(2);
        this.beatAt = this.group.time().nanos();
    }

    /** Beats twice in the shortest election timeout. */
    Flux<Long> beats() {
        return Mono.defer(() -> {
                    beatAt = group.time().nanos();
                    return Mono.delay(interval, group.loop());
                })
                .doOnNext(waited -> {
                    Duration late = blocked();
                    if (late != null) {
                        stall = late;
                        stalledAt = realTime.nanos();
                    }
                })
                .repeat();
    }

    /** How long the loop has done nothing, if others miss it by now; null if it works. From any thread. */
    @Nullable
    Duration blocked() {
        Duration passed = Duration.ofNanos(group.time().nanos() - beatAt);
        return passed.minus(interval).compareTo(group.timing().electionTimeoutMin()) >= 0 ? passed : null;
    }

    /** How long the loop had done nothing until a moment ago; null if it had not. From any thread. */
    @Nullable
    Duration recentStall() {
        long mentioned =
                group.timing().electionTimeoutMax().multipliedBy(MENTIONED).toNanos();
        return realTime.nanos() - stalledAt <= mentioned ? stall : null;
    }
}
