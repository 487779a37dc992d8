package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.tables.internal.client.Calls;
import io.github.reactiveraft.tables.internal.client.CommandNumbers;
import io.github.reactiveraft.tables.internal.client.ConsumerWorker;
import io.github.reactiveraft.tables.internal.client.EffectAttempt;
import io.github.reactiveraft.tables.internal.client.EffectContext;
import io.github.reactiveraft.tables.internal.client.RunningEffects;
import io.github.reactiveraft.tables.internal.client.ShardRouter;
import io.github.reactiveraft.tables.internal.json.OrderingKey;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Sends commands and queries to a {@link Service}, through a node, a remote client or a simulated cluster. It needs
 * only the records and tables that it is called with. It is thread-safe.
 *
 * <p>Everything is lazy, and signals come on the threads of the {@link RaftClient}, so do not block in a subscriber.
 * Errors are {@link Refusal}, {@link HandlerException} and {@link RaftException}.
 *
 * <p>With several {@link #shards}, the guarantees of order and consistency hold only within each shard, and
 * {@link ReadMode#local} needs the client of one {@link #shard}; see {@code docs/develop/shards.md}.
 */
public final class ServiceClient {

    /** The rest of a key is for the number and the name of a command. */
    private static final int MAX_BOUND_KEY_LENGTH = 200;

    private final ShardRouter router;

    private final @Nullable KeySource keys;

    /** Lets a web framework take idempotency keys from the present request; see {@link #withKeysFrom}. */
    public interface KeySource {

        /**
         * Chooses the idempotency key of a command, and submits the command through {@code send}.
         * {@link ServiceClient#submit(Command)} delegates to this method, on its caller's thread.
         *
         * @param shard identifies the target shard: it is the same object for all commands of a client that go to one
         *     shard, and therefore share one namespace of keys
         * @param send submits the command with or without a key. Each call stands for a new command
         */
        <R> Mono<R> submit(Command<R> command, Object shard, Function<Optional<String>, Mono<R>> send);

        /**
         * Returns the key source for a client that {@link ServiceClient#named} creates. The default returns this
         * source.
         */
        default KeySource named(String name) {
            return this;
        }

        /** Derives an id from the key of the request, for {@link ServiceClient#idFor}. The default has none. */
        default Optional<UUID> idFor(String purpose) {
            return Optional.empty();
        }

        /**
         * Intercepts each read, and each command that already has an idempotency key. The default returns the call
         * unchanged.
         *
         * @param key the idempotency key of the command; empty for a read
         */
        default <R> Mono<R> around(Mono<R> call, Optional<String> key) {
            return call;
        }
    }

    /** @param outer that of the client from which the bound one was made */
    private record BoundKeys(
            String key,
            String name,
            CommandNumbers numbers,
            @Nullable KeySource outer) implements KeySource {

        @Override
        public <R> Mono<R> submit(Command<R> command, Object shard, Function<Optional<String>, Mono<R>> send) {
            Calls target = (Calls) shard;
            Mono<R> sent = numbers.numbered(command, target, key, name, end -> send.apply(Optional.of(key + end)));
            return around(numbers.inTurn(target, name, sent), Optional.of(key));
        }

        @Override
        public Optional<UUID> idFor(String purpose) {
            return Optional.of(CommandNumbers.idOf(key, name, purpose));
        }

        @Override
        public KeySource named(String inner) {
            return new BoundKeys(key, CommandNumbers.nested(name, inner), numbers, outer);
        }

        @Override
        public <R> Mono<R> around(Mono<R> call, Optional<String> ofCall) {
            return outer == null ? call : outer.around(call, ofCall);
        }
    }

    ServiceClient(ShardRouter router) {
        this(router, null);
    }

    private ServiceClient(ShardRouter router, @Nullable KeySource keys) {
        this.router = router;
        this.keys = keys;
    }

    static Scheduler defaultTimers() {
        return SharedSchedulers.timers();
    }

    // DurableConsumer calls the workers' code through these two methods, because that code depends on DurableConsumer.
    static <T> Mono<T> inEffect(Callable<? extends @Nullable T> call) {
        return EffectAttempt.<T>blocking(call);
    }

    static void limitEffectThreads(int threadCount) {
        RunningEffects.limitThreads(threadCount);
    }

    /**
     * Creates a client that calls a service through the given node or remote client. The caller still owns the node or
     * client, and closes it.
     */
    public static ServiceClient of(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft) {
        return of(raft, defaultTimers());
    }

    /**
     * Creates a client like {@link #of(RaftClient)}, and times its retry delays and leases on the given scheduler, such
     * as that of a simulated cluster.
     */
    public static ServiceClient of(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft, Scheduler timers) {
        return new ServiceClient(ShardRouter.of(new Calls(raft, timers)));
    }

    /**
     * The number of groups that this client reaches; 1 unless it is the {@link Service#client} of a sharded service.
     */
    public int shards() {
        return router.count();
    }

    /**
     * Returns a client for one shard, which shares this client's session. It sends queries only to that shard, its
     * positions and read tokens belong to that shard, and a request with another shard's key fails with
     * {@link RaftException.Rejected}.
     *
     * @throws IllegalArgumentException unless the number is from 0 and below {@link #shards}
     */
    public ServiceClient shard(int number) {
        return new ServiceClient(router.shard(number), keys);
    }

    /**
     * Returns a client for the {@link #shard} that owns the given value of a shard key; see {@link Service#shardOf}.
     *
     * @throws IllegalArgumentException if no shard key has the type of this value
     */
    public ServiceClient shardFor(Object key) {
        return new ServiceClient(router.shardFor(key), keys);
    }

    /**
     * Releases the connections and sessions of a {@link Service#client}, such as that of a tenant who has left. It does
     * nothing for the client of one of its shards, or for one that was made by {@link #of}.
     */
    public Mono<Void> close() {
        return UserCodeGuard.around(router.close());
    }

    /**
     * Stops the workers that {@link #consume} has started on this client, or on another one that was made of the same
     * {@link RaftClient}, so that the next ones repeat nothing that has succeeded. They begin no further effect,
     * acknowledge the running ones that end well, and hand their consumers over. Wait for this before you close
     * anything that the effects use.
     *
     * <pre>{@code
     * shop.stopWorkers(Duration.ofSeconds(20)).then(node.close()).block();
     * }</pre>
     *
     * @param grace for how long running effects may go on. Then they are cancelled, and the next worker runs them
     *     again, 10 s later
     * @return completes when the workers have handed over, but at the latest 3 s after the grace. The stop goes on if
     *     the subscriber leaves
     */
    public Mono<Void> stopWorkers(Duration grace) {
        Objects.requireNonNull(grace, "grace");
        return UserCodeGuard.around(router.stopWorkers(name -> true, grace));
    }

    /** Stops only the workers of one consumer; see {@link #stopWorkers(Duration)}. */
    public Mono<Void> stopWorkers(DurableConsumer<?> consumer, Duration grace) {
        Objects.requireNonNull(grace, "grace");
        return UserCodeGuard.around(router.stopWorkers(consumer.name()::equals, grace));
    }

    /**
     * Completes when the workers of this client that have been cancelled have handed their consumers over, but after 8
     * s at most. Closing the node or client waits for that by itself.
     */
    public Mono<Void> awaitHandOver() {
        return UserCodeGuard.around(router.awaitHandOver());
    }

    /**
     * Executes a command once, however often the result is subscribed to; see {@link RaftClient#submit}.
     *
     * @return the result; empty for {@link Void}
     */
    public <R> Mono<R> submit(Command<R> command) {
        return UserCodeGuard.around(keys == null ? router.submit(command, null) : submitThrough(keys, command));
    }

    private <R> Mono<R> submitThrough(KeySource source, Command<R> command) {
        return router.route(
                command, shard -> source.submit(command, shard, key -> shard.submit(command, key.orElse(null))));
    }

    /**
     * Executes a command once for an idempotency key. A repetition from any process gets the first result, refusal or
     * {@link HandlerException}, until the key {@link ServiceBuilder#idempotencyKeyRetention expires}. Another command
     * with the same key is refused with {@link Refusal.KeyReused}. The errors {@link RaftException.Rejected} and
     * {@link Refusal.QuotaExceeded} are not stored, so after them you can retry with the same key. A result above 256
     * KiB fails the command.
     *
     * <p>A key that begins with a {@link Delivery#id} is kept for as long as its event can be delivered again. A
     * {@link HandlerException} is not kept for it, so that the event gets through once the handler is fixed. With such
     * a key, {@link RaftException.Rejected} takes the place of {@link Refusal.KeyReused} and
     * {@link Refusal.QuotaExceeded}. Once such a key may have expired, a command that is {@link #partOf part of} that
     * delivery is rejected. For any other, such as a late callback, the key counts as new.
     *
     * @param idempotencyKey 1 to 255 characters. All callers share the keys of a service or shard, so begin a key that
     *     a user has chosen with the id of that user
     */
    public <R> Mono<R> submit(Command<R> command, String idempotencyKey) {
        return guarded(
                router.submit(command, Objects.requireNonNull(idempotencyKey, "idempotencyKey")), idempotencyKey);
    }

    private <R> Mono<R> guarded(Mono<R> call, @Nullable String key) {
        return UserCodeGuard.around(keys == null ? call : keys.around(call, Optional.ofNullable(key)));
    }

    /**
     * Returns a client that makes a request of several commands safe to retry. Each of its commands, on any thread,
     * gets an {@link #submit(Command, String) idempotency key} made of the given key and a sequence number. Create a
     * new client with the same key for each attempt at the request; no command is then executed twice.
     *
     * <pre>{@code
     * ServiceClient once = bank.withIdempotencyKey(user + "/" + requestId);
     * return once.submit(new Fee(user)).flatMap(fee -> once.submit(new Pay(user, 100)));
     * }</pre>
     *
     * <p>The commands for one shard are sent one after the other. A retry that sends other commands, or sends them in
     * another order, is refused with {@link Refusal.KeyReused}. Use {@link #named} for commands that run concurrently
     * or only sometimes. You must do so if a request goes on after {@link RaftException.Rejected} or
     * {@link Refusal.QuotaExceeded}, and its order can vary. Those are not stored, so a retry could execute another
     * command again under the number of the failed one.
     *
     * @throws IllegalArgumentException unless the key has 1 to 200 characters
     */
    public ServiceClient withIdempotencyKey(String key) {
        if (key.isEmpty() || key.length() > MAX_BOUND_KEY_LENGTH) {
            throw new IllegalArgumentException("The idempotency key of a client takes 1 to " + MAX_BOUND_KEY_LENGTH
                    + " characters, but has " + key.length());
        }
        return new ServiceClient(router, new BoundKeys(key, "", new CommandNumbers(), keys));
    }

    /**
     * Returns a client for one named part of a request that has an {@link #withIdempotencyKey idempotency key}. Its
     * commands are numbered separately from those of other names, so the parts may run in any order. Without a key, the
     * name has no effect. Name a part by its position or purpose, not by its content, so that a retry with different
     * content is refused.
     *
     * <pre>{@code
     * Flux.range(0, items.size()).flatMap(i -> once.named("item " + i).submit(new Reserve(items.get(i))))
     * }</pre>
     */
    public ServiceClient named(String name) {
        Objects.requireNonNull(name, "name");
        return keys == null ? this : new ServiceClient(router, keys.named(name));
    }

    /**
     * Returns an id that is the same in each attempt at a request, because it is derived from the
     * {@link #withIdempotencyKey idempotency key} of this client, its {@link #named name} and the given purpose. Use it
     * for an id that a handler cannot make, such as a shard key. Whoever knows the key can compute it, and a key that
     * is used again after its retention gives the same id again.
     *
     * <pre>{@code
     * once.submit(new Place(once.idFor("order"), amount))
     * }</pre>
     *
     * @throws IllegalStateException if this client is not bound to a request
     */
    public UUID idFor(String purpose) {
        Objects.requireNonNull(purpose, "purpose");
        return Optional.ofNullable(keys)
                .flatMap(source -> source.idFor(purpose))
                .orElseThrow(
                        () -> new IllegalStateException(
                                "This client is not bound to a request: use withIdempotencyKey(), or in Spring an @Idempotent parameter"));
    }

    /**
     * Returns a client that asks the given source for the idempotency key of each command that has none. It shares this
     * client's session.
     */
    public ServiceClient withKeysFrom(KeySource source) {
        return new ServiceClient(router, Objects.requireNonNull(source, "source"));
    }

    /**
     * Returns a client that does not add idempotency keys to its commands. Use it for background work, so that Spring
     * does not treat its commands as part of a web request.
     */
    public ServiceClient detached() {
        return new ServiceClient(router);
    }

    /**
     * Runs a query on a state that includes every command acknowledged before the read began; see
     * {@link ReadMode#LINEARIZABLE}.
     */
    public <R> Mono<R> read(Query<R> query) {
        return read(query, ReadMode.LINEARIZABLE);
    }

    /** Runs a query with the given consistency level. Each subscription reads anew. */
    public <R> Mono<R> read(Query<R> query, ReadMode mode) {
        return guarded(router.read(query, mode), null);
    }

    /**
     * Runs a live query: emits the current rows of a range, and then each change to them, in order. It waits while the
     * cluster is unavailable. If it has missed changes, for example because its subscriber is too slow, it starts again
     * with {@link Update.Kind#RESET}.
     *
     * @return never completes; fails with {@link RaftException.Closed} when the node or client is closed
     */
    public <K, V> Flux<Update<K, V>> follow(Table<K, V> table, Range range) {
        return follow(table, range, null);
    }

    /**
     * Follows the rows of a range like {@link #follow(Table, Range)}, but resumes after an earlier update if it can.
     *
     * @param position from {@link Update#position}. If it is null, malformed, too old, or of another range or cluster,
     *     the stream begins with {@link Update.Kind#RESET}
     */
    public <K, V> Flux<Update<K, V>> follow(Table<K, V> table, Range range, @Nullable String position) {
        return UserCodeGuard.around(Flux.defer(() -> router.follow(table, range, position)));
    }

    /**
     * Emits the events of a {@link ServiceBuilder#event declared type} from now on; see {@link #events(Class, String)}.
     */
    public <E> Flux<Event<E>> events(Class<E> type) {
        return events(type, null);
    }

    /**
     * Emits the position after the latest event of a type. If you pass it to {@link #events(Class, String)}, that
     * stream misses no event that is emitted later.
     */
    public Mono<String> eventPosition(Class<?> type) {
        return UserCodeGuard.around(Mono.defer(() -> router.eventPosition(type)));
    }

    /**
     * Emits the events of a type that follow the given position, in order and without gaps. It waits while the cluster
     * is unavailable.
     *
     * @param position from {@link Event#position}; null for the events from now on
     * @return fails with {@link RaftException.Compacted} if the members no longer have the next event, and with
     *     {@link RaftException.ForeignPosition} for a position of another stream or cluster. To miss none, use
     *     {@link #consume}
     */
    public <E> Flux<Event<E>> events(Class<E> type, @Nullable String position) {
        return UserCodeGuard.around(Flux.defer(() -> router.events(type, position)));
    }

    /**
     * Runs a side effect for each event of a durable consumer, in order and at least once. Subscribe in every process:
     * only one of them works at a time, and another takes over after about 10 s if it dies. An effect that fails is
     * logged and tried again, here and by other workers, and later events wait for it. Meanwhile the event is listed by
     * the command {@code raft failed}. If the consumer has an {@link DurableConsumer#orderedBy ordering key}, only
     * events with equal keys keep their order, and wait for each other.
     *
     * <p>End it with {@link #stopWorkers(Duration)}. If you cancel the subscription or close the client instead, the
     * running effects get 5 s to return, but are not acknowledged, so the next worker runs them again.
     *
     * @param effect must not block; see {@link DurableConsumer#blocking}. It is cancelled if this process loses contact
     *     with the cluster
     * @return runs until it is cancelled, and completes when it is stopped, or the node or client is closed
     */
    public <E> Mono<Void> consume(DurableConsumer<E> consumer, Function<Delivery<E>, ? extends Publisher<?>> effect) {
        return consumer.orderingKey().isPresent()
                ? consume(consumer, 1, effect)
                : UserCodeGuard.around(Mono.defer(() -> router.consume(consumer, null, effect)));
    }

    /**
     * Consumes events like {@link #consume(DurableConsumer, Function)}, but runs several effects at a time. Events with
     * equal {@link DurableConsumer#orderedBy ordering keys} run one after the other, in their order, and hold up no
     * others. For the limits, see {@code docs/reference/consumers.md}.
     *
     * <pre>{@code
     * shop.consume(PAYMENTS, 64, delivery -> provider.charge(delivery.event(), delivery.id()))
     * }</pre>
     *
     * @param concurrency the most effects at a time for each shard, from 1 to 10,000
     * @throws IllegalArgumentException if the concurrency is outside its range, or the consumer has no valid ordering
     *     key
     */
    public <E> Mono<Void> consume(
            DurableConsumer<E> consumer, int concurrency, Function<Delivery<E>, ? extends Publisher<?>> effect) {
        if (OrderingKey.of(consumer).isEmpty()) {
            throw new IllegalArgumentException("The consumer " + consumer.name()
                    + " has no ordering key: name the field with orderedBy(), such as that of a customer's id");
        }
        ConsumerWorker.Parallelism<E> parallelism = new ConsumerWorker.Parallelism<>(concurrency, null);
        return UserCodeGuard.around(Mono.defer(() -> router.consume(consumer, parallelism, effect)));
    }

    /**
     * Consumes events like {@link #consume(DurableConsumer, int, Function)}, but computes their ordering keys. Prefer
     * that method: here, an event that is unfinished holds up all keys once 10,000 events have followed it, or 16 MiB
     * of them wait in this process, and one that cannot be read holds them up at once.
     *
     * <pre>{@code
     * shop.consume(PAYMENTS, 64, Charge::customer, delivery -> provider.charge(delivery.event(), delivery.id()))
     * }</pre>
     *
     * @param concurrency the most effects at a time for each shard, from 1 to 10,000
     * @param orderingKey gives a value with {@code equals} and {@code hashCode}, such as the id of a customer. If it
     *     throws, the event is listed by the command {@code raft failed}, and all later ones wait
     * @throws IllegalArgumentException if the concurrency is outside its range, or the consumer declares its key
     */
    public <E> Mono<Void> consume(
            DurableConsumer<E> consumer,
            int concurrency,
            Function<? super E, ?> orderingKey,
            Function<Delivery<E>, ? extends Publisher<?>> effect) {
        if (consumer.orderingKey().isPresent()) {
            throw new IllegalArgumentException(
                    "The consumer " + consumer.name() + " declares its ordering key, so leave out the function");
        }
        ConsumerWorker.Parallelism<E> parallelism =
                new ConsumerWorker.Parallelism<>(concurrency, Objects.requireNonNull(orderingKey, "orderingKey"));
        return UserCodeGuard.around(Mono.defer(() -> router.consume(consumer, parallelism, effect)));
    }

    /**
     * Makes the commands of a call a part of a delivery. They are then rejected, and do not run again, if their
     * {@link #submit(Command, String) keys} may have expired, as after a long pause of the process. While an effect
     * runs, all commands of its process whose keys begin with its id are a part of its delivery anyway. So use this
     * only for work that may outlast the effect, such as a thread that ignores its cancellation:
     *
     * <pre>{@code
     * ServiceClient.partOf(delivery, bank.submit(new Credit(account, 100), delivery.id())).block();
     * }</pre>
     */
    public static <R> Mono<R> partOf(Delivery<?> delivery, Mono<R> call) {
        String id = delivery.id();
        return call.contextWrite(context -> EffectContext.binding(context, id));
    }
}
