package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.internal.client.RunningEffects;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Finds the request of a call that was not told it. A chain that blocks or ends in a future has no Reactor context. But
 * all its calls have one last subscriber, so they belong to the request of the first. The thread of a callback would
 * not do, because a shared stream serves other requests on it. For any thread.
 */
final class PresentRequest {

    private static final int MOST_OPERATORS = 1_000;

    /** Set while WebFlux may call a controller. */
    private static final ThreadLocal<@Nullable KeyedRequest> IN_CONTROLLER = new ThreadLocal<>();

    private final Map<Object, KeyedRequest> byLastSubscriber = new ConcurrentHashMap<>();

    /** Call it on the caller's thread. */
    <R> Mono<R> defer(BiFunction<Optional<KeyedRequest>, ContextView, Mono<R>> call) {
        KeyedRequest ofServlet = ofServlet();
        KeyedRequest ofController = IN_CONTROLLER.get();
        return new Mono<>() {
            @Override
            public void subscribe(CoreSubscriber<? super R> actual) {
                Mono.deferContextual(context -> call.apply(
                                RunningEffects.isOfWorker(context)
                                        ? Optional.empty()
                                        : context.<KeyedRequest>getOrEmpty(KeyedRequest.NAME)
                                                .or(() ->
                                                        Optional.ofNullable(ofChain(actual, ofServlet, ofController))),
                                context))
                        .hide()
                        .subscribe(actual);
            }
        };
    }

    private @Nullable KeyedRequest ofChain(
            Object subscriber, @Nullable KeyedRequest ofServlet, @Nullable KeyedRequest ofController) {
        if (ofServlet == null && ofController == null && byLastSubscriber.isEmpty()) {
            return null;
        }
        Object last = Stream.iterate(
                        subscriber, Objects::nonNull, one -> Scannable.from(one).scanUnsafe(Scannable.Attr.ACTUAL))
                .limit(MOST_OPERATORS)
                .reduce((one, next) -> next)
                .orElseThrow();
        // In WebFlux, a subscription that nobody waits for is no part of the request.
        KeyedRequest told = ofServlet == null && last instanceof Future ? ofController : ofServlet;
        boolean hasOneCaller = last instanceof Future
                || last instanceof CountDownLatch
                || last.getClass().getSimpleName().equals("LambdaMonoSubscriber");
        if (told != null && hasOneCaller && byLastSubscriber.putIfAbsent(last, told) == null) {
            told.atEnd(() -> byLastSubscriber.remove(last));
        }
        return told == null ? byLastSubscriber.get(last) : told;
    }

    private static @Nullable KeyedRequest ofServlet() {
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

    /** Names the request on the thread during the subscription and the completion. */
    static <T> Publisher<T> carry(KeyedRequest request, Publisher<T> source) {
        return subscriber -> during(
                request,
                () -> Flux.from(source)
                        .hide()
                        .subscribe(new Carrier<>(request, Operators.toCoreSubscriber(subscriber))));
    }

    private record Carrier<T>(KeyedRequest request, CoreSubscriber<? super T> actual) implements CoreSubscriber<T> {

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
            actual.onNext(value);
        }

        @Override
        public void onError(Throwable failure) {
            actual.onError(failure);
        }

        @Override
        public void onComplete() {
            during(request, actual::onComplete);
        }
    }

    private static void during(KeyedRequest request, Runnable signal) {
        KeyedRequest before = IN_CONTROLLER.get();
        IN_CONTROLLER.set(request);
        try {
            signal.run();
        } finally {
            IN_CONTROLLER.set(before);
        }
    }
}
