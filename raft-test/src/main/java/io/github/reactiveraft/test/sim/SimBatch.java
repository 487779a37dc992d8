package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Requests of a simulated client that travel together. Later ones can join until a node has received the batch. */
final class SimBatch {

    private final List<BatchItem> items = new ArrayList<>();
    private final Mono<Answer> answer;
    private boolean isOpen = true;

    /** The outcomes of all items, as the client sees them. */
    record Answer(List<BatchOutcome> outcomes) {

        int payloadBytes() {
            return outcomes.stream()
                    .mapToInt(outcome -> outcome instanceof BatchOutcome.Done done
                            ? done.result().length()
                            : 0)
                    .sum();
        }

        List<RaftException> failures() {
            return outcomes.stream()
                    .filter(BatchOutcome.Failed.class::isInstance)
                    .map(failed -> (RaftException) ((BatchOutcome.Failed) failed).cause())
                    .toList();
        }
    }

    /** @param network carries a question to some node; it is cancelled when all items are */
    SimBatch(Function<Function<ClientGateway, Mono<Answer>>, Mono<Answer>> network) {
        this.answer = network.apply(this::arrive)
                .doOnTerminate(this::close)
                .doOnCancel(this::close)
                .share();
    }

    boolean isOpen() {
        return isOpen;
    }

    private void close() {
        isOpen = false;
    }

    /** Adds an item; the first subscription sends the batch. */
    Mono<Bytes> add(BatchItem item) {
        int place = items.size();
        items.add(item);
        return answer.flatMap(all -> all.outcomes().get(place) instanceof BatchOutcome.Done done
                ? Mono.just(done.result())
                : Mono.error(((BatchOutcome.Failed) all.outcomes().get(place)).cause()));
    }

    private Mono<Answer> arrive(ClientGateway gateway) {
        close();
        return gateway.batch(List.copyOf(items))
                .map(outcomes -> new Answer(
                        outcomes.stream().map(SimBatch::seenFromOutside).toList()));
    }

    private static BatchOutcome seenFromOutside(BatchOutcome outcome) {
        if (!(outcome instanceof BatchOutcome.Failed failed)) {
            return outcome;
        }
        if (failed.cause() instanceof RaftException known) {
            return new BatchOutcome.Failed(ClientCall.seenFromOutside(known));
        }
        throw new IllegalStateException("A node failed to answer an item of a batch", failed.cause());
    }
}
