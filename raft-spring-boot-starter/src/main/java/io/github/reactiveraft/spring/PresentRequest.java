package io.github.reactiveraft.spring;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Finds the request of a call that was not told it. A chain that blocks or ends in a future has no Reactor context, so
 * this is also a subscriber that names the request on the thread while it signals.
 */
record PresentRequest<T>(KeyedRequest request, CoreSubscriber<? super T> actual) implements CoreSubscriber<T> {

    private static final ThreadLocal<@Nullable KeyedRequest> CARRIED = new ThreadLocal<>();

    /** @param ofCaller that of the thread on which the call was made */
    static @Nullable KeyedRequest find(ContextView context, @Nullable KeyedRequest ofCaller) {
        return context.getOrDefault(KeyedRequest.NAME, ofCaller == null ? ofThread() : ofCaller);
    }

    static @Nullable KeyedRequest ofThread() {
        KeyedRequest carried = CARRIED.get();
        if (carried != null) {
            return carried.hasEnded() ? null : carried;
        }
        RequestAttributes servlet = RequestContextHolder.getRequestAttributes();
        try {
            return servlet == null
                    ? null
                    : (KeyedRequest) servlet.getAttribute(KeyedRequest.NAME, RequestAttributes.SCOPE_REQUEST);
        } catch (IllegalStateException ended) {
            // The application has passed the attributes to a task that outlives the request.
            return null;
        }
    }

    static <T> Publisher<T> carry(KeyedRequest request, Publisher<T> source) {
        return subscriber -> {
            PresentRequest<T> carrier = new PresentRequest<>(request, Operators.toCoreSubscriber(subscriber));
            carrier.during(() -> Flux.from(source).hide().subscribe(carrier));
        };
    }

    private void during(Runnable signal) {
        KeyedRequest before = CARRIED.get();
        CARRIED.set(request);
        try {
            signal.run();
        } finally {
            CARRIED.set(before);
        }
    }

    @Override
    public Context currentContext() {
        return actual.currentContext();
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        actual.onSubscribe(subscription);
    }

    @Override
    public void onNext(T value) {
        during(() -> actual.onNext(value));
    }

    @Override
    public void onError(Throwable failure) {
        during(() -> actual.onError(failure));
    }

    @Override
    public void onComplete() {
        during(actual::onComplete);
    }
}
