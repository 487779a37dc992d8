package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Adds up the first eight bytes of commands; the rest is ballast. */
public final class BallastCounter implements StateMachine<byte[], Long, Long> {

    private static final Codec<byte[]> COMMANDS = Codec.of(command -> command, BallastCounter::withoutBallast);
    private static final byte[] BALLAST = randomMib();

    private final boolean isEmitting;
    private final int ballastMib;
    private final LongAdder restored = new LongAdder();
    private long sum;

    /** Starts at 0 and emits no changes. */
    public BallastCounter() {
        this(false, 0);
    }

    /**
     * @param isEmitting whether watchers get each new sum
     * @param ballastMib how often the same incompressible MiB follows the sum in each snapshot
     */
    BallastCounter(boolean isEmitting, int ballastMib) {
        this.isEmitting = isEmitting;
        this.ballastMib = ballastMib;
    }

    private static byte[] randomMib() {
        byte[] bytes = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(bytes);
        return bytes;
    }

    private static byte[] withoutBallast(ByteBuffer command) {
        byte[] delta = new byte[Long.BYTES];
        command.get(delta);
        return delta;
    }

    @Override
    public Long apply(byte[] command, ApplyContext<Long> context) {
        sum += ByteBuffer.wrap(command).getLong();
        if (isEmitting) {
            context.emit(sum);
        }
        return sum;
    }

    @Override
    public Long query(Long question) {
        return sum;
    }

    @Override
    public long digest() {
        return sum;
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Flux.concat(
                Chunks.of(Codec.int64().encode(sum)), Flux.range(0, ballastMib).map(any -> ByteBuffer.wrap(BALLAST)));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        ByteBuffer head = ByteBuffer.allocate(Long.BYTES);
        return chunks.doOnNext(chunk -> {
                    restored.add(chunk.remaining());
                    while (head.hasRemaining() && chunk.hasRemaining()) {
                        head.put(chunk.get());
                    }
                })
                .then(Mono.fromRunnable(() -> sum = Codec.int64().decode(head.flip())));
    }

    @Override
    public Codec<byte[]> commandCodec() {
        return COMMANDS;
    }

    @Override
    public Codec<Long> queryCodec() {
        return Codec.int64();
    }

    @Override
    public Codec<Long> resultCodec() {
        return Codec.int64();
    }

    long restoredBytes() {
        return restored.sum();
    }
}
