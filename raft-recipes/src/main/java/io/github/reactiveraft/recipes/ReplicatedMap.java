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
 * A map, sorted by its keys of up to 1,024 characters. A time to live is 1 ms to 3,650 days of the log's time; each
 * write replaces it, and one without makes the key stay.
 *
 * <p>{@link #withPrefix}, {@link #from}, {@link #after}, {@link #before} and {@link #only} give a part of the map. All
 * methods of a part see only its keys, and fail with {@link IllegalArgumentException} for another key. Keys are ordered
 * as by {@link String#compareTo}.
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

    /** The part whose keys start with this. Its keys keep the prefix. */
    public ReplicatedMap<V> withPrefix(String prefix) {
        Limits.checkText(prefix);
        return part(range.withPrefix(prefix));
    }

    /** The part with this key and all greater ones. */
    public ReplicatedMap<V> from(String key) {
        Limits.checkText(key);
        return part(range.from(key));
    }

    /** The part with all keys that are greater than this one, such as a {@link MapPage#cursor}. */
    public ReplicatedMap<V> after(String key) {
        Limits.checkText(key);
        return part(range.from(key + '\0'));
    }

    /** The part with all keys that are less than this one. */
    public ReplicatedMap<V> before(String key) {
        Limits.checkText(key);
        return part(range.before(key));
    }

    /** The part with just this key, for {@link #watch} or {@link #cache}. */
    public ReplicatedMap<V> only(String key) {
        Limits.checkText(key);
        return part(range.from(range.checked(key)).before(key + '\0'));
    }

    /** Empty if the key has no value. */
    public Mono<Versioned<V>> get(String key) {
        return client.read(() -> new MapRules.Get(nameFor(key), key))
                .flatMapIterable(MapRules.Page::entries)
                .singleOrEmpty()
                .flatMap(UserCodeBoundary.calling(this::decode))
                .as(UserCodeBoundary::around);
    }

    /** Returns the new version. */
    public Mono<Long> put(String key, V value) {
        return write(() -> command(key, MapRules.ANY, value, 0));
    }

    /** Returns the new version. */
    public Mono<Long> put(String key, V value, Duration timeToLive) {
        return write(() -> command(key, MapRules.ANY, value, millis(timeToLive)));
    }

    /** Returns the new version; empty if the key has a value. */
    public Mono<Long> putIfAbsent(String key, V value) {
        return write(() -> command(key, MapRules.ABSENT, value, 0));
    }

    /** Returns the new version; empty if the key has a value. */
    public Mono<Long> putIfAbsent(String key, V value, Duration timeToLive) {
        return write(() -> command(key, MapRules.ABSENT, value, millis(timeToLive)));
    }

    /** Returns the new version; empty if the key does not have the given one. */
    public Mono<Long> replace(String key, long version, V value) {
        return write(() -> command(key, checked(version), value, 0));
    }

    /** Returns the new version; empty if the key does not have the given one. */
    public Mono<Long> replace(String key, long version, V value, Duration timeToLive) {
        return write(() -> command(key, checked(version), value, millis(timeToLive)));
    }

    /** Writes if the key has a value with the same encoding as the expected one; returns whether it did. */
    public Mono<Boolean> compareAndSet(String key, V expected, V value) {
        return write(() -> new MapRules.PutIfEqual(encode(expected), command(key, MapRules.ANY, value, 0)))
                .hasElement()
                .as(UserCodeBoundary::around);
    }

    /**
     * Writes a key that the cluster removes when the session of these {@link Recipes} ends, also if it is lost while
     * the process lives. Any later write of the key, by any client, ends that link. Returns the new version.
     */
    public Mono<Long> putEphemeral(String key, V value) {
        return new MapTransaction(client, sessions)
                .putEphemeral(this, key, value)
                .commit();
    }

    /** Like {@link #putEphemeral}; empty if the key has a value. */
    public Mono<Long> putEphemeralIfAbsent(String key, V value) {
        return new MapTransaction(client, sessions)
                .ifAbsent(this, key)
                .putEphemeral(this, key, value)
                .commit();
    }

    /**
     * Writes an {@link #putEphemeral ephemeral key} now, and again after each loss of the session. It waits through
     * outages. A cancellation removes the key, unless somebody has written it since.
     *
     * @return the version of each write, or only the latest for a slow subscriber; never completes
     */
    public Flux<Long> keepEphemeral(String key, V value) {
        return UserCodeBoundary.around(Flux.defer(
                () -> new KeptKey(client, new TransactionRules.Put(nameFor(key), key, encode(value), 0, true))
                        .keep(sessions)));
    }

    /** Returns whether the key had a value. */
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

    /** All entries in the order of their keys. They are read in pages, so later ones may be of a later moment. */
    public Flux<Map.Entry<String, Versioned<V>>> entries() {
        return pages().concatMapIterable(MapRules.Page::entries, 1)
                .concatMap(UserCodeBoundary.calling(stored -> Map.entry(stored.text(), decode(stored))))
                .as(UserCodeBoundary::around);
    }

    /** The number of keys. The cluster does not have to read them for that. */
    public Mono<Long> size() {
        return client.read(() -> new MapRangeRules.Count(name, range))
                .map(Numeric::value)
                .as(UserCodeBoundary::around);
    }

    /**
     * The first entries, all of one moment. A page ends early when its entries count as 256 KiB.
     *
     * @param limit the most entries, 1 to 1,000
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
     * Makes a copy in this process that keeps itself up to date. It waits through outages, and emits the copy when that
     * is complete. Each subscription makes a new one, which the subscriber must close.
     */
    public Mono<MapCache<V>> cache() {
        return MapCache.open(client, this, name);
    }

    /**
     * The present entries, and then every later change, once and in order: enough to keep a copy of the map. For a part
     * of a map, the client receives the changes of the whole map, and drops the others without decoding their values.
     *
     * @return ends with {@link RaftException.Compacted} if changes were missed, or with another {@link RaftException}
     *     if no member that it can watch has a leader. Then drop the copy, and subscribe again
     */
    public Flux<MapChange<V>> watch() {
        return watch(present -> present);
    }

    /**
     * Like {@link #watch()}, for a subscriber that has to know where the present entries end.
     *
     * @param present transforms them; {@code doOnComplete}, for example, tells when a copy is ready, and {@code present
     *     -> Flux.empty()} leaves only the changes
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
