package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.compat.UnnumberedChanges;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Watches of one cluster, which continue on another member where they can. A further subscription to one continues
 * after its last change.
 */
final class ResumingWatches {

    private static final Duration FIRST_INDEX_TIMEOUT = Duration.ofSeconds(3);

    private final ClientGateway cluster;
    private final Retries retries;

    ResumingWatches(ClientGateway cluster, Retries retries) {
        this.cluster = cluster;
        this.retries = retries;
    }

    /**
     * Drops what a member that is behind still delivers up to this index. A watch from the next index would instead
     * replay what other clients have done since, or fail because that is compacted.
     */
    Flux<Change<Bytes>> fromNow(long acknowledgedIndex) {
        return new WatchProgress(cluster, cluster.watch(), null)
                .remaining()
                .filter(change -> change.index() > acknowledgedIndex);
    }

    Flux<Change<Bytes>> from(long index) {
        return new WatchProgress(cluster, cluster.watch(index), null)
                .remaining()
                .retryWhen(retries.whileItMayPass());
    }

    Flux<Change<Bytes>> after(WatchPosition position) {
        return new WatchProgress(cluster, Flux.empty(), position).remaining().retryWhen(retries.whileItMayPass());
    }

    Flux<Change<Bytes>> topic(String topic, WatchPosition position) {
        AtomicReference<WatchPosition> last = new AtomicReference<>(position);
        return untilCancelled(() -> cluster.watch(Topics.checked(topic), Objects.requireNonNull(last.get())))
                .doOnNext(event -> last.set(event.position()))
                .retryWhen(retries.whileItMayPass())
                .mapNotNull(TopicEvent::change);
    }

    /**
     * What ends a watch of the cluster that this one has replaced. The log of a restored cluster continues above all
     * earlier indexes, so its watchers have only missed changes; a refused watch tells from where it has them.
     */
    Mono<RaftException> failureAfter(ClusterPin.End end, Scheduler timers) {
        if (end.isRefused()) {
            return Mono.just(new RaftException.Rejected(end.message(), null));
        }
        String message = end.message() + ": read the state, and watch from there";
        Mono<RaftException> foreign = Mono.just(new RaftException.ForeignPosition(message));
        if (!end.isRestored()) {
            return foreign;
        }
        return from(1).next()
                .timeout(FIRST_INDEX_TIMEOUT, Mono.empty(), timers)
                .then(foreign)
                .onErrorResume(
                        RaftException.class,
                        refusal -> refusal instanceof RaftException.Compacted compacted
                                ? Mono.just(new RaftException.Compacted(message, compacted.availableFrom()))
                                : foreign);
    }

    /** A transport may still emit after a cancellation. Such a change must not count as delivered. */
    private static <T> Flux<T> untilCancelled(Supplier<Flux<T>> watch) {
        return UserCodeGuard.from(Flux.defer(watch));
    }

    /** The progress of a watch, which may have to continue on another member. Used by one thread at a time. */
    private static final class WatchProgress {

        private final Flux<Change<Bytes>> beginning;
        private final ClientGateway cluster;
        private @Nullable WatchPosition last;

        /**
         * @param beginning to watch until the first change has come
         * @param last the position before that, if known
         */
        WatchProgress(ClientGateway cluster, Flux<Change<Bytes>> beginning, @Nullable WatchPosition last) {
            this.cluster = cluster;
            this.beginning = beginning;
            this.last = last;
        }

        /** The changes after the latest one. */
        Flux<Change<Bytes>> remaining() {
            return untilCancelled(() -> last == null ? beginning : cluster.watch(last))
                    .map(change -> UnnumberedChanges.numbered(change, last))
                    .doOnNext(change -> last = change.position());
        }
    }
}
