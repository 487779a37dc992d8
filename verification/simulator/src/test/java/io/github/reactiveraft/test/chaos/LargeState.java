package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.BlockingStateMachine;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Registers behind a ballast that takes as long as a test says. With narrow links, they stand for gigabytes. */
class LargeState extends RegisterMachine {
    static final int CHUNK_BYTES = 16 << 10;
    static final int CHUNK_COUNT = 100;

    private final Supplier<Mono<?>> beforeSnapshot;
    private final Supplier<Mono<?>> beforeLoadingChunk;

    LargeState(Supplier<Mono<?>> beforeSnapshot, Supplier<Mono<?>> beforeLoadingChunk) {
        this.beforeSnapshot = beforeSnapshot;
        this.beforeLoadingChunk = beforeLoadingChunk;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        Flux<ByteBuffer> ballast = Flux.range(0, CHUNK_COUNT).map(number -> {
            byte[] chunk = new byte[CHUNK_BYTES];
            new Random(number).nextBytes(chunk);
            return ByteBuffer.wrap(chunk);
        });
        return beforeSnapshot.get().thenMany(ballast).concatWith(super.snapshot());
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        long[] ballastLeft = {(long) CHUNK_COUNT * CHUNK_BYTES};
        return super.restore(chunks.concatMap(chunk -> beforeLoadingChunk.get().thenReturn(chunk), 0)
                .map(chunk -> {
                    int skipped = (int) Math.min(ballastLeft[0], chunk.remaining());
                    ballastLeft[0] -= skipped;
                    return chunk.slice(chunk.position() + skipped, chunk.remaining() - skipped);
                }));
    }

    /** The same on threads of its own. */
    static final class Blocking extends LargeState
            implements BlockingStateMachine<RegisterWrite, Integer, RegisterAnswer> {

        Blocking(Supplier<Mono<?>> beforeLoadingChunk) {
            super(Mono::empty, beforeLoadingChunk);
        }

        @Override
        public void clear() {
            // A new one is empty.
        }
    }
}
