package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** The thread of a host's own work, which is the loop of the catalog's group. On that loop only. */
final class HostLoop {
    private static final Logger LOG = LoggerFactory.getLogger(HostLoop.class);

    /** In election timeouts. */
    private static final int ATTEMPT_TIMEOUTS = 30;

    private final HostParts parts;
    private final Scheduler scheduler;

    /** Bounded: a few for each replica, and the heartbeats until their timeout. */
    private final Sinks.Many<Mono<?>> spawned = Sinks.many().unicast().onBackpressureBuffer();

    /** One for each replica. They are kept apart, because {@code flatMap} visits all its work whenever one ends. */
    private final Sinks.Many<Mono<?>> watches = Sinks.many().unicast().onBackpressureBuffer();

    private final SortedSet<String> attempts = new TreeSet<>();
    private long tick;

    HostLoop(HostParts parts, Scheduler scheduler) {
        this.parts = parts;
        this.scheduler = scheduler;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    /** The number of heartbeat intervals since the start. A pause of the process counts as one. */
    long tick() {
        return tick;
    }

    /** Runs the ticks and all other work, until it is cancelled. An error is a bug. */
    Mono<Void> run(Runnable onTick, Consumer<Throwable> onBug) {
        Mono<?> once = Mono.delay(parts.timing().heartbeat(), scheduler).doOnNext(waited -> {
            tick++;
            onTick.run();
        });
        return Mono.when(
                runAll(spawned, onBug),
                runAll(watches, onBug),
                once.doOnError(onBug).onErrorComplete().repeat());
    }

    private static Flux<?> runAll(Sinks.Many<Mono<?>> all, Consumer<Throwable> onBug) {
        return all.asFlux().flatMap(work -> work.doOnError(onBug).onErrorComplete(), Integer.MAX_VALUE);
    }

    /** For what may wait as long as the host runs. */
    void watch(Mono<?> event) {
        watches.emitNext(event, Sinks.EmitFailureHandler.FAIL_FAST);
    }

    void spawn(Mono<?> work) {
        spawned.emitNext(work, Sinks.EmitFailureHandler.FAIL_FAST);
    }

    /**
     * Starts work, unless work of that name is under way or has just failed. The caller asks again for as long as the
     * work is needed, so a failure costs time only.
     */
    void attempt(String name, Mono<?> work) {
        if (attempts.add(name)) {
            Duration timeout = parts.timing().electionTimeoutMax();
            spawn(work.take(timeout.multipliedBy(ATTEMPT_TIMEOUTS), scheduler)
                    .then()
                    .onErrorResume(RaftException.class, failure -> {
                        LOG.debug("node={} cannot {} now: {}", parts.self(), name, failure.getMessage());
                        return Mono.delay(timeout, scheduler).then();
                    })
                    .publishOn(scheduler)
                    .doOnTerminate(() -> attempts.remove(name)));
        }
    }
}
