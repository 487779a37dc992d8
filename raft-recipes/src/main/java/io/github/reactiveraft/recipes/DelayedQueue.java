package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.recipes.Messages.Numeric;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A queue that delivers each item at least once, to one consumer at a time, and not before its time. Items are taken in
 * the order in which they became ready.
 *
 * @param <T> values, up to 1 MiB each
 */
public final class DelayedQueue<T> {

    private static final Logger LOG = LoggerFactory.getLogger(DelayedQueue.class);

    private final RecipeClient client;
    private final Leases leases;
    private final String name;
    private final Codec<T> codec;

    DelayedQueue(RecipeClient client, Leases leases, String name, Codec<T> codec) {
        this.client = client;
        this.leases = leases;
        this.name = name;
        this.codec = codec;
    }

    /** Adds an item that is ready at once; returns its id. */
    public Mono<Long> offer(T value) {
        return offer(value, Duration.ZERO);
    }

    /** Adds an item that is ready after this much of the log's time, up to 3,650 days; returns its id. */
    public Mono<Long> offer(T value, Duration delay) {
        return client.submit(() -> new QueueRules.Offer(name, Blob.of(codec, value), Limits.millis("The delay", delay)))
                .map(Numeric::value);
    }

    /**
     * Takes one item after the other and handles it, until the subscriber cancels; also through outages. Subscribe
     * several times to handle several at once.
     *
     * <p>An item is removed when its handler completes. If the handler or the codec fails, that is logged, and the item
     * comes again after the delay. If the session is lost or the subscriber cancels, the handler is cancelled, and the
     * item gets its old place.
     *
     * @return each item whose removal the cluster has confirmed
     */
    public Flux<Delivery<T>> consume(Duration retryDelay, Function<Delivery<T>, ? extends Publisher<?>> handler) {
        return Mono.fromSupplier(() -> Limits.millis("The delay", retryDelay))
                .repeat()
                .concatMap(delay -> leases.using(
                        new QueueRules.NextItem(name), leases.forever(), lease -> deliver(lease, delay, handler)));
    }

    private Flux<Delivery<T>> deliver(
            Lease lease, long retryDelay, Function<Delivery<T>, ? extends Publisher<?>> handler) {
        Flux<Optional<Delivery<T>>> handled = client.read(
                        () -> new QueueRules.Fetch(lease.session().id(), lease.claim()))
                .retryWhen(client.throughOutages())
                .flatMapIterable(QueueRules.Fetched::items)
                .filter(item -> lease.isHeld())
                .concatMap(item -> handle(item, lease.token(), handler).singleOptional());
        return lease.guard(held -> handled)
                .singleOrEmpty()
                // The item goes back with the session, whose loss is logged.
                .onErrorComplete(LeaseLostException.class)
                .filterWhen(done -> settle(lease, done.isPresent(), retryDelay))
                .flatMapMany(Mono::justOrEmpty);
    }

    /** Empty if it has failed. */
    private Mono<Delivery<T>> handle(
            QueueRules.Item item, long token, Function<Delivery<T>, ? extends Publisher<?>> handler) {
        return Mono.fromSupplier(() ->
                        new Delivery<>(item.id(), codec.decode(item.value().buffer()), item.attempts(), token))
                .flatMap(delivery -> Flux.from(handler.apply(delivery)).then(Mono.just(delivery)))
                .doOnError(failure -> LOG.warn(
                        "{} item={} attempt={} has failed, and comes again", name, item.id(), item.attempts(), failure))
                .onErrorComplete();
    }

    /**
     * Returns whether the cluster has confirmed it. The session knows the claim until then, or a renewal would release
     * it.
     */
    private Mono<Boolean> settle(Lease lease, boolean isDone, long retryDelay) {
        lease.end();
        return lease.session()
                .insist(new QueueRules.Settle(lease.session().id(), lease.claim(), isDone, retryDelay))
                .map(item -> item.value() > 0)
                .doFinally(signal -> lease.session().forget(lease.claim()))
                .cache();
    }
}
