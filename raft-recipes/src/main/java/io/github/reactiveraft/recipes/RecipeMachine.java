package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.recipes.Messages.Command;
import io.github.reactiveraft.recipes.Messages.Event;
import io.github.reactiveraft.recipes.Messages.Query;
import io.github.reactiveraft.recipes.Messages.Refused;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The state machine behind all {@link Recipes}. Run it on each member; a client in another process takes one for its
 * codecs.
 */
public final class RecipeMachine implements StateMachine<RecipeMessage, RecipeMessage, RecipeMessage> {

    private static final Codec<RecipeMessage> COMMANDS = Schema.CODEC.of(Command.class);
    private static final Codec<RecipeMessage> QUERIES = Schema.CODEC.of(Query.class);
    private static final Codec<RecipeMessage> RESULTS = Schema.CODEC.of(RecipeMessage.class);

    /** What is due within so many milliseconds shares one entry of the log. */
    private static final long TICK_MILLIS = 10;

    private Store store = new Store(new Store.Position(0, 0, 0));

    /** An empty state. */
    public RecipeMachine() {}

    @Override
    public RecipeMessage apply(RecipeMessage command, ApplyContext<RecipeMessage> context) {
        boolean isNewLeader = context.term() != store.position().term();
        store.moveTo(
                new Store.Position(
                        context.index(), context.term(), context.timestamp().toEpochMilli()),
                context.clusterId().orElse(null));
        SessionRules.expire(store, isNewLeader);
        store.expire();
        try {
            return ((Command<?>) command).apply(store);
        } catch (RaftException.Rejected refusal) {
            return new Refused(String.valueOf(refusal.getMessage()));
        } finally {
            store.drainEvents(context::emit);
        }
    }

    @Override
    public RecipeMessage query(RecipeMessage query) {
        return ((Query<?>) query).answer(store);
    }

    @Override
    public Optional<Wakeup<RecipeMessage>> nextWakeup() {
        long due = Math.max(store.nextExpiry(), store.now());
        return due == Row.NEVER
                ? Optional.empty()
                : Optional.of(
                        new Wakeup<>(Instant.ofEpochMilli((due / TICK_MILLIS + 1) * TICK_MILLIS), new Messages.Tick()));
    }

    @Override
    public String topicOf(RecipeMessage change) {
        return ((Event) change).topic();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        List<Object> records = store.records();
        return Flux.generate(records::iterator, (rest, sink) -> {
            sink.next(Schema.CODEC.encodeSome(rest));
            if (!rest.hasNext()) {
                sink.complete();
            }
            return rest;
        });
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(bytes -> {
                    store = new Store(Schema.CODEC.read(bytes, Store.Position.class));
                    while (bytes.hasRemaining()) {
                        store.put(Schema.CODEC.read(bytes, Row.class));
                    }
                })
                .then();
    }

    @Override
    public long digest() {
        return store.digest();
    }

    @Override
    public Codec<RecipeMessage> commandCodec() {
        return COMMANDS;
    }

    @Override
    public Codec<RecipeMessage> queryCodec() {
        return QUERIES;
    }

    @Override
    public Codec<RecipeMessage> resultCodec() {
        return RESULTS;
    }
}
