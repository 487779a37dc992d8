package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Event;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import io.github.reactiveraft.recipes.MessageTypes.Refused;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The state machine that implements all {@link Recipes}. Run one on each member of the cluster. A remote client also
 * needs an instance, but uses only its codecs.
 */
@SuppressWarnings("exports")
public final class RecipeMachine
        implements StateMachine<RecipeMessage, RecipeMessage, RecipeMessage>,
                StoredState.Owner<RecipeMessage, RecipeMessage> {

    private static final Codec<RecipeMessage> COMMANDS = Schema.CODEC.of(Command.class);
    private static final Codec<RecipeMessage> QUERIES = Schema.CODEC.of(Query.class);
    private static final Codec<RecipeMessage> RESULTS = Schema.CODEC.of(RecipeMessage.class);

    /** What is due within so many milliseconds shares one entry of the log. */
    private static final long TICK_MILLIS = 10;

    private final int commandVersion;
    private volatile HeapBudget budget = HeapBudget.UNLIMITED;
    private RecipeState store = emptyStore();
    private volatile RecipeUsage usage = QuotaRules.usage(store);

    /** Creates a state machine without any data. */
    public RecipeMachine() {
        this(LibraryFeature.Part.RECIPES.versionAt(LibraryFeature.LATEST_LEVEL));
    }

    /** A machine that understands no command version above this one. */
    RecipeMachine(int commandVersion) {
        this.commandVersion = commandVersion;
    }

    /** Returns how much of the quota is used on this member, for metrics. It is thread-safe, and never blocks. */
    public RecipeUsage usage() {
        return usage;
    }

    @Override
    public int commandVersion() {
        return commandVersion;
    }

    @Override
    public int commandVersionAt(int featureLevel) {
        return Math.min(commandVersion, LibraryFeature.Part.RECIPES.versionAt(featureLevel));
    }

    @Override
    public int commandVersionOf(RecipeMessage command) {
        return command instanceof Command<?> known ? known.version() : 1;
    }

    @Override
    public void drawOn(HeapBudget heap) {
        budget = heap;
        heap.resize(usage.usedBytes());
    }

    /** Rejects a command that may add more than the members' heaps hold. */
    @Override
    public void validate(RecipeMessage message) {
        if (message instanceof Command<?> command && !QuotaRules.fitsHeap(command, budget, usage)) {
            throw RecipeState.refusal(
                    "The heap of a member is full: remove data, raise its -Xmx, or set store=rocksdb. 'raft diagnose' names the member");
        }
    }

    /** Commands for sessions, and releases, are urgent: an overload must not end a session or block a release. */
    @Override
    public boolean bypassesCommandQueues(RecipeMessage command) {
        return command instanceof SessionRules.Renew
                || command instanceof SessionRules.Open
                || command instanceof SessionRules.OpenAs
                || command instanceof SessionRules.Close
                || command instanceof ClaimRules.Release;
    }

    private static RecipeState emptyStore() {
        return new RecipeState(new RecipeState.Position(0, 0, 0));
    }

    @Override
    public RecipeMessage apply(RecipeMessage command, ApplyContext<RecipeMessage> context) {
        RecipeState.Position last = store.position();
        store.moveTo(
                new RecipeState.Position(
                        context.index(), context.term(), context.timestamp().toEpochMilli()),
                context.clusterId().orElse(null),
                context.commandVersion());
        SessionRules.expire(store, last);
        store.expire();
        try {
            return ((Command<?>) command).apply(store);
        } catch (RaftException.Rejected refusal) {
            return new Refused(String.valueOf(refusal.getMessage()));
        } finally {
            store.commit();
            store.drainEvents(context::emit);
            publishUsage();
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
                : Optional.of(new Wakeup<>(
                        Instant.ofEpochMilli((due / TICK_MILLIS + 1) * TICK_MILLIS), new MessageTypes.Tick()));
    }

    @Override
    public String topicOf(RecipeMessage change) {
        return ((Event) change).topic();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return new StoreWriter(store).chunks();
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        // The old state goes first, because the heap may not hold two. A failed restore stops the node.
        return chunks.doFirst(() -> store = emptyStore())
                .reduceWith(() -> new StoreReader(RecipeState::new), (reader, chunk) -> {
                    budget.restored(reader.byteCount());
                    return reader.read(chunk);
                })
                .doOnNext(reader -> become(reader.finish()))
                .then();
    }

    /** Gives {@code raft-rocksdb} access to the state. This method is not part of the public API. */
    @Override
    public StoredState<RecipeMessage, RecipeMessage> storedState() {
        return new RecipesOnDisk(this);
    }

    RecipeState state() {
        return store;
    }

    void become(RecipeState next) {
        store = next;
        publishUsage();
    }

    private void publishUsage() {
        usage = QuotaRules.usage(store);
        budget.resize(usage.usedBytes());
        budget.quotaFull(HeapBudget.isQuotaFull(usage.usedBytes(), usage.quotaBytes()));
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

    @Override
    public Map<String, Long> figures() {
        RecipeUsage now = usage;
        // The third figure lets an erasure report that expired entries are still stored, although no read shows them.
        return store.nextExpiry() <= store.now()
                ? Map.of("used", now.usedBytes(), "quota", now.quotaBytes(), "copies expired-rows", 1L)
                : Map.of("used", now.usedBytes(), "quota", now.quotaBytes());
    }
}
