package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.List;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** One lease of a worker that runs one effect after the other. */
final class SerialDeliveries<E> {

    /** After so many retries of an effect, the worker pauses for a lease's length, so that another worker can try. */
    private static final int EFFECT_RETRIES = 5;

    private final ConsumerWorker<E> worker;
    private final Calls calls;
    private final ConsumerLease lease;
    private volatile long doneUpTo;

    SerialDeliveries(ConsumerWorker<E> worker, ConsumerLease lease) {
        this.worker = worker;
        this.calls = worker.calls;
        this.lease = lease;
    }

    Mono<Void> run(List<BuiltIn.Waiting> first, boolean canSettle) {
        Mono<Void> work = Mono.just(first)
                .expand(events -> Flux.fromIterable(events)
                        .concatMap(this::deliver, 0)
                        .then(
                                canSettle && events.size() >= ConsumerWorker.PAGE_EVENTS
                                        ? nextPage(events)
                                        : Mono.empty()))
                .then();
        Mono<Void> lost = Mono.delay(ConsumerWorker.RENEWAL, calls.timers)
                .flatMap(due -> lease.renewing(acknowledge(false))
                        .hasElement()
                        .doOnError(worker::report)
                        .onErrorReturn(ConsumerWorker::mayPass, true))
                .repeat()
                .takeWhile(isHeld -> isHeld)
                .then();
        return lease.during(Mono.firstWithSignal(lost, work), this::acknowledge)
                .onErrorResume(Exceptions::isRetryExhausted, logged -> worker.pause(BuiltIn.LEASE));
    }

    /** Acknowledges a page and fetches the next one in one call. Empty if the lease is lost. */
    private Mono<List<BuiltIn.Waiting>> nextPage(List<BuiltIn.Waiting> events) {
        List<Long> done = events.stream().map(BuiltIn.Waiting::number).toList();
        long last = done.get(done.size() - 1);
        return lease.renewing(Mono.defer(() -> worker.submitOwn(new BuiltIn.Settle(
                        worker.consumer.name(), lease.number, done, last, ConsumerWorker.PAGE_EVENTS, false))))
                .map(BuiltIn.Batch::events);
    }

    /** Empty if the lease is lost. */
    private Mono<Boolean> acknowledge(boolean isRelease) {
        return worker.submitOwn(new BuiltIn.Acknowledge(worker.consumer.name(), lease.number, doneUpTo, isRelease))
                .filter(isHeld -> isHeld);
    }

    private Mono<Void> deliver(BuiltIn.Waiting event) {
        return Mono.fromSupplier(() -> worker.deliveryOf(event))
                .flatMap(delivery -> Mono.defer(() -> worker.attempt(
                                lease,
                                new ConsumerWorker.Task<>(event, delivery, null, false),
                                () -> doneUpTo = event.number()))
                        .retryWhen(Retry.backoff(EFFECT_RETRIES, Calls.PAUSE)
                                .jitter(0)
                                .scheduler(calls.timers)))
                .onErrorResume(failure -> {
                    Throwable cause = Exceptions.isRetryExhausted(failure) ? failure.getCause() : failure;
                    return worker.tell(lease, event, String.valueOf(cause)).then(Mono.error(failure));
                });
    }
}
