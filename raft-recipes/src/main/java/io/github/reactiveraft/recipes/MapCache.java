package io.github.reactiveraft.recipes;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A local copy of a {@link ReplicatedMap}, which keeps itself up to date until it is closed. Get it from
 * {@link ReplicatedMap#cache}. If it may have missed a change, it reloads the map and replaces all entries in one step.
 * Until then, it serves the old entries, and {@link #isCurrent} is false.
 *
 * <p>Its reads are not linearizable: a change arrives a moment after it was acknowledged, and those of a transaction
 * arrive one by one. It is thread-safe, and no method blocks. All callers get the same value objects, so do not modify
 * them.
 *
 * @param <V> values
 */
public final class MapCache<V> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MapCache.class);

    /** No change has this version, so it can mark the end of the entries that a watch begins with. */
    private static final long LOADED = 0;

    private final RecipeClient client;
    private final ReplicatedMap<V> map;
    private final String name;
    private final Disposable.Swap following = Disposables.swap();

    /** Emitted to under this object's lock. Its subscribers only hand over to the timers. */
    private final Sinks.Many<MapCache<V>> updates = Sinks.many().replay().latest();

    /** Written under this object's lock. */
    private volatile Copy<V> copy = Copy.empty();

    private volatile boolean hasLoaded;
    private boolean hasEnded;
    private boolean hasWarned;

    private record Copy<V>(TreePMap<String, Versioned<V>> entries, boolean isCurrent) {
        static <V> Copy<V> empty() {
            return new Copy<>(TreePMap.<String, Versioned<V>>empty(), false);
        }

        Copy<V> after(MapChange<V> change) {
            if (change.version() == LOADED) {
                return new Copy<>(entries, true);
            }
            return new Copy<>(
                    change.value()
                            .map(value -> entries.plus(change.key(), new Versioned<>(value, change.version())))
                            .orElseGet(() -> entries.minus(change.key())),
                    isCurrent);
        }
    }

    private MapCache(RecipeClient client, ReplicatedMap<V> map, String name) {
        this.client = client;
        this.map = map;
        this.name = LogSanitizer.printable(name);
    }

    /** Emits a cache when it is complete. Closes it unless the subscriber gets it. */
    static <V> Mono<MapCache<V>> open(RecipeClient client, ReplicatedMap<V> map, String name) {
        Mono<MapCache<V>> loaded = Mono.defer(() -> {
            MapCache<V> cache = new MapCache<>(client, map, name);
            AtomicBoolean isDecided = new AtomicBoolean();
            cache.start();
            return cache.updates()
                    .next()
                    .filter(complete -> isDecided.compareAndSet(false, true))
                    .doOnCancel(() -> {
                        if (isDecided.compareAndSet(false, true)) {
                            cache.close();
                        }
                    });
        });
        return UserCodeBoundary.around(loaded, MapCache::close);
    }

    /**
     * Returns the cached value of a key with its version, or empty if the cache has no such key.
     *
     * @throws IllegalArgumentException if the key is outside the part of the map that is copied
     */
    public Optional<Versioned<V>> get(String key) {
        map.nameFor(key);
        return Optional.ofNullable(copy.entries().get(key));
    }

    /** Returns an immutable snapshot of the cached entries, sorted by key. This is cheap, because nothing is copied. */
    public SortedMap<String, Versioned<V>> entries() {
        // The library's firstEntry and lastEntry throw if the map is empty, so it must not pass as a NavigableMap.
        return Collections.unmodifiableSortedMap(copy.entries());
    }

    /**
     * Whether the copy is complete and its watch is running. It is false from the failure of the watch until the map is
     * read again, and after the cache has ended. If the cluster becomes unreachable, it can take up to the client's
     * timeout until this becomes false.
     */
    public boolean isCurrent() {
        return copy.isCurrent();
    }

    /**
     * Emits this cache now, and after each change of its entries or of {@link #isCurrent}. A slow subscriber gets
     * several changes as one, and does not hold the cache up.
     *
     * @return completes at {@link #close}; ends with {@link RaftException.Closed} or {@link RaftException.Fatal} if the
     *     client or node has ended
     */
    public Flux<MapCache<V>> updates() {
        return UserCodeBoundary.around(updates.asFlux().onBackpressureLatest().publishOn(client.timers(), 1));
    }

    /** Stops following the map. The entries stay readable. Further calls do nothing. */
    @Override
    public void close() {
        end(null);
    }

    private void start() {
        following.update(Flux.merge(copies(), clusterChange())
                .doOnNext(this::advance)
                // Reactor would throw an Error at the sender of the signal.
                .onErrorMap(
                        Error.class, thrown -> new IllegalStateException("The codec of " + name + " failed", thrown))
                .doOnError(this::interrupt)
                // A complete read does not shorten the pause again: the watch may fail right after each one.
                .retryWhen(client.throughOutages().transientErrors(false).filter(this::isRetried))
                .subscribe(current -> {}, this::end));
    }

    /** Each subscription starts from nothing, so keys that were removed during a gap are gone afterwards. */
    private Flux<Copy<V>> copies() {
        return map.watch(present -> present.concatWithValues(new MapChange<V>("", Optional.empty(), LOADED, false)))
                .scan(Copy.<V>empty(), Copy::after)
                .filter(Copy::isCurrent);
    }

    /** A watch that begins just after the change would wait for an index of the old cluster, and not fail. */
    private Mono<Copy<V>> clusterChange() {
        return client.clusterIds()
                .distinctUntilChanged()
                .skip(1)
                .next()
                .flatMap(id -> Mono.error(new RaftException.ForeignPosition("The cluster is now " + id)));
    }

    /** Once the application has the cache, it outlasts also a value that cannot be decoded, or a missing permission. */
    private boolean isRetried(Throwable failure) {
        return hasLoaded ? !RecipeClient.hasEnded(failure) : RecipeClient.mayPass(failure);
    }

    private synchronized void advance(Copy<V> next) {
        if (!hasEnded) {
            hasLoaded = true;
            hasWarned = false;
            copy = next;
            updates.emitNext(this, FAIL_FAST);
        }
    }

    private synchronized void interrupt(Throwable failure) {
        if (hasLoaded && !hasWarned && !RecipeClient.mayPass(failure) && !RecipeClient.hasEnded(failure)) {
            hasWarned = true;
            LOG.warn("The cache of {} is not current, and tries again: {}", name, LogSanitizer.printable(failure));
        }
        markStale();
    }

    private void end(@Nullable Throwable failure) {
        following.dispose();
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            markStale();
            hasEnded = true;
            if (failure == null) {
                updates.emitComplete(FAIL_FAST);
            } else {
                updates.emitError(failure, FAIL_FAST);
            }
        }
    }

    private void markStale() {
        if (copy.isCurrent()) {
            copy = new Copy<>(copy.entries(), false);
            updates.emitNext(this, FAIL_FAST);
        }
    }
}
