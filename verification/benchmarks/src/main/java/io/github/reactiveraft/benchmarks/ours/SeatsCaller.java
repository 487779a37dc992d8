package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import reactor.core.publisher.Mono;

/** Books one seat with each write, whatever its payload is. It visits all rows in a scattered order, and repeats. */
final class SeatsCaller implements Caller {

    /** The system property with the number of rows. */
    private static final String ROWS = "benchmark.rows";

    /** For {@link io.github.reactiveraft.benchmarks.system.Operation#RESTORED_BYTES}. */
    @SuppressWarnings("UnnecessaryLambda")
    static final LongSupplier RESTORED_BYTES = () -> {
        throw new UnsupportedOperationException("The systems that book seats do not count restored bytes");
    };

    /** A prime above any number of rows, so that its multiples reach each row once in a round. */
    private static final long STRIDE = 2_654_435_761L;

    private final int rowCount = Integer.getInteger(ROWS, 100_000);
    private final AtomicLong count = new AtomicLong();
    private final RaftClient<?, ?, ?> client;
    private final Function<Seats.Book, Mono<Long>> submit;

    SeatsCaller(RaftClient<?, ?, ?> client, Function<Seats.Book, Mono<Long>> submit) {
        this.client = client;
        this.submit = submit;
    }

    @Override
    public void write(byte[] ignored, Completion completion) {
        int row = (int) (count.getAndIncrement() % rowCount * STRIDE % rowCount);
        submit.apply(Seats.Book.of(row)).subscribe(new ReactiveCaller.Call(completion));
    }

    @Override
    public void read(Completion completion) {
        completion.failed(new UnsupportedOperationException("Only the commands of this system are measured"));
    }

    @Override
    public void readFromFollower(Completion completion) {
        read(completion);
    }

    @Override
    public void close() {
        client.close().subscribe();
    }
}
