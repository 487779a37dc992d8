package io.github.reactiveraft.test;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Operators;

/**
 * Moves time for code that blocks the test's thread. Only the last subscriber of a chain tells whether its caller will
 * block, and only Reactor's hook for the last operator sees that subscriber.
 */
final class BlockingCalls {

    /** The adapters of the recipes wait for a future. Other futures may be looked at later, so they move no time. */
    private static final String ADAPTERS = "io.github.reactiveraft.recipes.internal.BlockingWait";

    private final ClusterRun run;
    private final UndrivenTaskCounter undriven;
    private final Consumer<BooleanSupplier> runUntil;

    BlockingCalls(ClusterRun run, UndrivenTaskCounter undriven, Consumer<BooleanSupplier> runUntil) {
        this.run = run;
        this.undriven = undriven;
        this.runUntil = runUntil;
    }

    Disposable install() {
        run.requireOwner();
        String key =
                BlockingCalls.class.getName() + '#' + Thread.currentThread().getName() + '#' + hashCode();
        Hooks.onLastOperator(key, chain -> run.isOwner() ? new Observed(chain) : chain);
        return () -> Hooks.resetOnLastOperator(key);
    }

    /** Tells when the caller can go on; null if it does not block. */
    private static @Nullable BooleanSupplier wakeUpOf(Subscriber<?> last) {
        // That is the subscriber of block(), blockOptional(), blockFirst() and blockLast().
        if (last instanceof CountDownLatch latch) {
            return () -> latch.getCount() == 0;
        }
        return last instanceof Future<?> future && isCalledByAdapter() ? future::isDone : null;
    }

    private static boolean isCalledByAdapter() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .dropWhile(
                                name -> name.startsWith(BlockingCalls.class.getName()) || name.startsWith("reactor."))
                        .limit(1)
                        .anyMatch(ADAPTERS::equals));
    }

    private final class Observed implements CorePublisher<Object> {

        private final Publisher<Object> chain;

        Observed(Publisher<Object> chain) {
            this.chain = chain;
        }

        @Override
        public void subscribe(Subscriber<? super Object> last) {
            subscribe(Operators.toCoreSubscriber(last));
        }

        @Override
        public void subscribe(CoreSubscriber<? super Object> last) {
            BooleanSupplier isDone = wakeUpOf(last);
            if (isDone != null) {
                subscribeAndAwait(last, isDone);
            } else if (chain instanceof CorePublisher<Object> core) {
                // The other overload would call the hook again.
                core.subscribe(last);
            } else {
                chain.subscribe(last);
            }
        }

        private void subscribeAndAwait(CoreSubscriber<? super Object> last, BooleanSupplier isDone) {
            long countBefore = undriven.count();
            undriven.include(() -> Flux.from(chain).onErrorMap(run.trueCauses()).subscribe(last));
            // A chain that has left the simulation nothing to do waits for something real.
            if (undriven.count() != countBefore && !isDone.getAsBoolean()) {
                await(isDone, last);
            }
        }

        private void await(BooleanSupplier isDone, CoreSubscriber<?> last) {
            if (run.simulation().isRunning()) {
                last.onError(new IllegalStateException("This call blocks inside a callback of the cluster, where it"
                        + " would block a node's thread in production: compose it with flatMap instead"));
                return;
            }
            try {
                runUntil.accept(isDone);
            } catch (AssertionError failure) {
                last.onError(failure);
            }
        }
    }
}
