package io.github.reactiveraft.benchmarks.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SpreadCallerTest {

    @Test
    void findsTheGroupsThatLoseOrRepeatCommands() {
        SpreadCaller caller = new SpreadCaller(List.of(applying(0), applying(1), applying(2)));
        List<Long> before = caller.sums();

        for (int i = 0; i < 6; i++) {
            caller.write(ByteBuffer.allocate(Long.BYTES).putLong(1).array(), new Completion() {
                @Override
                public void done(long sum) {}

                @Override
                public void failed(Throwable cause) {
                    throw new AssertionError(cause);
                }
            });
        }

        assertThat(caller.sums()).containsExactly(10L, 12L, 14L);
        assertThat(caller.wrongSumCount(before)).isEqualTo(2);
    }

    private static Caller applying(int times) {
        AtomicLong sum = new AtomicLong(10);
        return (command, completion) ->
                completion.done(sum.addAndGet(times * ByteBuffer.wrap(command).getLong()));
    }
}
