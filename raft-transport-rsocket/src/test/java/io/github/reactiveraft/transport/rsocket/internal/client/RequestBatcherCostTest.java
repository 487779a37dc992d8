package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchItem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class RequestBatcherCostTest {

    private static final Duration ANSWER = Duration.ofMillis(320);

    private final List<Integer> sizes = new ArrayList<>();
    private int clockReadCount;

    private final VirtualTimeScheduler timers = new VirtualTimeScheduler(false) {
        @Override
        public long now(TimeUnit unit) {
            clockReadCount++;
            return super.now(unit);
        }
    };

    private final RequestBatcher batcher = new RequestBatcher(
            (self, items) -> {
                sizes.add(items.size());
                return Mono.delay(ANSWER, timers).then();
            },
            timers);

    @Test
    void requestsFromCallbacksAskThePacingOnceAndStillLeaveInTime() {
        ask(1);
        timers.advanceTimeBy(ANSWER);
        ask(2);
        clockReadCount = 0;

        batcher.deferSends(() -> ask(100));

        assertThat(clockReadCount).isOne();
        timers.advanceTimeBy(ANSWER.dividedBy(16));
        assertThat(sizes).containsExactly(1, 1, 1, 100);
    }

    private void ask(int count) {
        IntStream.range(0, count)
                .forEach(i -> batcher.send(new BatchItem(null, Bytes.empty())).subscribe());
    }
}
