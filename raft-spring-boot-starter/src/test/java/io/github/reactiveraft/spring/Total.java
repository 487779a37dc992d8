package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Adds up its commands. */
@Component
final class Total implements StateMachine<Long, String, Long> {

    private long sum;

    /** What an application injects. */
    record User(RaftClient<Long, String, Long> client) {}

    @Override
    public Long apply(Long delta, ApplyContext<Long> context) {
        sum += delta;
        context.emit(sum);
        return sum;
    }

    @Override
    public Long query(String question) {
        return sum;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(Codec.int64().encode(sum));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks).doOnNext(whole -> sum = whole.getLong()).then();
    }

    @Override
    public Codec<Long> commandCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<String> queryCodec() {
        return Codec.utf8();
    }

    @Override
    public Codec<Long> resultCodec() {
        return Codec.int64();
    }
}
