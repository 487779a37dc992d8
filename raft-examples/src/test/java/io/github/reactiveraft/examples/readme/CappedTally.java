package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The release after {@link Tally}: its command has one more field. */
final class CappedTally implements StateMachine<CappedTally.Add, String, Long> {

    // snippet: command
    /** Adds to the total, unless that would exceed the limit. The limit is new in command version 2. */
    record Add(long delta, OptionalLong limit) {

        byte[] encode() {
            ByteBuffer bytes = ByteBuffer.allocate(limit.isEmpty() ? 8 : 16).putLong(delta);
            limit.ifPresent(bytes::putLong);
            return bytes.array();
        }

        static Add decode(ByteBuffer bytes) {
            return switch (bytes.remaining()) {
                case 8 -> new Add(bytes.getLong(), OptionalLong.empty());
                case 16 -> new Add(bytes.getLong(), OptionalLong.of(bytes.getLong()));
                default -> throw new IllegalArgumentException("Not a command: " + bytes.remaining() + " bytes");
            };
        }
    }
    // end

    private long total;

    // snippet: versions
    @Override
    public int commandVersion() {
        return 2;
    }

    @Override
    public int commandVersionOf(Add command) {
        return command.limit().isPresent() ? 2 : 1;
    }

    @Override
    public Codec<Add> commandCodec() {
        return Codec.of(Add::encode, Add::decode);
    }

    @Override
    public Long apply(Add command, ApplyContext<Long> context) {
        long sum = total + command.delta();
        if (sum <= command.limit().orElse(Long.MAX_VALUE)) {
            total = sum;
            context.emit(total);
        }
        return total;
    }
    // end

    @Override
    public Long query(String question) {
        return total;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Chunks.of(Codec.int64().encode(total));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(whole -> total = Codec.int64().decode(whole))
                .then();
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
