package io.github.reactiveraft.core.runtime.internal.execution;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Runs the handlers of a batch on a thread that can be abandoned, while the loop watches their time. */
public final class WatchedRun {

    private static final Logger LOG = LoggerFactory.getLogger(WatchedRun.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private WatchedRun() {}

    /**
     * Signals on any thread, and closes the batch. It is empty if a handler was overdue, and fails if the work does.
     */
    public static <T> Mono<T> of(GroupContext group, LeaderExecution.Batch batch, Supplier<T> work) {
        return Mono.using(() -> batch, open -> keepingOpen(group, batch, work), LeaderExecution.Batch::close);
    }

    /** Runs the work on a handlers' thread like {@link #of}, but leaves it to the caller to close the batch. */
    static <T> Mono<T> keepingOpen(GroupContext group, LeaderExecution.Batch batch, Supplier<T> work) {
        AtomicBoolean isOver = new AtomicBoolean();
        Mono<T> done = Mono.create(sink -> sink.onCancel(group.handlers().schedule(() -> {
            try {
                sink.success(work.get());
            } catch (Throwable thrown) {
                if (isOver.get()) {
                    LOG.debug("node={} an abandoned handler has lost its state", group.logName(), thrown);
                } else {
                    sink.error(new IllegalStateException("The state machine threw: " + thrown, thrown));
                }
            }
        })));
        Mono<T> overdue = Mono.delay(CHECK_INTERVAL, group.loop())
                .filter(waited -> batch.isOverdueAfter(CHECK_INTERVAL))
                .repeatWhenEmpty(again -> again)
                .then(Mono.empty());
        return Mono.using(() -> isOver, flag -> Mono.firstWithSignal(overdue, done), flag -> flag.set(true));
    }
}
