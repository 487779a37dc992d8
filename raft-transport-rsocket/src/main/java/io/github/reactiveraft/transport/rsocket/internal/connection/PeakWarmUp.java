package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.api.model.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Sends a few padded requests that have no effect, once, when a connection has become busy (ADR 0036). They take the
 * paths for large, split and fragmented frames on both sides. Otherwise the JIT compiler would leave those paths out,
 * and discard its code at the first peak. For any thread.
 */
public final class PeakWarmUp {

    /** By then the JVM records which paths are taken, but has optimized little. */
    static final int REQUESTS_BEFORE = 500;

    private static final Logger LOG = LoggerFactory.getLogger(PeakWarmUp.class);

    private static final List<Integer> SIZES = List.of(2_000, 6_000, 18_000, 40_000, 70_000, 140_000, 280_000);

    /** After a slower answer, nothing larger is sent, so that a slow line stays free for real requests. */
    private static final Duration MAX_ANSWER_TIME = Duration.ofMillis(250);

    private final Scheduler timers;
    private final AtomicInteger requestsLeft;

    public PeakWarmUp(Scheduler timers, boolean isOn) {
        this.timers = timers;
        this.requestsLeft = new AtomicInteger(isOn ? REQUESTS_BEFORE : 0);
    }

    /**
     * Counts a request that carries commands.
     *
     * @param send makes a request whose padding the other side ignores
     * @return whether the warm-up has begun with this request
     */
    public boolean onRequest(Function<Bytes, Mono<?>> send) {
        boolean isDue = requestsLeft.get() > 0 && requestsLeft.decrementAndGet() == 0;
        if (isDue) {
            Flux.fromIterable(SIZES)
                    .map(size -> Bytes.of(new byte[size]))
                    .concatMap(
                            padding -> Mono.when(send.apply(padding), send.apply(padding), send.apply(padding))
                                    .timeout(MAX_ANSWER_TIME, timers),
                            0)
                    .subscribe(none -> {}, failure -> LOG.debug("The warm-up has ended early: {}", failure.toString()));
        }
        return isDue;
    }
}
