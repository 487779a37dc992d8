package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.session.PayloadCodec;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;

/**
 * The watches of the application on this node. Each watcher gets values of its own, as a remote one does, so that it
 * cannot modify what the ring or the state keeps. From any thread.
 *
 * @param acknowledgedIndex up to which the application has results that this replica may not have applied yet
 */
public record LocalWatches<R>(WatchRegistry<R> registry, Supplier<Codec<R>> codec, LongSupplier acknowledgedIndex) {

    public Flux<Change<R>> watch() {
        return Flux.defer(() -> {
            long acknowledged = acknowledgedIndex.getAsLong();
            return registry.watch()
                    .filter(change -> change.index() > acknowledged)
                    .map(this::unshared);
        });
    }

    public Flux<Change<R>> watch(long fromIndex) {
        return registry.watch(fromIndex).map(this::unshared);
    }

    public Flux<Change<R>> watch(WatchPosition position) {
        return registry.watch(position).map(this::unshared);
    }

    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return registry.watch(topic, position).map(this::unshared);
    }

    private Change<R> unshared(Change<R> change) {
        return new Change<>(change.index(), PayloadCodec.unshared(codec, change.value()), change.position());
    }
}
