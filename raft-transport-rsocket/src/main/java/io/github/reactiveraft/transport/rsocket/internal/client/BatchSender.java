package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends the batches of a {@link RequestBatcher} along one route, and completes their items. */
final class BatchSender {

    private final RoutedCalls calls;
    private final PinnedRequests requests;
    private final CallRouter route;

    BatchSender(RoutedCalls calls, PinnedRequests requests, CallRouter route) {
        this.calls = calls;
        this.requests = requests;
        this.route = route;
    }

    /** Sends a batch; a single item goes as an ordinary request. */
    Mono<Void> send(RequestBatcher batcher, List<RequestBatcher.Item> items) {
        if (items.size() == 1) {
            return sendAlone(items.get(0), failure -> failure);
        }
        calls.onBatch(route);
        List<BatchItem> batch = items.stream().map(RequestBatcher.Item::request).toList();
        return calls.execute(
                        route, () -> requests.batch(batch), (target, data) -> batchAnswer(items.size(), target, data))
                .map(answer -> complete(batcher, items, answer))
                .doOnError(failure -> batcher.deferSends(() -> items.forEach(item -> item.fail(failure))))
                .onErrorComplete()
                .flatMapMany(Flux::fromIterable)
                .flatMap(item -> sendAlone(item, failure -> afterExecution(item, failure)))
                .then();
    }

    /** Turns a refusal into an unknown outcome, for a command that has run and is repeated only to fetch its result. */
    private static Throwable afterExecution(RequestBatcher.Item item, Throwable failure) {
        return item.request().ticket() != null && failure instanceof RaftException known && known.isDefinitelyNotDone()
                ? new RaftException.OutcomeUnknown("The result could not be fetched: " + known.getMessage(), known)
                : failure;
    }

    private Mono<Void> sendAlone(RequestBatcher.Item item, UnaryOperator<Throwable> meaning) {
        ClientRequest request = ClientRequest.of(item.request());
        return calls.execute(route, () -> requests.payload(request), (target, data) -> data)
                .doOnNext(item::succeed)
                .doOnError(failure -> item.fail(meaning.apply(failure)))
                .onErrorComplete()
                .then();
    }

    private record BatchAnswer(Endpoint target, List<Batch.Answer> answers) {}

    private static BatchAnswer batchAnswer(int count, Endpoint target, Bytes data) {
        List<Batch.Answer> answers = Batch.decodeAnswers(data, count);
        if (answers == null) {
            throw new RaftException.OutcomeUnknown(target + " sent an unreadable answer", null);
        }
        return new BatchAnswer(target, answers);
    }

    /** Completes the items, and returns those that must be sent again, alone. */
    private List<RequestBatcher.Item> complete(
            RequestBatcher batcher, List<RequestBatcher.Item> items, BatchAnswer answer) {
        List<RequestBatcher.Item> tooLarge = new ArrayList<>();
        batcher.deferSends(() -> {
            for (int i = 0; i < items.size(); i++) {
                RequestBatcher.Item item = items.get(i);
                Batch.Answer outcome = answer.answers().get(i);
                if (outcome instanceof Batch.Answer.Done done) {
                    item.succeed(done.result());
                } else if (outcome instanceof Batch.Answer.Failed failed) {
                    RaftException failure = ClientErrors.decode(answer.target().toString(), failed.text(), null);
                    route.reportIfMemberFailure(answer.target(), failure);
                    item.fail(failure);
                } else {
                    tooLarge.add(item);
                }
            }
        });
        return tooLarge;
    }
}
