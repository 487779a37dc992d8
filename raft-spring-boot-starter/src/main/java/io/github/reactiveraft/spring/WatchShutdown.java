package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.tables.internal.client.ConsumerWorker;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Ends the application's watches when the shutdown begins. A watch never completes, so a response that streams one
 * would keep the web server waiting until its timeout.
 */
final class WatchShutdown {

    /** The kinds of recipes that have watches. Other topics serve locks and queues, which work until the end. */
    static final List<String> WATCHED_KINDS = List.of("map", "value", "service", "latch");

    /** Without it, {@code retry()} would keep a thread of the web server for ever. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Sinks.Empty<Void> ended = Sinks.empty();
    private final Set<ConsumerWorker<?>> workers = ConcurrentHashMap.newKeySet();
    private volatile boolean hasEnded;
    private volatile BiFunction<Object, Mono<?>, Mono<?>> commands = (command, call) -> call;

    /** Its proxies see all calls, so they also report each command. */
    void wrapCommands(BiFunction<Object, Mono<?>, Mono<?>> wrapper) {
        commands = wrapper;
    }

    /** The workers of all service clients on the application's node or client, also of clients that are no beans. */
    List<ConsumerWorker<?>> workers() {
        return List.copyOf(workers);
    }

    void end() {
        hasEnded = true;
        // It fails only if the watches have ended already.
        var unused = ended.tryEmitEmpty();
    }

    /** Completes when the shutdown begins. */
    Mono<Void> ended() {
        return ended.asMono();
    }

    /** A proxy, so that methods that the interfaces get later reach the client, too, and not their defaults. */
    @SuppressWarnings("unchecked") // It has the interface of the client.
    <T extends RaftClient<?, ?, ?>> T tracked(T client, boolean runsRecipes) {
        Class<?> type = client instanceof RaftNode ? RaftNode.class : RaftClient.class;
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Calls(client, runsRecipes));
    }

    /** Tracks the client of each group. */
    @SuppressWarnings("unchecked") // It has the interface of the host or client.
    <T extends HostClient> T tracked(T hosts) {
        Class<?> type = hosts instanceof RaftHost ? RaftHost.class : HostClient.class;
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new Calls(hosts, false));
    }

    /** Not {@code takeUntilOther} with an error, which would leave the watch subscribed. */
    private <T> Flux<T> untilEnd(Flux<T> watch) {
        return Flux.defer(() -> hasEnded
                        ? Mono.delay(PAUSE, SharedSchedulers.timers()).then(Mono.<T>empty())
                        : watch.takeUntilOther(ended.asMono()))
                .concatWith(Mono.error(
                        () -> new RaftException.Closed("The application shuts down: watch on another instance")));
    }

    private final class Calls implements InvocationHandler {

        private final Object client;
        private final boolean runsRecipes;

        Calls(Object client, boolean runsRecipes) {
            this.client = client;
            this.runsRecipes = runsRecipes;
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public @Nullable Object invoke(Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            try {
                Object result = method.invoke(client, arguments);
                if (client instanceof HostClient && result instanceof RaftClient<?, ?, ?> group) {
                    return tracked(group, Stream.of(arguments).anyMatch(RecipeMachine.class::isInstance));
                }
                if (result instanceof Disposable hook
                        && arguments != null
                        && arguments[0] instanceof ConsumerWorker<?> worker) {
                    workers.add(worker);
                    return Disposables.composite(hook, () -> workers.remove(worker));
                }
                if (result instanceof Mono<?> call && method.getName().equals("submit") && arguments[0] != null) {
                    return commands.apply(arguments[0], call);
                }
                return result instanceof Flux<?> watch && isOfApplication(method, arguments)
                        ? UserCodeGuard.around(untilEnd(watch))
                        : result;
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        }

        private boolean isOfApplication(Method method, @Nullable Object[] arguments) {
            if (!method.getName().equals("watch")) {
                return false;
            }
            return !(runsRecipes && method.getParameterCount() > 0 && arguments[0] instanceof String topic)
                    || WATCHED_KINDS.stream().anyMatch(kind -> topic.startsWith(kind + '/'));
        }
    }
}
