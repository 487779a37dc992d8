package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SubscriberHooks;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A queue that delivers each item at least once, to one consumer at a time, and not before its delay has passed. Items
 * are taken in the order in which they became ready. Get it from {@link Recipes#queue}.
 *
 * @param <T> values, up to 1 MiB each
 */
public final class DelayedQueue<T> {

    private static final Logger LOG = LoggerFactory.getLogger(DelayedQueue.class);

    /** An item whose move was refused is not handled, so nothing else would slow its consumer down. */
    private static final long LEAST_MILLIS_BETWEEN_MOVES = 5_000;

    private final RecipeClient client;
    private final LeaseAcquirer leases;
    private final String name;
    private final Codec<T> codec;

    private final long deliveryLimit;
    private final String deadLetters;

    DelayedQueue(RecipeClient client, LeaseAcquirer leases, String name, Codec<T> codec) {
        this(client, leases, name, codec, Long.MAX_VALUE, name);
    }

    private DelayedQueue(
            RecipeClient client,
            LeaseAcquirer leases,
            String name,
            Codec<T> codec,
            long deliveryLimit,
            String deadLetters) {
        this.deliveryLimit = deliveryLimit;
        this.deadLetters = deadLetters;
        this.client = client;
        this.leases = leases;
        this.name = name;
        this.codec = codec;
    }

    /** Adds an item that can be delivered at once, and emits its id. */
    public Mono<Long> offer(T value) {
        return offer(value, Duration.ZERO);
    }

    /**
     * Adds an item that can be delivered after a delay, and emits its id.
     *
     * @param delay up to 3,650 days, measured by the cluster's clock (the log time)
     */
    public Mono<Long> offer(T value, Duration delay) {
        return client.submit(() ->
                        new QueueRules.Offer(name, EncodedValue.of(codec, value), Limits.millis("The delay", delay)))
                .map(Numeric::value)
                .as(UserCodeBoundary::around);
    }

    /**
     * Removes the item with this id if it is ready or delayed, and emits whether it did. The result is false if a
     * consumer is handling the item, or if it is no longer in the queue.
     */
    public Mono<Boolean> cancel(long id) {
        return client.submit(() -> new QueueSizeAndRemovalRules.Cancel(name, id))
                .map(removed -> removed.value() > 0)
                .as(UserCodeBoundary::around);
    }

    /**
     * Removes all items that are ready or delayed, and emits their number. This is not atomic: it removes batches of
     * 10,000 items, so items that are offered meanwhile may be removed too. If a batch after the first one fails, the
     * error is {@link RaftException.OutcomeUnknown}.
     */
    public Mono<Long> clear() {
        Mono<Long> batch =
                client.submit(() -> new QueueSizeAndRemovalRules.Clear(name)).map(Numeric::value);
        Mono<Long> laterBatch = batch.onErrorMap(
                failure -> failure instanceof RaftException refusal && refusal.isDefinitelyNotDone(),
                refusal -> new RaftException.OutcomeUnknown(
                        "Only some items were removed: " + refusal.getMessage(), refusal));
        return batch.concatWith(laterBatch.repeat())
                .takeUntil(count -> count < QueueSizeAndRemovalRules.MOST_CLEARED)
                .reduce(Long::sum)
                .as(UserCodeBoundary::around);
    }

    /** Counts the items that are ready, delayed, and being handled. */
    public Mono<QueueSize> size() {
        return client.read(() -> new QueueSizeAndRemovalRules.Count(name))
                .cast(QueueSize.class)
                .as(UserCodeBoundary::around);
    }

    /**
     * Returns a handle for the same queue whose consumers move an item to a dead-letter queue after a number of
     * attempts. Attempts that ended with a crash or a cancellation count too. A consumer moves the item when the last
     * attempt fails, or when it takes an item that has no attempts left. In the dead-letter queue, the item keeps its
     * id, and its attempts are counted from the start.
     *
     * @param attempts the maximum number of attempts for an item, at least 1
     * @param deadLetters another queue of the same cluster
     */
    public DelayedQueue<T> withDeliveryLimit(int attempts, DelayedQueue<?> deadLetters) {
        Limits.check("The number of attempts", attempts, 1, Integer.MAX_VALUE);
        if (deadLetters.name.equals(name)) {
            throw new IllegalArgumentException(
                    LogSanitizer.printable(name) + " cannot take its own dead letters: name another queue");
        }
        return new DelayedQueue<>(client, leases, name, codec, attempts, deadLetters.name);
    }

    /**
     * Passes one item at a time to the handler, until the subscriber cancels. It continues after an outage of the
     * cluster. Subscribe several times to handle several items concurrently.
     *
     * <p>An item is removed when its handler completes. If the handler or the codec fails, the error is logged, and the
     * item is delivered again after {@code retryDelay}. A {@link LinkageError} or {@link VirtualMachineError} also
     * terminates this stream.
     *
     * <p>If a timeout in the handler cancels a call of {@link Recipes#blocking}, the item stays taken until that call
     * returns. If the session is lost or the subscriber cancels, the handler is cancelled, and the item returns to its
     * former position in the queue.
     *
     * @return each item whose removal the cluster has confirmed
     */
    public Flux<Delivery<T>> consume(Duration retryDelay, Function<Delivery<T>, ? extends Publisher<?>> handler) {
        return Mono.fromSupplier(() -> Limits.millis("The delay", retryDelay))
                .repeat()
                .concatMap(delay -> leases.using(
                        new QueueRules.NextItem(name), leases.forever(), lease -> deliver(lease, delay, handler)))
                .as(UserCodeBoundary::around);
    }

    /** Neither a delivery nor a failure if the item has had all its attempts. */
    private record Outcome<T>(QueueRules.Item item, Optional<Delivery<T>> done, Optional<Throwable> failure) {}

    private Flux<Delivery<T>> deliver(
            Lease lease, long retryDelay, Function<Delivery<T>, ? extends Publisher<?>> handler) {
        Flux<Outcome<T>> handled = client.read(
                        () -> new QueueRules.Fetch(lease.session().id(), lease.claim()))
                .retryWhen(client.throughOutages())
                .flatMapIterable(QueueRules.Fetched::items)
                .filter(item -> lease.isHeld())
                .concatMap(item -> handle(item, lease, handler));
        return lease.guard(held -> handled)
                .singleOrEmpty()
                // The item goes back with the session, whose loss is logged.
                .onErrorComplete(LeaseLostException.class)
                .flatMapMany(outcome -> settleWhenIdle(lease, outcome, retryDelay)
                        .flatMap(isConfirmed -> outcome.failure()
                                .filter(Exceptions::isJvmFatal)
                                .map(UserCodeBoundary::<Delivery<T>>error)
                                .orElseGet(() -> Mono.justOrEmpty(outcome.done().filter(done -> isConfirmed)))));
    }

    private Mono<Outcome<T>> handle(
            QueueRules.Item item, Lease lease, Function<Delivery<T>, ? extends Publisher<?>> handler) {
        if (item.attempts() > deliveryLimit) {
            return Mono.just(new Outcome<>(item, Optional.empty(), Optional.empty()));
        }
        lease.markHandled();
        return UserCodeBoundary.work(lease, () -> {
                    Delivery<T> delivery = new Delivery<>(
                            item.id(), codec.decode(item.value().buffer()), item.attempts(), lease.token());
                    return SubscriberHooks.withheldFrom(handler.apply(delivery)).then(Mono.just(delivery));
                })
                .single()
                .map(delivery -> new Outcome<>(item, Optional.of(delivery), Optional.empty()))
                .onErrorResume(failure -> {
                    LOG.warn(
                            "{} item={} attempt={} has failed",
                            LogSanitizer.printable(name),
                            item.id(),
                            item.attempts(),
                            failure);
                    return Mono.just(new Outcome<>(item, Optional.empty(), Optional.of(failure)));
                });
    }

    /**
     * A blocking call goes on after a timeout, and no other attempt may run beside it. So its item stays taken until it
     * has returned, but the consumer does not wait for that.
     */
    private Mono<Boolean> settleWhenIdle(Lease lease, Outcome<T> outcome, long retryDelay) {
        lease.end();
        Mono<Boolean> settled = Mono.defer(() -> lease.afterCalls(() -> settle(lease, outcome, retryDelay)))
                .defaultIfEmpty(false);
        List<Mono<Void>> calls =
                outcome.failure().isPresent() ? lease.tasks().unfinished(true, client.timers()) : List.of();
        if (calls.isEmpty()) {
            return settled;
        }
        lease.session().orByExpiry(Mono.when(calls).then(settled)).subscribe();
        return Mono.just(false);
    }

    /**
     * Returns whether the cluster has confirmed it. The session knows the claim until then, or a renewal would release
     * it.
     */
    private Mono<Boolean> settle(Lease lease, Outcome<T> outcome, long retryDelay) {
        Session session = lease.session();
        boolean isDone = outcome.done().isPresent();
        boolean isGivenUp = !isDone && outcome.item().attempts() >= deliveryLimit;
        long delay = isGivenUp ? Math.max(retryDelay, LEAST_MILLIS_BETWEEN_MOVES) : retryDelay;
        Mono<Numeric> settled = session.insist(new QueueRules.Settle(session.id(), lease.claim(), isDone, delay));
        return (isGivenUp ? giveUp(lease, outcome.item(), settled) : settled)
                .map(item -> item.value() > 0)
                .doFinally(signal -> lease.session().leases().forget(lease.claim()))
                .cache();
    }

    private Mono<Numeric> giveUp(Lease lease, QueueRules.Item item, Mono<Numeric> otherwise) {
        String queue = LogSanitizer.printable(name);
        return lease.session()
                .insist(new QueueSizeAndRemovalRules.Move(lease.session().id(), lease.claim(), deadLetters))
                .doOnNext(moved -> LOG.warn(
                        "{} item={} has had its attempts, and goes to {}",
                        queue,
                        item.id(),
                        LogSanitizer.printable(deadLetters)))
                .onErrorResume(RaftException.Rejected.class, refused -> {
                    LOG.warn(
                            "{} item={} has had its attempts, but stays: {}",
                            queue,
                            item.id(),
                            LogSanitizer.printable(refused.getMessage()));
                    return otherwise;
                });
    }
}
