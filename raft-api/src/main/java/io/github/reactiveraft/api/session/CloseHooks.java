package io.github.reactiveraft.api.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** What a node or client has to do before it closes, such as the handovers of its workers. For any thread. */
public final class CloseHooks {

    /** The longest time by which they delay a close. */
    public static final Duration LIMIT = Duration.ofSeconds(8);

    private final Scheduler timers;
    private final List<Supplier<Mono<Void>>> hooks = new ArrayList<>();
    private volatile @Nullable CloseHooks parent;

    public CloseHooks(Scheduler timers) {
        this.timers = timers;
    }

    /** From now on, each hook also delays the close of the client that owns this one. */
    public void belongTo(CloseHooks owner) {
        parent = owner;
    }

    /** The result removes the hook. */
    public synchronized Disposable add(Supplier<Mono<Void>> hook) {
        hooks.add(hook);
        Disposable own = () -> remove(hook);
        CloseHooks owner = parent;
        return owner == null ? Disposables.composite(own) : Disposables.composite(own, owner.add(hook));
    }

    private synchronized void remove(Supplier<Mono<Void>> hook) {
        hooks.remove(hook);
    }

    /** Runs all hooks, and then the close. That goes on if the subscriber leaves meanwhile. */
    public Mono<Void> before(Mono<Void> close) {
        return Mono.defer(() -> {
            List<Mono<Void>> steps = steps();
            return steps.isEmpty()
                    ? close
                    : Mono.firstWithSignal(
                                    Mono.whenDelayError(steps),
                                    Mono.delay(LIMIT, timers).then())
                            .onErrorComplete()
                            .then(close)
                            .cache();
        });
    }

    private synchronized List<Mono<Void>> steps() {
        return hooks.stream().map(Mono::<Void>defer).toList();
    }
}
