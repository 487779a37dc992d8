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
 * logs such an error. This is no {@code doOnError}, because an operator would bring the application's hooks into a
 * chain that is already complete.
 */
final class UnhandledErrors implements CoreSubscriber<Object>, Scannable {

    private final CoreSubscriber<Object> last;
    private final Consumer<Throwable> listener;

    UnhandledErrors(CoreSubscriber<Object> last, Consumer<Throwable> listener) {
        this.last = last;
        this.listener = listener;
    }

    /** Whether this is the subscriber of {@code subscribe()} or {@code subscribe(consumer)}. */
    static boolean areDroppedBy(Object subscriber) {
        try {
            if (!subscriber.getClass().getName().startsWith("reactor.core.publisher.Lambda")) {
                return false;
            }
            Field handler = subscriber.getClass().getDeclaredField("errorConsumer");
            return handler.trySetAccessible() && handler.get(subscriber) == null;
        } catch (ReflectiveOperationException unknown) {
            return false;
        }
    }

    /**
     * Whether a chain has ended in a BaseSubscriber without an error hook. Reactor's hook for the last operator does
     * not see these, so they cannot be wrapped.
     */
    static boolean hasEndedBaseSubscriber(CoreSubscriber<?> first) {
        Object last = first;
        for (Object next = first; next != null; next = Scannable.from(last).scanUnsafe(Attr.ACTUAL)) {
            last = next;
        }
        return last instanceof BaseSubscriber<?> base && base.isDisposed() && !overridesErrorHook(base.getClass());
    }

    private static boolean overridesErrorHook(Class<?> type) {
        return type != BaseSubscriber.class
                && (Stream.of(type.getDeclaredMethods())
                                .anyMatch(method -> method.getName().equals("hookOnError"))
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
