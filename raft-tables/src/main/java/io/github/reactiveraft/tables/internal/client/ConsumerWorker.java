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
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Works for a durable consumer: takes its lease with some events, runs their effects, and acknowledges them. */
public final class ConsumerWorker<E> {

    private static final Logger LOG = LoggerFactory.getLogger(ConsumerWorker.class);

    // Two calls and the pause between them are shorter than the lease. So work stops before another worker may begin.
    private static final Duration CALL_TIMEOUT = BuiltIn.LEASE.multipliedBy(3).dividedBy(10);
    private static final Duration RENEWAL = BuiltIn.LEASE.dividedBy(5);

    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * After so many, the worker pauses for the time of a lease: the fault may be its own, and another one may succeed.
     */
    private static final int EFFECT_RETRIES = 5;

    /** An effect that takes longer is listed as failed work, but goes on. */
    private static final Duration SLOW_EFFECT = Duration.ofMinutes(1);

    private final Calls calls;
    private final LostErrors lostErrors;
    private final DurableConsumer<E> consumer;
    private final JsonType type;
    private final Function<Delivery<E>, ? extends Publisher<?>> effect;
    private volatile String lastProblem = "";

    public ConsumerWorker(
            Calls calls, DurableConsumer<E> consumer, Function<Delivery<E>, ? extends Publisher<?>> effect) {
        this.calls = calls;
        this.lostErrors = new LostErrors(calls.timers);
        this.consumer = consumer;
        this.type = TypeMapper.of(consumer.eventType());
        this.effect = effect;
    }

    public Mono<Void> run() {
        return lostErrors.noticedDuring(work());
    }

    private Mono<Void> work() {
        return calls.read(new BuiltIn.GetBacklog(consumer.name()), ReadMode.LINEARIZABLE)
                .flatMap(backlog -> backlog.waiting() == 0 ? awaitEvent(backlog) : backlog.leased() ? pause() : claim())
                .onErrorResume(
                        ConsumerWorker::mayPass,
                        problem ->
                                Mono.<Void>fromRunnable(() -> report(problem)).then(pause()))
                .repeat()
                .onErrorComplete(RaftException.Closed.class)
                .then();
    }

    /** Also a rejection: the consumer may be new, and the member that answers may have the former release. */
    private static boolean mayPass(Throwable failure) {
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

    /** The watch only shortens the pause, so it does not matter if it fails. */
    private Mono<Void> awaitEvent(BuiltIn.Backlog backlog) {
        Mono<Void> event = calls.raft
                .watch(backlog.topic(), backlog.index() + 1)
                .next()
                .then()
                .onErrorResume(RaftException.class, failed -> Mono.never());
        return Mono.firstWithSignal(event, pause());
    }

    private Mono<Void> claim() {
        return calls.submit(new BuiltIn.Claim(consumer.name()))
                .timeout(CALL_TIMEOUT, calls.timers)
                .flatMap(this::process);
    }

    private Mono<Void> process(BuiltIn.Batch batch) {
        AtomicLong done = new AtomicLong();
        Mono<Void> work = Flux.fromIterable(batch.events())
                .concatMap(event -> deliver(batch, event).doOnSuccess(none -> done.set(event.number())), 0)
                .then();
        Mono<Void> lost = Mono.delay(RENEWAL, calls.timers)
                .flatMap(due -> acknowledge(batch, done.get(), false))
                .repeat()
                .takeWhile(isHeld -> isHeld)
                .then();
        // Also if it is cancelled, or cannot read an event: another worker then continues at once, with the next event.
        Mono<Void> release = Mono.defer(() -> acknowledge(batch, done.get(), true))
                .doOnError(this::report)
                .onErrorComplete(failure -> failure instanceof RaftException || failure instanceof TimeoutException)
                .then();
        return Mono.usingWhen(Mono.just(batch), held -> Mono.firstWithSignal(lost, work), held -> release)
                .onErrorResume(
                        Exceptions::isRetryExhausted,
                        logged -> Mono.delay(BuiltIn.LEASE, calls.timers).then())
                .onErrorMap(InvalidValueException.class, Calls::unreadable);
    }

    private Mono<Boolean> acknowledge(BuiltIn.Batch batch, long upTo, boolean isRelease) {
        return calls.submit(new BuiltIn.Acknowledge(consumer.name(), batch.lease(), upTo, isRelease))
                .timeout(CALL_TIMEOUT, calls.timers);
    }

    /** Workers of all releases must compute the same id. Members recognize it among idempotency keys. */
    private Mono<Void> deliver(BuiltIn.Batch batch, BuiltIn.Waiting event) {
        String id = consumer.name() + "-" + event.time() + "-" + event.index() + "-" + event.number()
                + calls.deliverySuffix;
        Mono<Void> slow = Mono.delay(SLOW_EFFECT, calls.timers)
                .then(Mono.defer(
                        () -> tell(batch, event, "The effect has not ended within " + SLOW_EFFECT.toSeconds() + " s")))
                .then(Mono.never());
        return Mono.fromSupplier(() ->
                        new Delivery<>(id, consumer.eventType().cast(type.decode(Json.utf8(event.json())))))
                .flatMap(delivery -> Mono.firstWithSignal(attempt(delivery), slow)
                        .retryWhen(Retry.backoff(EFFECT_RETRIES, Calls.PAUSE)
                                .jitter(0)
                                .scheduler(calls.timers)))
                .onErrorResume(failure -> {
                    Throwable cause = Exceptions.isRetryExhausted(failure) ? failure.getCause() : failure;
                    return tell(batch, event, String.valueOf(cause)).then(Mono.error(failure));
                });
    }

    private Mono<Void> attempt(Delivery<E> delivery) {
        Mono<Void> ended = UserCodeGuard.from(Flux.defer(() -> SubscriberHooks.withheldFrom(effect.apply(delivery))))
                .then();
        return Mono.firstWithSignal(lostErrors.next(), ended)
                .doOnError(failure -> LOG.warn(
                        "consumer={} id={} the effect has failed, and will be tried again",
                        consumer.name(),
                        delivery.id(),
                        failure));
    }

    /** Lists the event as failed work. The next failure tries again if this does not get through. */
    private Mono<Void> tell(BuiltIn.Batch batch, BuiltIn.Waiting event, String cause) {
        return calls.submit(new BuiltIn.Report(
                        consumer.name(), batch.lease(), event.number(), BuiltIn.Failed.shortened(cause)))
                .timeout(CALL_TIMEOUT, calls.timers)
                .doOnError(this::report)
                .onErrorComplete(failure -> failure instanceof RaftException || failure instanceof TimeoutException);
    }
}
