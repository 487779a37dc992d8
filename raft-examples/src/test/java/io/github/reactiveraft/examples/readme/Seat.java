package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A seat whose reservation ends after ten seconds, even if nobody submits a command. */
final class Seat implements StateMachine<String, String, String> {

    // snippet: wakeup
    private static final long FREE = 0;

    private long reservedUntil = FREE;

    @Override
    public String apply(String command, ApplyContext<String> context) {
        long now = context.timestamp().toEpochMilli();
        if (reservedUntil != FREE && now >= reservedUntil) {
            reservedUntil = FREE;
            context.emit("expired");
        }
        if (command.equals("reserve") && reservedUntil == FREE) {
            reservedUntil = now + 10_000;
            return "reserved";
        }
        return "unchanged";
    }

    @Override
    public Optional<Wakeup<String>> nextWakeup() {
        return reservedUntil == FREE
                ? Optional.empty()
                : Optional.of(new Wakeup<>(Instant.ofEpochMilli(reservedUntil), "tick"));
    }
    // end

    @Override
    public String query(String question) {
        return reservedUntil == FREE ? "free" : "reserved";
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(Codec.int64().encode(reservedUntil));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(whole -> reservedUntil = Codec.int64().decode(whole))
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
