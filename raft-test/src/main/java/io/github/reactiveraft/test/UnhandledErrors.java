package io.github.reactiveraft.test;

import java.lang.reflect.Field;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.BaseSubscriber;
import reactor.util.context.Context;

/**
 * Reports the error of a subscriber that has no handler for it, as after {@code subscribe(list::add)}. Reactor only
 * logs such an error. This is no {@code doOnError}, because an operator would bring the application's hooks into a chain
 * that is already complete.
 */
final class UnhandledErrors implements CoreSubscriber<Object>, Scannable {

    private final CoreSubscriber<Object> last;
    private final Consumer<Throwable> listener;

    UnhandledErrors(CoreSubscriber<Object> last, Consumer<Throwable> listener) {
        this.last = last;
        this.listener = listener;
    }

    /** Whether this subscriber is known to drop errors. */
    static boolean areDroppedBy(Object subscriber) {
        try {
            if (subscriber instanceof BaseSubscriber) {
                return !overridesErrorHook(subscriber.getClass());
            }
            if (!subscriber.getClass().getName().startsWith("reactor.core.publisher.Lambda")) {
                return false;
            }
            Field handler = subscriber.getClass().getDeclaredField("errorConsumer");
            return handler.trySetAccessible() && handler.get(subscriber) == null;
        } catch (ReflectiveOperationException unknown) {
            return false;
        }
    }

    private static boolean overridesErrorHook(Class<?> type) {
        return type != BaseSubscriber.class
                && (Stream.of(type.getDeclaredMethods()).anyMatch(method -> method.getName().equals("hookOnError"))
                        || overridesErrorHook(type.getSuperclass()));
    }

    @Override
    public Context currentContext() {
        return last.currentContext();
    }

    @Override
    public void onSubscribe(Subscription subscription) {
        last.onSubscribe(subscription);
    }

    @Override
    public void onNext(Object value) {
        last.onNext(value);
    }

    @Override
    public void onError(Throwable error) {
        listener.accept(error);
        last.onError(error);
    }

    @Override
    public void onComplete() {
        last.onComplete();
    }

    @Override
    @SuppressWarnings("rawtypes") // As in Scannable.
    public @Nullable Object scanUnsafe(Attr key) {
        return key == Attr.ACTUAL ? last : null;
    }
}
