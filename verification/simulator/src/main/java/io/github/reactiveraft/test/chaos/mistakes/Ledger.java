package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.test.sim.check.Fingerprint;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Gives each command the next position. So every answer tells where in which history it belongs. Some commands set a
 * timer, which a wake-up clears, and some need command version 2.
 */
class Ledger implements StateMachine<Long, Long, Ledger.Receipt> {

    /** The command of a wake-up. The commands of clients are numbered from 1. */
    static final long WAKEUP = 0;

    private static final int TIMER_EVERY = 7;
    private static final int NEW_VERSION_EVERY = 5;
    private static final long TIMER_MILLIS = 700;
    private static final Codec<Receipt> RECEIPTS = Codec.of(Receipt::encode, Receipt::decode);

    private final int version;
    private final Workload.Replica replica;
    private final Consumer<Receipt> applied;
    private BitSet executed = new BitSet();
    private Receipt last = new Receipt(Optional.empty(), 0, WAKEUP, 0, 0, 0);

    /**
     * The state after a command.
     *
     * @param cluster in which the command ran, or the query was answered
     * @param chain a hash of all commands up to here
     * @param millis the log's time
     * @param timer when the timer is due; 0 if none is set
     */
    record Receipt(Optional<ClusterId> cluster, long position, long command, long chain, long millis, long timer) {

        private static final int BYTES = 7 * Long.BYTES;
        private static final ClusterId NONE = ClusterId.of(0, 0);

        private byte[] encode() {
            ClusterId id = cluster.orElse(NONE);
            ByteBuffer bytes = ByteBuffer.allocate(BYTES);
            bytes.asLongBuffer().put(new long[] {id.high(), id.low(), position, command, chain, millis, timer});
            return bytes.array();
        }

        private static Receipt decode(ByteBuffer in) {
            Optional<ClusterId> id =
                    Optional.of(ClusterId.of(in.getLong(), in.getLong())).filter(read -> !read.equals(NONE));
            return new Receipt(id, in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        }
    }

    Ledger(int version, Workload.Replica replica, Consumer<Receipt> applied) {
        this.version = version;
        this.replica = replica;
        this.applied = applied;
    }

    static boolean isNew(long command) {
        return command % NEW_VERSION_EVERY == NEW_VERSION_EVERY - 1;
    }

    /** The same ledger on threads of its own. */
    static final class Blocking extends Ledger implements BlockingStateMachine<Long, Long, Receipt> {

        Blocking(int version, Workload.Replica replica, Consumer<Receipt> applied) {
            super(version, replica, applied);
        }

        /** Every start has a new ledger. */
        @Override
        public void clear() {}
    }

    @Override
    public Receipt apply(Long command, ApplyContext<Receipt> context) {
        if (command != WAKEUP && executed.get(command.intValue())) {
            throw new IllegalStateException("Command " + command + " is executed twice");
        }
        if (commandVersionOf(command) > Math.min(version, context.commandVersion())) {
            throw new IllegalStateException("Command " + command + " is newer than the version in force");
        }
        executed.set(command.intValue());
        long now = context.timestamp().toEpochMilli();
        long chain = Fingerprint.combine(Fingerprint.combine(last.chain(), command), now);
        last = new Receipt(context.clusterId(), last.position() + 1, command, chain, now, timerAfter(command, now));
        applied.accept(last);
        context.emit(last);
        return last;
    }

    private long timerAfter(long command, long now) {
        if (command == WAKEUP) {
            return last.timer() <= now ? 0 : last.timer();
        }
        return last.timer() == 0 && command % TIMER_EVERY == 0 ? now + TIMER_MILLIS : last.timer();
    }

    @Override
    public Receipt query(Long query) {
        Optional<ClusterId> cluster = replica.clusterId().or(last::cluster);
        return new Receipt(cluster, last.position(), last.command(), last.chain(), last.millis(), last.timer());
    }

    @Override
    public Optional<Wakeup<Long>> nextWakeup() {
        return last.timer() == 0
                ? Optional.empty()
                : Optional.of(new Wakeup<>(Instant.ofEpochMilli(last.timer()), WAKEUP));
    }

    @Override
    public int commandVersion() {
        return version;
    }

    @Override
    public int commandVersionOf(Long command) {
        return isNew(command) ? 2 : 1;
    }

    @Override
    public long digest() {
        return last.chain();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        return Flux.just(ByteBuffer.wrap(last.encode()), ByteBuffer.wrap(executed.toByteArray()))
                .filter(ByteBuffer::hasRemaining);
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(bytes -> {
                    last = Receipt.decode(bytes);
                    executed = BitSet.valueOf(bytes);
                })
                .then();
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
    public Codec<Receipt> resultCodec() {
        return RECEIPTS;
    }
}
