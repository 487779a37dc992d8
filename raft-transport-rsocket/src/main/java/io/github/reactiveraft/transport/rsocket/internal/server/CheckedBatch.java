package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Gives the node the items of a batch that the connection may send, and refuses the others one by one. */
final class CheckedBatch {

    private CheckedBatch() {}

    /**
     * The outcomes of all items, in their order.
     *
     * @param check returns why an item is refused, or null
     */
    static Mono<List<BatchOutcome>> execute(
            ClientGateway gateway, List<BatchItem> items, Function<BatchItem, @Nullable RaftException> check) {
        List<BatchItem> allowed = new ArrayList<>(items.size());
        @Nullable RaftException[] refusals = new RaftException[items.size()];
        for (int i = 0; i < refusals.length; i++) {
            refusals[i] = check.apply(items.get(i));
            if (refusals[i] == null) {
                allowed.add(items.get(i));
            }
        }
        Mono<List<BatchOutcome>> outcomes = gateway.batch(allowed);
        return allowed.size() == items.size() ? outcomes : outcomes.map(some -> merged(some.iterator(), refusals));
    }

    private static List<BatchOutcome> merged(Iterator<BatchOutcome> ofAllowed, @Nullable RaftException[] refusals) {
        List<BatchOutcome> all = new ArrayList<>(refusals.length);
        for (RaftException refusal : refusals) {
            all.add(refusal == null ? ofAllowed.next() : new BatchOutcome.Failed(refusal));
        }
        return all;
    }
}
