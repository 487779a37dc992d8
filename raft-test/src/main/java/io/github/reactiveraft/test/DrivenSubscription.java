package io.github.reactiveraft.test;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * One subscription that a {@link TimeDriver} moves time for: counts what was asked for and what arrived, and passes
 * everything on.
 */
final class DrivenSubscription<T> implements CoreSubscriber<T>, Subscription {
    private final TimeDriver driver;
    private final UndrivenTaskCounter undriven;
    private final CoreSubscriber<? super T> subscriber;
    private final boolean isSingle;
    private final boolean isEager;
    private final @Nullable Wait wait;
    private final UnaryOperator<Throwable> trueCauses;
    private Subscription upstream = Operators.emptySubscription();
    private long requestedCount;
    private long arrivedCount;
    private boolean isOver;

    DrivenSubscription(TimeDriver driver, Subscriber<? super T> subscriber, boolean isSingle, boolean isEager) {
        this.driver = driver;
        this.undriven = driver.undriven();
        this.wait = driver.currentWait();
        this.trueCauses = driver.run().trueCauses();
        this.subscriber = Operators.toCoreSubscriber(subscriber);
        this.isSingle = isSingle;
        this.isEager = isEager;
    }

    @Override
    public Context currentContext() {
        return subscriber.currentContext();
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        upstream = subscription;
        if (isSingle) {
            driver.run().callBegan(this);
        }
        subscriber.onSubscribe(this);
    }

    @Override
    public void request(long n) {
        driver.drive(() -> {
            requestedCount = Operators.addCap(requestedCount, Math.max(0, n));
            if (!isOver && arrivedCount < requestedCount) {
                driver.await(this);
            }
            upstream.request(n);
        });
    }

    @Override
    public void cancel() {
        driver.run().requireOwner();
        end();
        undriven.leaveOut(upstream::cancel);
    }

    @Override
    public void onNext(T value) {
        arrivedCount++;
        if (arrivedCount == requestedCount) {
            driver.stopWaiting(this);
        }
        signal(() -> subscriber.onNext(value));
    }

    @Override
    public void onError(Throwable error) {
        end();
        signal(() -> subscriber.onError(trueCauses.apply(error)));
    }

    @Override
    public void onComplete() {
        end();
        signal(subscriber::onComplete);
    }

    /** The wait that it belongs to, if any. */
    @Nullable
    Wait owner() {
        return wait;
    }

    /** Whether its demand makes the driver move time, which its wait may do instead. */
    boolean isDriving() {
        return isEager || wait == null || !wait.movesTimeItself();
    }

    /** Another one's end may have ended this one already. */
    void stop(AssertionError reason) {
        if (!isOver) {
            cancel();
            subscriber.onError(reason);
            if (!isSingle && wait == null) {
                driver.onStopped(reason, arrivedCount > 0);
            }
        }
    }

    String complaint() {
        String complaint = "still waiting after " + driver.limit() + " of virtual time, the limit, ";
        if (isSingle) {
            return complaint + "for a Mono to end";
        }
        return requestedCount == Long.MAX_VALUE
                ? complaint + "for a Flux to end: of an endless one take(n), or request what you expect"
                : complaint + "for " + (requestedCount - arrivedCount) + " of " + requestedCount + " elements";
    }

    private void signal(Runnable signal) {
        undriven.include(() -> driver.onBehalfOf(wait, signal));
    }

    private void end() {
        isOver = true;
        driver.run().callEnded(this);
        driver.stopWaiting(this);
    }
}
