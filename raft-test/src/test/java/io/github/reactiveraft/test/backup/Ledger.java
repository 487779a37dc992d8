package io.github.reactiveraft.test.backup;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.test.Sum;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps every command, in order. Its snapshots are padded, so that they take many chunks. */
final class Ledger extends Sum {

    private static final int ENTRY_BYTES = 2048;

    final Queue<Long> entries = new ConcurrentLinkedQueue<>();

    @Override
    public Long apply(Long entry, ApplyContext<Long> context) {
        entries.add(entry);
        context.emit(entry);
        return context.index();
    }

    @Override
    public Long query(String question) {
        return (long) entries.size();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Flux.fromIterable(List.copyOf(entries))
                .map(entry -> ByteBuffer.allocate(ENTRY_BYTES).putLong(0, entry));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(whole -> {
                    entries.clear();
                    for (int at = 0; at < whole.limit(); at += ENTRY_BYTES) {
                        entries.add(whole.getLong(at));
                    }
                })
                .then();
    }
}
