package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.session.SubscriberHooks;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.tables.Delivery;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Works for a durable consumer: takes its lease with some events, runs their effects, and acknowledges them. */
public final class ConsumerWorker<E> {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerWorker.class);

    // Two calls and the pause between them are shorter than the lease. So work stops before another worker may begin.
    static final Duration CALL_TIMEOUT = BuiltIn.LEASE.multipliedBy(3).dividedBy(10);
    static final Duration RENEWAL = BuiltIn.LEASE.dividedBy(5);

    static final Duration POLL = Duration.ofSeconds(1);

    /** An effect that takes longer is listed as failed work, but goes on. */
    private static final Duration SLOW_EFFECT = Duration.ofMinutes(1);

    /** As many as in a claim, whose answer has fitted the limits of the cluster. */
    static final int PAGE_EVENTS = 100;

    /** The most events that parallel deliveries fetch at a time. It falls if the cluster cannot send so many. */
    volatile int maxPageEvents = 32 * PAGE_EVENTS;

    final Calls calls;
    private final LostErrors lostErrors;
    final DurableConsumer<E> consumer;
    private final @Nullable Parallelism<E> parallelism;
    private final JsonType type;
    private final Function<Delivery<E>, ? extends Publisher<?>> effect;
    private final AtomicLong keyCount = new AtomicLong();
    private volatile String lastProblem = "";
    private volatile boolean hasToldLevel;

    /**
     * How many effects may run at a time, and which events must stay in their order.
     *
     * @param orderingKey null for the one that the consumer declares
     */
    public record Parallelism<E>(int concurrency, @Nullable Function<? super E, ?> orderingKey) {
        public Parallelism {
            if (concurrency < 1 || concurrency > BuiltIn.DELIVERY_WINDOW) {
                throw new IllegalArgumentException(
                        "The concurrency must be 1 to " + BuiltIn.DELIVERY_WINDOW + ", but is " + concurrency);
            }
        }
    }

    /** Without a parallelism, it runs one effect after the other. */
    public ConsumerWorker(
            Calls calls,
            DurableConsumer<E> consumer,
            @Nullable Parallelism<E> parallelism,
            Function<Delivery<E>, ? extends Publisher<?>> effect) {
        this.calls = calls;
        this.lostErrors = new LostErrors(calls.timers);
        this.consumer = consumer;
        this.parallelism = parallelism;
        this.type = TypeMapper.of(consumer.eventType());
        this.effect = effect;
    }

    public Mono<Void> run() {
        return lostErrors.noticedDuring(work());
    }

    private Mono<Void> work() {
        return calls.read(new BuiltIn.GetBacklog(consumer.name()), ReadMode.LINEARIZABLE)
                .flatMap(backlog -> backlog.waiting() == 0
                        ? awaitEvent(backlog).flatMap(emitted -> claim(backlog))
                        : backlog.leased() ? pause() : claim(backlog))
                .onErrorResume(
                        ConsumerWorker::mayPass,
                        problem ->
                                Mono.<Void>fromRunnable(() -> report(problem)).then(pause()))
                .repeat()
                .onErrorComplete(RaftException.Closed.class)
                .then();
    }

    /** Also a rejection: the consumer may be new, and the member that answers may have the former release. */
    static boolean mayPass(Throwable failure) {
        return failure instanceof TimeoutException
                || (failure instanceof RaftException
                        && !(failure instanceof RaftException.Closed)
                        && !(failure instanceof RaftException.Fatal));
    }

    private void report(Throwable problem) {
        String text = String.valueOf(problem.getMessage());
        boolean isNews = problem instanceof RaftException.Rejected && !text.equals(lastProblem);
        lastProblem = text;
        LOG.atLevel(isNews ? Level.WARN : Level.DEBUG).log("consumer={} will try again: {}", consumer.name(), text);
    }

    private Mono<Void> pause() {
        return Mono.delay(POLL, calls.timers).then();
    }

    /** Empty after a pause without an event. The watch only saves time, so it does not matter if it fails. */
    private Mono<?> awaitEvent(BuiltIn.Backlog backlog) {
        Mono<?> event = calls.raft
                .watch(backlog.topic(), backlog.index() + 1)
                .next()
                .onErrorResume(RaftException.class, failed -> Mono.never());
        Scheduler polls =
                calls.timers instanceof SkippingScheduler skipping ? skipping.withoutSkippedTime() : calls.timers;
        return Mono.firstWithSignal(event, Mono.delay(POLL, polls).then());
    }

    private Mono<Void> claim(BuiltIn.Backlog backlog) {
        if (parallelism != null && !backlog.canSettle() && !hasToldLevel) {
            hasToldLevel = true;
            LOG.warn("consumer={} runs one effect at a time until the cluster is at feature level 3", consumer.name());
        }
        long claimedAt = calls.timers.now(TimeUnit.NANOSECONDS);
        return calls.submit(new BuiltIn.Claim(consumer.name()))
                .timeout(CALL_TIMEOUT, calls.timers)
                .flatMap(batch -> {
                    ConsumerLease lease = new ConsumerLease(this, batch.lease(), claimedAt);
                    return parallelism != null && backlog.canSettle()
                            ? new ParallelDeliveries<>(this, lease, parallelism, backlog.canPassWindow())
                                    .run(batch.events())
                            : new SerialDeliveries<>(this, lease).run(batch.events(), backlog.canSettle());
                })
                .onErrorMap(InvalidValueException.class, Calls::unreadable);
    }

    /** Workers of all releases must compute the same id. Members recognize it among idempotency keys. */
    Delivery<E> deliveryOf(BuiltIn.Waiting event) {
        String id = consumer.name() + "-" + event.time() + "-" + event.index() + "-" + event.number()
                + calls.deliverySuffix;
        return new Delivery<>(id, consumer.eventType().cast(type.decode(Json.utf8(event.json()))));
    }

    /** @param overtakes see {@link EffectContext} */
    Mono<Void> attempt(
            ConsumerLease lease, BuiltIn.Waiting event, Delivery<E> delivery, boolean overtakes, Runnable onSuccess) {
        Mono<Void> slow = Mono.delay(SLOW_EFFECT, calls.timers)
                .then(Mono.defer(
                        () -> tell(lease, event, "The effect has not ended within " + SLOW_EFFECT.toSeconds() + " s")))
                .then(Mono.never());
        EffectContext own = new EffectContext(
                delivery.id(),
                overtakes,
                Optional.of(() -> delivery.id() + "-reserve-" + lease.number + "-" + keyCount.incrementAndGet()));
        Mono<Void> ended = UserCodeGuard.from(Flux.defer(() -> SubscriberHooks.withheldFrom(effect.apply(delivery)))
                        .contextWrite(context -> context.put(EffectContext.class, own)))
                .then();
        return Mono.firstWithSignal(lease.run(own, Mono.firstWithSignal(lostErrors.next(), ended), onSuccess), slow)
                .doOnError(failure -> LOG.warn(
                        "consumer={} id={} the effect has failed, and will be tried again",
                        consumer.name(),
                        delivery.id(),
                        failure));
    }

    /** Lists the event as failed work. The next failure tries again if this does not get through. */
    Mono<Void> tell(ConsumerLease lease, BuiltIn.Waiting event, String cause) {
        return ifPossible(calls.submit(new BuiltIn.Report(
                        consumer.name(), lease.number, event.number(), BuiltIn.Failed.shortened(cause)))
                .timeout(CALL_TIMEOUT, calls.timers));
    }

    /** For a call that only saves time, or that is made again anyway. */
    Mono<Void> ifPossible(Mono<?> call) {
        return call.doOnError(this::report)
                .onErrorComplete(failure -> failure instanceof RaftException || failure instanceof TimeoutException)
                .then();
    }
}
