package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;
import io.github.reactiveraft.benchmarks.system.RowCaller;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Books one seat with each write, whatever its payload is. It visits all rows in a scattered order, and repeats. */
final class SeatsCaller implements Caller {

    /** A prime above any number of rows, so that its multiples reach each row once in a round. */
    private static final long STRIDE = 2_654_435_761L;

    private final int rowCount = Integer.getInteger(RowCaller.ROWS, 100_000);
    private final AtomicLong count = new AtomicLong();
    private final Function<Seats.Book, Mono<Long>> submit;

    SeatsCaller(Function<Seats.Book, Mono<Long>> submit) {
        this.submit = submit;
    }

    @Override
    public void write(byte[] ignored, Completion completion) {
        int row = (int) (count.getAndIncrement() % rowCount * STRIDE % rowCount);
        submit.apply(Seats.Book.of(row)).subscribe(new ReactiveCaller.Call(completion));
    }
}
