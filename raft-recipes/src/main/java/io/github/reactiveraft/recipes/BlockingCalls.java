package io.github.reactiveraft.recipes;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Counts the calls of {@link Recipes#blocking} under one lease. A call is counted in only while the lease is held, and
 * a release ends the lease before it reads the count. So either the call does not start, or the release waits for it.
 * For any thread.
 */
final class BlockingCalls {

    private final Lease lease;
    private final RecipeClient client;
    private volatile List<BlockingCalls> around = List.of();
    private int count;

    /** Null unless somebody waits for the running calls. */
    private Sinks.@Nullable Empty<Void> returned;

    BlockingCalls(Lease lease, RecipeClient client) {
        this.lease = lease;
        this.client = client;
    }

    /** Adds this lease to those that enclose some work. */
    Context enclose(Context outer) {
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
    Context guard(Context outer) {
        around = enclosing(outer);
        return enclose(outer);
    }

    private static List<BlockingCalls> enclosing(ContextView context) {
        return context.<List<BlockingCalls>>getOrEmpty(BlockingCalls.class).orElse(List.of());
    }

    static <T> Mono<T> call(Callable<? extends @Nullable T> call) {
        return Mono.deferContextual(context -> {
            List<BlockingCalls> all = enclosing(context);
            return all.isEmpty()
                    ? Mono.error(
                            new IllegalStateException(
                                    "Recipes.blocking is not under a lease: return it as a part of the guarded work, or pass the lease to it"))
                    : Mono.defer(() -> BlockingCalls.<T>outcome(call, all))
                            .subscribeOn(all.get(0).client.blockingScheduler());
        });
    }

    private static <T> Mono<T> outcome(Callable<? extends @Nullable T> call, List<BlockingCalls> all) {
        int entered = 0;
        try {
            for (; entered < all.size(); entered++) {
                all.get(entered).enter();
            }
            return Mono.justOrEmpty(call.call());
        } catch (Throwable thrown) {
            return UserCodeBoundary.error(thrown);
        } finally {
            all.subList(0, entered).forEach(BlockingCalls::leave);
        }
    }

    private synchronized void enter() {
        lease.requireHeld();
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
    synchronized Optional<Mono<Void>> running() {
        if (count == 0) {
            return Optional.empty();
        }
        returned = returned == null ? Sinks.empty() : returned;
        // The thread of a cancelled call may be interrupted.
        return Optional.of(returned.asMono().publishOn(client.timers()));
    }

    /** Subscribes to a release when no call is running. A caller does not wait for a call that it has given up. */
    <T> Mono<T> thenRelease(Supplier<Mono<T>> release) {
        Optional<Mono<Void>> calls = running();
        calls.ifPresent(
                end -> lease.session().orByExpiry(end.then(Mono.defer(release))).subscribe());
        return calls.isPresent() ? Mono.empty() : release.get();
    }
}
