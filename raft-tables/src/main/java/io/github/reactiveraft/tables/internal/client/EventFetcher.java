package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.List;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.util.function.Tuple2;

/** Acknowledges events in any order and fetches further ones, under one lease. One exchange runs at a time. */
final class EventFetcher {

    private final ConsumerWorker<?> worker;
    private final ConsumerLease lease;
    private final boolean passesWindow;

    /** @param passesWindow whether events may be fetched beyond the usual window, as far as their own windows allow */
    EventFetcher(ConsumerWorker<?> worker, ConsumerLease lease, boolean passesWindow) {
        this.worker = worker;
        this.lease = lease;
        this.passesWindow = passesWindow;
    }

    /**
     * Acknowledges the done events, fetches further ones, and renews the lease. Empty if the lease is lost. The
     * answer's {@code oldest} is 0 unless the events were fetched by a query.
     *
     * @param again the numbers of events that were fetched before, and are needed again
     */
    Mono<BuiltIn.WaitingPage> exchange(List<Long> done, long after, int limit, List<Long> again) {
        boolean reads = passesWindow && (limit > 0 || !again.isEmpty());
        Mono<BuiltIn.WaitingPage> settled = settle(done, after, reads ? 0 : limit, false)
                .map(next -> new BuiltIn.WaitingPage(0, List.of(), next.events(), false));
        // A query fetches the events, because each lease reads a long backlog again, which must not go through the log.
        BuiltIn.GetWaiting query = new BuiltIn.GetWaiting(worker.consumer.name(), lease.number, after, limit, again);
        return lease.renewing(
                        reads
                                ? Mono.zipDelayError(settled, worker.readOwn(query))
                                        .onErrorMap(
                                                Exceptions::isMultiple,
                                                both -> Exceptions.unwrapMultiple(both)
                                                        .get(0))
                                        .map(Tuple2::getT2)
                                : settled)
                .doOnError(EventFetcher::mayBeTooLarge, tooLarge -> worker.maxPageEvents = ConsumerWorker.PAGE_EVENTS);
    }

    static boolean mayBeTooLarge(Throwable failure) {
        return failure instanceof RaftException.ResultLost
                || failure instanceof RaftException.Rejected
                || failure instanceof Refusal;
    }

    Mono<BuiltIn.Batch> settle(List<Long> done, long after, int limit, boolean isRelease) {
        return worker.submitOwn(
                new BuiltIn.Settle(worker.consumer.name(), lease.number, done, after, limit, isRelease));
    }
}
