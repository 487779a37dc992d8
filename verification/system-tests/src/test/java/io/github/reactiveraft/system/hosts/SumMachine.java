package io.github.reactiveraft.system.hosts;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Adds numbers, and answers every query with the sum. */
class SumMachine implements StateMachine<Long, Long, Long> {
    private long sum;

    @Override
    public Long apply(Long delta, ApplyContext<Long> context) {
        sum += delta;
        context.emit(sum);
        return sum;
    }

    @Override
    public Long query(Long any) {
        return sum;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(Codec.int64().encode(sum));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks).doOnNext(bytes -> sum = bytes.getLong()).then();
    }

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
