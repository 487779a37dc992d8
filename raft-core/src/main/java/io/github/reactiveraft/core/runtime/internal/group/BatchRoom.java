package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps the results of one batch within the memory budget, since all stay on the heap until the last. For any thread.
 */
public final class BatchRoom {

    private final HeapAccount heap;
    private final AtomicLong byteCount = new AtomicLong();

    public BatchRoom(HeapAccount heap) {
        this.heap = heap;
    }

    /** Makes a call for each item, all at once and in their order. */
    public Mono<List<BatchOutcome>> oneByOne(List<BatchItem> items, Function<BatchItem, Mono<Bytes>> call) {
        return Flux.fromIterable(items)
                .flatMapSequential(
                        item -> BatchOutcome.of(
                                Mono.defer(() -> call.apply(item)).map(result -> take(() -> result))),
                        Math.max(1, items.size()),
                        1)
                .collectList();
    }

    /** Makes a result, or throws {@link BatchOutcome#TOO_LARGE} if those before it have taken the room. */
    public Bytes take(Supplier<Bytes> result) {
        if (heap.isTooLarge(byteCount.get())) {
            throw BatchOutcome.TOO_LARGE;
        }
        Bytes made = result.get();
        byteCount.addAndGet(made.length());
        return made;
    }
}
