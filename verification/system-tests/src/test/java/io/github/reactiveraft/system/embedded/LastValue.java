package io.github.reactiveraft.system.embedded;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps the last command, and returns, emits and answers that very object. */
class LastValue<T> implements StateMachine<T, T, T> {

    private final Codec<T> codec;
    T last;

    LastValue(Codec<T> codec, T first) {
        this.codec = codec;
        this.last = first;
    }

    static LastValue<String> ofText() {
        return new LastValue<>(Codec.utf8(), "");
    }

    @Override
    public T apply(T command, ApplyContext<T> context) {
        last = command;
        context.emit(command);
        return command;
    }

    @Override
    public T query(T query) {
        return last;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(codec.encode(last));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks).doOnNext(whole -> last = codec.decode(whole)).then();
    }

    @Override
    public Codec<T> commandCodec() {
        return codec;
    }

    @Override
    public Codec<T> queryCodec() {
        return codec;
    }

    @Override
    public Codec<T> resultCodec() {
        return codec;
    }
}
