package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Emits each command, and keeps the last. */
final class Echo implements StateMachine<String, String, String> {

    private String last = "";

    @Override
    public String apply(String command, ApplyContext<String> context) {
        context.emit(command);
        last = command;
        return last;
    }

    @Override
    public String query(String question) {
        return last;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(Codec.utf8().encode(last));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(whole -> last = Codec.utf8().decode(whole))
                .then();
    }

    @Override
    public Codec<String> commandCodec() {
        return Codec.utf8();
    }

    @Override
    public Codec<String> queryCodec() {
        return Codec.utf8();
    }

    @Override
    public Codec<String> resultCodec() {
        return Codec.utf8();
    }
}
