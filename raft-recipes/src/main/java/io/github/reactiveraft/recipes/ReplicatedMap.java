package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A map, sorted by its keys of up to 1,024 characters. A time to live is 1 ms to 3,650 days of the log's time; each
 * write replaces it, and one without makes the key stay.
 *
 * @param <V> values, up to 1 MiB each
 */
public final class ReplicatedMap<V> {

    /** Changes that wait in the client; each may be as large as a value. */
    private static final int PREFETCH = 32;

    private final RecipeClient client;
    private final String name;
    private final Codec<V> codec;

    ReplicatedMap(RecipeClient client, String name, Codec<V> codec) {
        this.client = client;
        this.name = name;
        this.codec = codec;
    }

    /** Empty if the key has no value. */
    public Mono<Versioned<V>> get(String key) {
        return client.read(() -> new MapRules.Get(name, key))
                .flatMapIterable(MapRules.Page::entries)
                .singleOrEmpty()
                .flatMap(UserCodeBoundary.calling(this::decode));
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
        return write(() ->
                        new MapRules.PutIfEqual(EncodedValue.of(codec, expected), command(key, MapRules.ANY, value, 0)))
                .hasElement();
    }

    /** Returns whether the key had a value. */
    public Mono<Boolean> remove(String key) {
        return write(() -> new MapRules.Remove(name, key, MapRules.ANY)).hasElement();
    }

    /** Removes the key if it has this version; returns whether it did. */
    public Mono<Boolean> remove(String key, long version) {
        return write(() -> new MapRules.Remove(name, key, checked(version))).hasElement();
    }

    /** All entries in the order of their keys. They are read in pages, so later ones may be of a later moment. */
    public Flux<Map.Entry<String, Versioned<V>>> entries() {
        return pages().concatMapIterable(MapRules.Page::entries, 1)
                .concatMap(UserCodeBoundary.calling(stored -> Map.entry(stored.text(), decode(stored))))
                .as(UserCodeBoundary::around);
    }

    /**
     * The present entries, and then every later change, once and in order: enough to keep a copy of the map.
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
                    .publish(
                            later -> UserCodeBoundary.around(Flux.defer(() -> present.apply(entries)))
                                    .concatWith(later.filter(change -> isNews(change, readAt))
                                            .concatMap(UserCodeBoundary.calling(
                                                    change -> change(change.value(), change.index())))),
                            PREFETCH);
        }));
    }

    private static boolean isNews(Change<RecipeMessage> change, NavigableMap<String, Long> readAt) {
        String key = change.value() instanceof MapRules.Removed removed
                ? removed.key()
                : ((MapRules.Stored) change.value()).text();
        return change.index() > Objects.requireNonNull(readAt.floorEntry(key)).getValue();
    }

    private Flux<MapRules.Page> pages() {
        return page("").expand(page -> page.hasMore() ? page(page.next()) : Mono.empty());
    }

    private Mono<MapRules.Page> page(String from) {
        return client.read(() -> new MapRules.Scan(name, from));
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
        return new MapRules.Put(name, key, expected, EncodedValue.of(codec, value), timeToLive);
    }

    private Mono<Long> write(Supplier<Command<Numeric>> command) {
        return client.submit(command).map(Numeric::value).filter(version -> version > 0);
    }

    private static long checked(long version) {
        Limits.check("A version", version, 1, Long.MAX_VALUE);
        return version;
    }

    private static long millis(Duration timeToLive) {
        return Limits.millis("The time to live", timeToLive, Duration.ofMillis(1), Limits.LONGEST_TIME);
    }
}
