package io.github.reactiveraft.api.session;

import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.util.context.Context;

/**
 * Operators such as {@code onErrorContinue} and {@code doOnDiscard} put a hook into the {@link Context}, which changes
 * all operators upstream. The library's streams rely on their errors, so {@link UserCodeGuard} sets these hooks aside.
 * All other keys stay, such as those of tracing.
 */
public final class SubscriberHooks {

    /** The keys of all hooks begin like this. Reactor does not publish them; {@code UserCodeGuardTest} checks them. */
    private static final String KEY_PREFIX = "reactor.on";

    private SubscriberHooks() {}

    /** For a stream that the application passes through a call, and that is a part of the subscriber's own chain. */
    public static <T> Flux<T> restoredFor(Publisher<T> theirs) {
        return Flux.from(theirs)
                .contextWrite(inner ->
                        inner.delete(SubscriberHooks.class).putAll(aside(inner).readOnly()));
    }

    /** For a handler whose errors decide what the library does. Not even the calls that it makes get the hooks back. */
    public static <T> Flux<T> withheldFrom(Publisher<T> handler) {
        return Flux.from(handler).contextWrite(inner -> inner.delete(SubscriberHooks.class));
    }

    /** The subscriber's context as the library's streams get it. */
    static Context setAside(Context outer) {
        if (outer.isEmpty()) {
            return outer;
        }
        Context[] hooks = {Context.empty()};
        Context[] others = {outer};
        outer.forEach((key, value) -> {
            if (key instanceof String name && name.startsWith(KEY_PREFIX)) {
                hooks[0] = hooks[0].put(key, value);
                others[0] = others[0].delete(key);
            }
        });
        return hooks[0].isEmpty()
                ? outer
                : others[0].put(SubscriberHooks.class, aside(outer).putAll(hooks[0].readOnly()));
    }

    private static Context aside(Context inner) {
        return inner.<Context>getOrEmpty(SubscriberHooks.class).orElseGet(Context::empty);
    }
}
