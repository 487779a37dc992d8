package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.session.CloseHooks;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Event;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.OrderingKey;
import io.github.reactiveraft.tables.internal.json.RowShardKey;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.protocol.RangeKeys;
import io.github.reactiveraft.tables.internal.schema.Sharding;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends each call to the shard of its key, or to all shards. A service without shards counts as one shard. */
public final class ShardRouter {

    private final List<Calls> shards;
    private final Sharding sharding;
    private final boolean ownsClients;

    private record ShardEvent<E>(Event<E> event, ShardPositions positions) implements Event<E> {

        @Override
        public E value() {
            return event.value();
        }

        @Override
        public String position() {
            return positions.toString();
        }

        @Override
        public String json() {
            return event.json();
        }

        @Override
        public String toString() {
            return event.toString();
        }
    }

    private ShardRouter(List<Calls> shards, Sharding sharding, boolean ownsClients) {
        this.ownsClients = ownsClients;
        this.shards = shards;
        this.sharding = sharding;
    }

    /** Its clients are closed with it. */
    public static ShardRouter owning(List<Calls> shards, Sharding sharding) {
        return new ShardRouter(shards, sharding, true);
    }

    /** Sends everything to one group, and merges nothing. */
    public static ShardRouter of(Calls group) {
        return new ShardRouter(List.of(group), new Sharding(), false);
    }

    public int count() {
        return shards.size();
    }

    public ShardRouter shard(int number) {
        if (number < 0 || number >= count()) {
            throw new IllegalArgumentException("The shards are 0 to " + (count() - 1) + ", not " + number);
        }
        return of(shards.get(number));
    }

    public ShardRouter shardFor(Object key) {
        KeyType type = ShardKey.typeOf(key);
        if (count() > 1 && !sharding.hasKeyLike(type)) {
            throw new IllegalArgumentException("No command or query has a shard key of the type " + type
                    + ", so this value would select the wrong shard");
        }
        return shard(ShardKey.shardOfKey(key, count()));
    }

    public Mono<Void> close() {
        return ownsClients
                ? awaitHandOver()
                        .thenMany(Flux.fromIterable(shards))
                        .flatMap(shard -> shard.raft.close())
                        .then()
                : Mono.empty();
    }

    /** Waits until the stopping workers have handed over, but not beyond a time limit, as a blocking call may hang. */
    public Mono<Void> awaitHandOver() {
        return Mono.defer(() -> Mono.firstWithSignal(
                Mono.when(workers().map(ConsumerWorker::awaitHandOver).toList()),
                Mono.delay(CloseHooks.LIMIT, shards.get(0).timers).then()));
    }

    /** Stops the workers of the consumers whose names are meant. */
    public Mono<Void> stopWorkers(Predicate<String> isMeant, Duration grace) {
        return Mono.deferContextual(caller -> Mono.when(workers()
                .filter(worker -> isMeant.test(worker.consumer.name()))
                .map(worker -> worker.stop(grace, caller))
                .toList()));
    }

    private Stream<ConsumerWorker<?>> workers() {
        return shards.stream()
                .flatMap(shard -> shard.runningEffects.workers.stream().filter(worker -> worker.worksThrough(shard)));
    }

    public <R> Mono<R> submit(Command<R> command, @Nullable String key) {
        return route(
                command,
                shard -> key == null || shard.targets == null
                        ? shard.submit(command, key)
                        : shard.targets.record(key, shard).then(shard.submit(command, key)));
    }

    /** Passes the shard that owns a command to {@code submit}. A command without a valid shard key is rejected. */
    public <R> Mono<R> route(Command<R> command, Function<Calls, Mono<R>> submit) {
        try {
            return submit.apply(ownerOf(command));
        } catch (IllegalArgumentException invalid) {
            return Mono.error(Calls.rejected(invalid));
        }
    }

    public <R> Mono<R> read(Query<R> query, ReadMode mode) {
        if (count() > 1 && mode instanceof ReadMode.Local) {
            return Mono.error(new RaftException.Rejected(
                    "A read token belongs to one shard: read through shard() or shardFor(), with a token for each shard",
                    null));
        }
        BiFunction<Object, List<R>, R> merge = sharding.mergeOf(query.getClass());
        if (merge != null) {
            return FromShard.<R>collect(count(), shard -> shards.get(shard).read(query, mode))
                    .mapNotNull(answers -> merge.apply(query, answers));
        }
        try {
            return ownerOf(query).read(query, mode);
        } catch (IllegalArgumentException invalid) {
            return Mono.error(Calls.rejected(invalid));
        }
    }

    private Calls ownerOf(Object request) {
        if (count() == 1) {
            return shards.get(0);
        }
        return shards.get(sharding.shardOf(request)
                .orElseThrow(() -> new IllegalArgumentException("The service declares no shard key for "
                        + request.getClass().getName() + ": declare one, or choose a shard with shard()")));
    }

    public <K, V> Flux<Update<K, V>> follow(Table<K, V> table, Range range, @Nullable String position) {
        RowShardKey key = sharding.tables().keyOf(table.name());
        OptionalInt owner = key == null
                ? OptionalInt.empty()
                : key.shardOf(null, RangeKeys.of(range).spec().prefix(), count());
        if (owner.isPresent()) {
            return shard(owner.getAsInt()).follow(table, range, position);
        }
        List<TableFollower<K, V>> followers = shards.stream()
                .map(shard -> new TableFollower<>(shard, table, range))
                .toList();
        return count() == 1 ? followers.get(0).follow(position) : ShardFollower.follow(followers, position);
    }

    public Mono<String> eventPosition(Class<?> type) {
        return FromShard.<String>collect(count(), shard -> new EventSubscription<>(shards.get(shard), type).position())
                .map(positions -> new ShardPositions(positions).toString());
    }

    public <E> Flux<Event<E>> events(Class<E> type, @Nullable String position) {
        if (count() == 1) {
            return new EventSubscription<>(shards.get(0), type).after(position);
        }
        // Even the first event's position must say where every other shard is.
        Mono<String> start = position == null || position.isEmpty() ? eventPosition(type) : Mono.just(position);
        return start.flatMapMany(text -> eventsAfter(type, text));
    }

    private <E> Flux<Event<E>> eventsAfter(Class<E> type, String position) {
        ShardPositions start = ShardPositions.parse(position, count())
                .orElseThrow(() -> new RaftException.ForeignPosition(InvalidValueException.quoted(position)
                        + " is not the position of an event of " + count() + " shards"));
        AtomicReference<ShardPositions> latest = new AtomicReference<>(start);
        return FromShard.<Event<E>>merge(
                        count(),
                        shard -> new EventSubscription<>(shards.get(shard), type)
                                .after(start.byShard().get(shard)))
                .handle((next, sink) -> {
                    ShardPositions after = Objects.requireNonNull(latest.get())
                            .with(next.shard(), next.value().position());
                    latest.set(after);
                    sink.next(new ShardEvent<>(next.value(), after));
                });
    }

    public <E> Mono<Void> consume(
            DurableConsumer<E> consumer,
            ConsumerWorker.@Nullable Parallelism<E> parallelism,
            Function<Delivery<E>, ? extends Publisher<?>> effect) {
        OrderingKey.warnWithoutChoice(consumer);
        return FromShard.<Void>merge(
                        count(), shard -> new ConsumerWorker<>(shards.get(shard), consumer, parallelism, effect).run())
                .then();
    }
}
