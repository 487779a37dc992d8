package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Counts how often each number was submitted. Its snapshots are written and read in chunks. */
final class Histogram implements StateMachine<Long, Long, Long> {

    private static final int PAIR_BYTES = 2 * Long.BYTES;

    // snippet: digest
    private final SortedMap<Long, Long> counts = new TreeMap<>();
    private long digest;

    @Override
    public Long apply(Long number, ApplyContext<Long> context) {
        return add(number, 1);
    }

    private long add(long number, long count) {
        long hash = (number + 1) * 0x9E3779B97F4A7C15L;
        digest += count * (hash ^ (hash >>> 32));
        return counts.merge(number, count, Long::sum);
    }

    @Override
    public long digest() {
        return digest;
    }
    // end

    @Override
    public Long query(Long number) {
        return counts.getOrDefault(number, 0L);
    }

    // snippet: chunks
    @Override
    public Publisher<ByteBuffer> snapshot() {
        // The copy is made now. It is encoded later, one chunk at a time.
        SortedMap<Long, Long> copy = new TreeMap<>(counts);
        return Flux.fromIterable(copy.entrySet()).buffer(4096).map(Histogram::encode);
    }

    private static ByteBuffer encode(List<Map.Entry<Long, Long>> pairs) {
        ByteBuffer chunk = ByteBuffer.allocate(pairs.size() * PAIR_BYTES);
        pairs.forEach(pair -> chunk.putLong(pair.getKey()).putLong(pair.getValue()));
        return chunk.flip();
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        counts.clear();
        digest = 0;
        // A chunk may end in the middle of a pair.
        ByteBuffer pair = ByteBuffer.allocate(PAIR_BYTES);
        return chunks.doOnNext(chunk -> decode(chunk, pair)).then();
    }

    private void decode(ByteBuffer chunk, ByteBuffer pair) {
        while (chunk.hasRemaining()) {
            pair.put(chunk.get());
            if (!pair.hasRemaining()) {
                add(pair.getLong(0), pair.getLong(Long.BYTES));
                pair.clear();
            }
        }
    }
    // end

    @Override
    public Codec<Long> commandCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<Long> queryCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<Long> resultCodec() {
        return Codec.int64();
    }
}
