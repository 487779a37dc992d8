package io.github.reactiveraft.spring;

import io.github.reactiveraft.recipes.internal.Bookkeeping;
import io.github.reactiveraft.spring.KeyedRequest.Protection;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.Calls;
import io.github.reactiveraft.tables.internal.client.CommandNumbers;
import io.github.reactiveraft.tables.internal.client.RunningEffects;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Finds the {@link KeyedRequest} for each call of a client bean. A command without one is unmatched: it may belong to
 * any request that is under way.
 */
final class IdempotencyKeys implements BeanPostProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(IdempotencyKeys.class);

    private final RaftProperties.KeyMode mode;
    private final boolean writesLegacyKeys;

    /** At most a few for each route of the application. */
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    private final Set<String> packages = ConcurrentHashMap.newKeySet();
    private final PresentRequest requests = new PresentRequest();
    private final AtomicLong begunUnmatchedCount = new AtomicLong();
    private final AtomicLong runningUnmatchedCount = new AtomicLong();
    private final AtomicLong runUnmatchedCount = new AtomicLong();

    IdempotencyKeys(RaftProperties.KeyMode mode, boolean writesLegacyKeys) {
        this.mode = mode;
        this.writesLegacyKeys = writesLegacyKeys;
    }

    boolean writesLegacyKeys() {
        return writesLegacyKeys;
    }

    RaftProperties.KeyMode mode() {
        return mode;
    }

    /** Of the commands that were submitted. */
    Set<String> packages() {
        return packages;
    }

    void warnOnce(String warning) {
        if (warnings.add(warning)) {
            LOG.warn("{}", warning);
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof WatchShutdown clients) {
            clients.wrapCommands(this::ofOtherClient);
        }
        return mode != RaftProperties.KeyMode.OFF && bean instanceof ServiceClient client
                ? client.withKeysFrom(new Source(null, ""))
                : bean;
    }

    /** Counts a command of the recipes, of a state machine, or of a service's client that is not a bean. */
    private <R> Mono<R> ofOtherClient(Object command, Mono<R> call) {
        if (command.getClass().getNestHost().isAnnotationPresent(Bookkeeping.class)) {
            return call;
        }
        return requests.defer((found, context) -> {
            KeyedRequest request = found.orElse(null);
            if (request == null || context.hasKey(Source.class)) {
                return call;
            }
            boolean hasKey =
                    command instanceof ServiceMessage message && KeyedCommand.hasKey(JsonMessage.bytesOf(message));
            return request.counted(call, hasKey ? Protection.UNKNOWN : Protection.FALSE)
                    .doOnNext(result -> {
                        if (result instanceof ServiceMessage outcome
                                && !Json.tagOf(JsonMessage.bytesOf(outcome)).equals("result")) {
                            request.uncount();
                        }
                    });
        });
    }

    /** Tells later whether an unmatched command has begun since, and one ran or may have run. */
    BooleanSupplier watchUnmatchedCommands() {
        long begun = begunUnmatchedCount.get();
        long run = runUnmatchedCount.get();
        return () ->
                begunUnmatchedCount.get() > begun && (runningUnmatchedCount.get() > 0 || runUnmatchedCount.get() > run);
    }

    private <R> Mono<R> countAsUnmatched(Mono<R> command, Optional<String> key, ContextView context) {
        return RunningEffects.ownsCommand(context, key)
                ? command
                : Mono.using(
                        () -> {
                            runningUnmatchedCount.incrementAndGet();
                            begunUnmatchedCount.incrementAndGet();
                            return new AtomicBoolean(true);
                        },
                        hasRun -> command.doOnError(KeyedRequest::hasChangedNothing, failure -> hasRun.set(false)),
                        hasRun -> {
                            runUnmatchedCount.addAndGet(hasRun.get() ? 1 : 0);
                            runningUnmatchedCount.decrementAndGet();
                        });
    }

    /** The keys of a client that is bound to a request, or else of one that has to find it. */
    final class Source implements ServiceClient.KeySource {

        private final @Nullable KeyedRequest bound;
        private final String name;

        Source(@Nullable KeyedRequest bound, String name) {
            this.bound = bound;
            this.name = name;
        }

        @Override
        public <R> Mono<R> submit(Command<R> command, Object shard, Function<Optional<String>, Mono<R>> send) {
            packages.add(command.getClass().getPackageName());
            Mono<R> plain = send.apply(Optional.empty());
            // The first subscription chooses the key, so that the result still stands for one command.
            AtomicReference<@Nullable Mono<R>> chosen = new AtomicReference<>();
            return inRequest((found, context) -> Objects.requireNonNull(chosen.updateAndGet(first -> first != null
                    ? first
                    : found.map(request -> request.submit(command, (Calls) shard, name, bound != null, plain))
                            .orElseGet(() -> countAsUnmatched(plain, Optional.empty(), context)))));
        }

        @Override
        public <R> Mono<R> around(Mono<R> call, Optional<String> key) {
            return inRequest((found, context) -> key.isEmpty()
                    ? call
                    : found.map(request -> request.counted(call, Protection.UNKNOWN))
                            .orElseGet(() -> countAsUnmatched(call, key, context)));
        }

        @Override
        public Optional<UUID> idFor(String purpose) {
            return Optional.ofNullable(bound).map(request -> CommandNumbers.idOf(request.identity(), name, purpose));
        }

        @Override
        public Source named(String inner) {
            return new Source(bound, CommandNumbers.nested(name, inner));
        }

        private <R> Mono<R> inRequest(BiFunction<Optional<KeyedRequest>, ContextView, Mono<R>> call) {
            return requests.defer((found, context) -> call.apply(bound == null ? found : Optional.of(bound), context)
                    .contextWrite(Context.of(Source.class, this)));
        }
    }
}
