package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.ServiceClient;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Lets every {@link ServiceClient} bean take the keys of its commands from the present {@link KeyedRequest}. */
final class IdempotencyKeys implements BeanPostProcessor, ServiceClient.KeySource {

    private static final Logger LOG = LoggerFactory.getLogger(IdempotencyKeys.class);

    private final RaftProperties.KeyMode mode;

    /** At most a few for each route of the application. */
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    IdempotencyKeys(RaftProperties.KeyMode mode) {
        this.mode = mode;
    }

    RaftProperties.KeyMode mode() {
        return mode;
    }

    void warnOnce(String warning) {
        if (warnings.add(warning)) {
            LOG.warn("{}", warning);
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return mode != RaftProperties.KeyMode.OFF && bean instanceof ServiceClient client
                ? client.withKeysFrom(this)
                : bean;
    }

    /** The first subscription chooses the key, so that the result still stands for one command. */
    @Override
    public <R> Mono<R> submit(Command<R> command, Object shard, Function<Optional<String>, Mono<R>> send) {
        KeyedRequest ofThread = ofThread();
        Mono<R> plain = send.apply(Optional.empty());
        return Mono.deferContextual(new Function<ContextView, Mono<R>>() {
            private @Nullable Mono<R> chosen;

            @Override
            public synchronized Mono<R> apply(ContextView context) {
                if (chosen == null) {
                    KeyedRequest request = context.getOrDefault(KeyedRequest.NAME, ofThread);
                    chosen = request == null
                            ? plain
                            : request.submit(command, shard, key -> send.apply(Optional.of(key)), plain);
                }
                return chosen;
            }
        });
    }

    /** A controller of Web MVC that blocks has no Reactor context. */
    private static @Nullable KeyedRequest ofThread() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        try {
            return request == null
                    ? null
                    : (KeyedRequest) request.getAttribute(KeyedRequest.NAME, RequestAttributes.SCOPE_REQUEST);
        } catch (IllegalStateException ended) {
            // The application has passed the attributes to a task that outlives the request.
            return null;
        }
    }
}
