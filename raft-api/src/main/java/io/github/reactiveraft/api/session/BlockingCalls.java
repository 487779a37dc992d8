package io.github.reactiveraft.api.session;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Counts the blocking calls under one lease of a recipe, or in one effect of a durable consumer. A call is counted in
 * only while the lease is held, and a release ends the lease before it reads the count. So either the call does not
 * start, or the release waits for it. For any thread.
 */
public final class BlockingCalls {

    private final Runnable requireHeld;
    private final Supplier<Scheduler> threads;
    private final Scheduler signals;
    private volatile List<BlockingCalls> around = List.of();
    private int count;

    /** Null unless somebody waits for the running calls. */
    private Sinks.@Nullable Empty<Void> returned;

    /**
     * Begins without a call.
     *
     * @param requireHeld throws once the lease has ended
     * @param threads gives the scheduler for the calls
     * @param signals tells that the calls have returned
     */
    public BlockingCalls(Runnable requireHeld, Supplier<Scheduler> threads, Scheduler signals) {
        this.requireHeld = requireHeld;
        this.threads = threads;
        this.signals = signals;
    }

    /** Adds this lease to those that enclose some work. */
    public Context enclose(Context outer) {
        return outer.put(
                BlockingCalls.class,
                Stream.of(List.of(this), around, enclosing(outer))
                        .flatMap(List::stream)
                        .distinct()
                        .toList());
    }

    /**
     * Likewise for the guard itself. A call that names this lease outside of its chain still counts for the outer ones.
     */
    public Context guard(Context outer) {
        around = enclosing(outer);
        return enclose(outer);
    }

    private static List<BlockingCalls> enclosing(ContextView context) {
        return context.<List<BlockingCalls>>getOrEmpty(BlockingCalls.class).orElse(List.of());
    }

    /**
     * Runs a call under all leases in its subscriber's context.
     *
     * @param withoutLease the message of the error if there is none
     */
    public static <T> Mono<T> call(Callable<? extends @Nullable T> call, String withoutLease) {
        return Mono.deferContextual(context -> {
            List<BlockingCalls> all = enclosing(context);
            return all.isEmpty()
                    ? Mono.error(new IllegalStateException(withoutLease))
                    : BlockingCalls.<T>on(all.get(0).threads.get(), () -> outcome(call, all));
        });
    }

    /**
     * Unlike {@code subscribeOn}, this keeps the worker until a cancelled call has returned. Otherwise a pool would
     * take its thread for an idle one, and other calls would wait behind it.
     */
    private static <T> Mono<T> on(Scheduler threads, Supplier<Mono<T>> call) {
        return Mono.<Mono<T>>create(sink -> {
                    Scheduler.Worker worker = threads.createWorker();
                    AtomicBoolean isTaken = new AtomicBoolean();
                    Disposable.Swap task = Disposables.swap();
                    sink.onCancel(task).onDispose(() -> {
                        if (isTaken.compareAndSet(false, true)) {
                            worker.dispose();
                        }
                    });
                    task.replace(worker.schedule(() -> {
                        if (isTaken.compareAndSet(false, true)) {
                            try {
                                sink.success(call.get());
                            } finally {
                                worker.dispose();
                            }
                        }
                    }));
                })
                .flatMap(outcome -> outcome);
    }

    private static <T> Mono<T> outcome(Callable<? extends @Nullable T> call, List<BlockingCalls> all) {
        int entered = 0;
        try {
            for (; entered < all.size(); entered++) {
                all.get(entered).enter();
            }
            return Mono.justOrEmpty(call.call());
        } catch (Throwable thrown) {
            // Without hide(), Reactor would throw an error that it considers fatal, instead of signalling it.
            return Mono.<T>error(thrown).hide();
        } finally {
            all.subList(0, entered).forEach(BlockingCalls::leave);
        }
    }

    private synchronized void enter() {
        requireHeld.run();
        count++;
    }

    private void leave() {
        Sinks.Empty<Void> awaited;
        synchronized (this) {
            awaited = --count == 0 ? returned : null;
        }
        if (awaited != null) {
            awaited.emitEmpty(FAIL_FAST);
        }
    }

    /** For a lease that has ended: completes when its calls have returned. Empty if none is running. */
    public synchronized Optional<Mono<Void>> running() {
        if (count == 0) {
            return Optional.empty();
        }
        returned = returned == null ? Sinks.empty() : returned;
        // The thread of a cancelled call may be interrupted.
        return Optional.of(returned.asMono().publishOn(signals));
    }
}
