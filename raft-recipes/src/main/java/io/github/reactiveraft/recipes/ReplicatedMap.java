package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SubscriberHooks;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A distributed map with string keys of up to 1,024 characters, sorted as by {@link String#compareTo}. Get it from
 * {@link Recipes#map}.
 *
 * <p>A key can have a time to live of 1 ms to 3,650 days, measured by the cluster's clock (the log time). Each write
 * replaces the key's time to live, so after a write without one, the key no longer expires.
 *
 * <p>{@link #withPrefix}, {@link #from}, {@link #after}, {@link #before} and {@link #only} return a view of a part of
 * the map. The methods of a view see only its keys, and fail with {@link IllegalArgumentException} for any other key.
 *
 * @param <V> values, up to 1 MiB each
 */
public final class ReplicatedMap<V> {

    /** Changes that wait in the client; each may be as large as a value. */
    private static final int PREFETCH = 4;

    private final RecipeClient client;
    private final LeaseAcquirer sessions;
    private final String name;
    private final Codec<V> codec;
    private final KeyRange range;

    ReplicatedMap(RecipeClient client, LeaseAcquirer sessions, String name, Codec<V> codec, KeyRange range) {
        this.client = client;
        this.sessions = sessions;
        this.name = name;
        this.codec = codec;
        this.range = range;
    }

    /** Returns a view of the keys that start with this prefix. The prefix is not stripped from the keys. */
    public ReplicatedMap<V> withPrefix(String prefix) {
        Limits.checkText(prefix);
        return part(range.withPrefix(prefix));
    }

    /** Returns a view of the keys that are greater than or equal to this one. */
    public ReplicatedMap<V> from(String key) {
        Limits.checkText(key);
        return part(range.from(key));
    }

    /**
     * Returns a view of the keys that are greater than this one. Pass a {@link MapPage#cursor} to read the next page.
     */
    public ReplicatedMap<V> after(String key) {
        Limits.checkText(key);
        return part(range.from(key + '\0'));
    }

    /** Returns a view of the keys that are less than this one. */
    public ReplicatedMap<V> before(String key) {
        Limits.checkText(key);
        return part(range.before(key));
    }

    /** Returns a view of only this key, so that you can {@link #watch} or {@link #cache} a single key. */
    public ReplicatedMap<V> only(String key) {
        Limits.checkText(key);
        return part(range.from(range.checked(key)).before(key + '\0'));
    }

    /** Reads the value of a key with its version. Completes empty if the key has no value. */
    public Mono<Versioned<V>> get(String key) {
        return client.read(() -> new MapRules.Get(nameFor(key), key))
                .flatMapIterable(MapRules.Page::entries)
                .singleOrEmpty()
                .flatMap(UserCodeBoundary.calling(this::decode))
                .as(UserCodeBoundary::around);
    }

    /** Writes a value that does not expire, and emits the key's new version. */
    public Mono<Long> put(String key, V value) {
        return write(() -> command(key, MapRules.ANY, value, 0));
    }

    /** Writes a value that expires after the time to live, and emits the key's new version. */
    public Mono<Long> put(String key, V value, Duration timeToLive) {
        return write(() -> command(key, MapRules.ANY, value, millis(timeToLive)));
    }

    /** Writes a value only if the key has none. Emits the new version, or completes empty if the key has a value. */
    public Mono<Long> putIfAbsent(String key, V value) {
        return write(() -> command(key, MapRules.ABSENT, value, 0));
    }

    /**
     * Writes a value with a time to live, only if the key has no value. Emits the new version, or completes empty if
     * the key has a value.
     */
    public Mono<Long> putIfAbsent(String key, V value, Duration timeToLive) {
        return write(() -> command(key, MapRules.ABSENT, value, millis(timeToLive)));
    }

    /**
     * Writes a value only if the key has the given version. Emits the new version, or completes empty if the key is
     * absent or has another version.
     */
    public Mono<Long> replace(String key, long version, V value) {
        return write(() -> command(key, checked(version), value, 0));
    }

    /**
     * Writes a value with a time to live, only if the key has the given version. Emits the new version, or completes
     * empty if the key is absent or has another version.
     */
    public Mono<Long> replace(String key, long version, V value, Duration timeToLive) {
        return write(() -> command(key, checked(version), value, millis(timeToLive)));
    }

    /**
     * Writes a value only if the key's current value equals the expected one, and emits whether it did. Values are
     * compared by their encoded bytes.
     */
    public Mono<Boolean> compareAndSet(String key, V expected, V value) {
        return write(() -> new MapRules.PutIfEqual(encode(expected), command(key, MapRules.ANY, value, 0)))
                .hasElement()
                .as(UserCodeBoundary::around);
    }

    /**
     * Writes an ephemeral key, and emits its new version. The cluster removes the key when the session of this
     * {@link Recipes} instance ends, even if the session is lost while the process is still running. Any later write of
     * the key, by any client, replaces this tie to the session.
     */
    public Mono<Long> putEphemeral(String key, V value) {
        return new MapTransaction(client, sessions)
                .putEphemeral(this, key, value)
                .commit();
    }

    /**
     * Writes an {@link #putEphemeral ephemeral key} only if the key has no value. Emits the new version, or completes
     * empty if the key has a value.
     */
    public Mono<Long> putEphemeralIfAbsent(String key, V value) {
        return new MapTransaction(client, sessions)
                .ifAbsent(this, key)
                .putEphemeral(this, key, value)
                .commit();
    }

    /**
     * Writes an {@link #putEphemeral ephemeral key} now, and again after each loss of the session. If the cluster is
     * unavailable, it waits. A cancellation removes the key, unless somebody has written it since.
     *
     * @return the version of each write, or only the latest for a slow subscriber; never completes
     */
    public Flux<Long> keepEphemeral(String key, V value) {
        return UserCodeBoundary.around(Flux.defer(
                () -> new KeptKey(client, new TransactionRules.Put(nameFor(key), key, encode(value), 0, true))
                        .keep(sessions)));
    }

    /** Removes the key, and emits whether it had a value. */
    public Mono<Boolean> remove(String key) {
        return write(() -> new MapRules.Remove(nameFor(key), key, MapRules.ANY))
                .hasElement()
                .as(UserCodeBoundary::around);
    }

    /** Removes the key if it has this version; returns whether it did. */
    public Mono<Boolean> remove(String key, long version) {
        return write(() -> new MapRules.Remove(nameFor(key), key, checked(version)))
                .hasElement()
                .as(UserCodeBoundary::around);
    }

    /** Emits all entries, sorted by key. They are read in pages, so the result is not a snapshot of one moment. */
    public Flux<Map.Entry<String, Versioned<V>>> entries() {
        return pages().concatMapIterable(MapRules.Page::entries, 1)
                .concatMap(UserCodeBoundary.calling(stored -> Map.entry(stored.text(), decode(stored))))
                .as(UserCodeBoundary::around);
    }

    /**
     * Emits the number of keys. The cluster does not have to scan the keys to count them, unless this is a view of a
     * part of the map and the recipes are stored on disk.
     */
    public Mono<Long> size() {
        return client.read(() -> new MapRangeRules.Count(name, range))
                .map(Numeric::value)
                .as(UserCodeBoundary::around);
    }

    /**
     * Reads the first entries of this map or view, all at the same moment. A page ends early when its entries reach 256
     * KiB. To read the next page, pass its {@link MapPage#cursor} to {@link #after}.
     *
     * @param limit the maximum number of entries, 1 to 1,000
     */
    public Mono<MapPage<V>> page(int limit) {
        return read(range, limit)
                .flatMap(UserCodeBoundary.calling(page -> {
                    NavigableMap<String, Versioned<V>> entries = new TreeMap<>();
                    page.entries().forEach(stored -> entries.put(stored.text(), decode(stored)));
                    return new MapPage<>(entries, page.hasMore());
                }))
                .as(UserCodeBoundary::around);
    }

    /**
     * Creates a local cache of this map that keeps itself up to date, and emits it when it is fully loaded. If the
     * cluster is unavailable, it waits. Each subscription creates a new cache, which the subscriber must close.
     */
    public Mono<MapCache<V>> cache() {
        return MapCache.open(client, this, name);
    }

    /**
     * Emits the current entries, and then every later change, once and in order. That is enough to keep a copy of the
     * map. For a view of a part of the map, the client receives the changes of the whole map, and drops the others
     * without decoding their values.
     *
     * @return ends with {@link RaftException.Compacted} if changes were missed, or with another {@link RaftException}
     *     if no member that the client can watch has a leader. Then discard your copy, and subscribe again
     */
    public Flux<MapChange<V>> watch() {
        return watch(present -> present);
    }

    /**
     * Watches the map like {@link #watch()}, but lets you treat the initial entries differently from later changes.
     *
     * @param present transforms the stream of initial entries. For example, add {@code doOnComplete} to learn when they
     *     are all loaded, or return {@code Flux.empty()} to get only the changes
     */
    public Flux<MapChange<V>> watch(UnaryOperator<Flux<MapChange<V>>> present) {
        return UserCodeBoundary.around(client.currentIndex().flatMapMany(start -> {
            // From each key on, the index up to which the pages have the changes. Those of unread keys all count.
            NavigableMap<String, Long> readAt = new ConcurrentSkipListMap<>(Map.of("", start));
            Flux<MapChange<V>> entries = pages().doOnNext(page -> {
                        readAt.put(page.from(), page.index());
                        if (page.hasMore()) {
                            readAt.put(page.next(), start);
                        }
                    })
                    .concatMapIterable(MapRules.Page::entries, 1)
                    .concatMap(UserCodeBoundary.calling(stored -> change(stored, stored.version())));
            // The watch begins at once: a member keeps the position only of a watcher that it knows.
            return client.watchAfter(name, start)
                    .transform(client::failWhenStale)
                    .transform(this::withinRange)
                    .publish(
                            later -> UserCodeBoundary.around(Flux.defer(() -> SubscriberHooks.restoredFor(
                                            present.apply(UserCodeBoundary.around(entries)))))
                                    .concatWith(later.filter(change -> isNews(change, readAt))
                                            .concatMap(UserCodeBoundary.calling(
                                                    change -> change(change.value(), change.index())))),
                            PREFETCH);
        }));
    }

    /** The name in the cluster. Throws {@link IllegalArgumentException} for a key that this part cannot have. */
    String nameFor(String key) {
        range.checked(key);
        return name;
    }

    boolean isOf(RecipeClient other) {
        return client == other;
    }

    EncodedValue encode(V value) {
        return EncodedValue.of(codec, value);
    }

    private ReplicatedMap<V> part(KeyRange keys) {
        return new ReplicatedMap<>(client, sessions, name, codec, keys);
    }

    /** Other keys are dropped before any buffer, so they do not make a slow subscriber fall behind. */
    private Flux<Change<RecipeMessage>> withinRange(Flux<Change<RecipeMessage>> changes) {
        // Without the rate limit, each dropped change would cost a request. Unless it is hidden, the filter is
        // fused with the next buffer, and runs only when the subscriber asks.
        return range.equals(KeyRange.ALL)
                ? changes
                : changes.limitRate(PREFETCH)
                        .filter(change -> range.contains(keyOf(change)))
                        .hide();
    }

    private static boolean isNews(Change<RecipeMessage> change, NavigableMap<String, Long> readAt) {
        return change.index()
                > Objects.requireNonNull(readAt.floorEntry(keyOf(change))).getValue();
    }

    private static String keyOf(Change<RecipeMessage> change) {
        return change.value() instanceof MapRules.Removed removed
                ? removed.key()
                : ((MapRules.Stored) change.value()).text();
    }

    private Flux<MapRules.Page> pages() {
        return pageFrom("").expand(page -> page.hasMore() ? pageFrom(page.next()) : Mono.empty());
    }

    private Mono<MapRules.Page> pageFrom(String from) {
        return range.equals(KeyRange.ALL)
                ? client.read(() -> new MapRules.Scan(name, from))
                : read(range.from(from), Limits.PAGE_ENTRIES);
    }

    private Mono<MapRules.Page> read(KeyRange keys, int limit) {
        return UserCodeBoundary.around(Mono.fromSupplier(() -> new MapRangeRules.Read(name, keys, limit))
                .flatMap(query -> client.read(() -> query)
                        .onErrorResume(failure -> LegacyMapRanges.instead(client, query, failure))));
    }

    private MapChange<V> change(RecipeMessage event, long index) {
        if (event instanceof MapRules.Removed removed) {
            return new MapChange<>(removed.key(), Optional.empty(), index, removed.isExpired());
        }
        MapRules.Stored stored = (MapRules.Stored) event;
        return new MapChange<>(stored.text(), Optional.of(decode(stored).value()), index, false);
    }

    private Versioned<V> decode(MapRules.Stored stored) {
        return new Versioned<>(codec.decode(stored.value().buffer()), stored.version());
    }

    private MapRules.Put command(String key, long expected, V value, long timeToLive) {
        return new MapRules.Put(nameFor(key), key, expected, encode(value), timeToLive);
    }

    private Mono<Long> write(Supplier<Command<Numeric>> command) {
        return client.submit(command)
                .map(Numeric::value)
                .filter(version -> version > 0)
                .as(UserCodeBoundary::around);
    }

    static long checked(long version) {
        Limits.check("A version", version, 1, Long.MAX_VALUE);
        return version;
    }

    static long millis(Duration timeToLive) {
        return Limits.millis("The time to live", timeToLive, Duration.ofMillis(1), Limits.LONGEST_TIME);
    }
}
