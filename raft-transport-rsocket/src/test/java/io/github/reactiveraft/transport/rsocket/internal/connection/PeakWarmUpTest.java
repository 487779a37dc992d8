package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class PeakWarmUpTest {

    private final VirtualTimeScheduler timers = VirtualTimeScheduler.create();

    private List<Integer> sizesSent(int requestCount, boolean isOn, int bytesPerMillisecond) {
        PeakWarmUp warmUp = new PeakWarmUp(timers, isOn);
        List<Integer> sizes = new ArrayList<>();
        for (int request = 0; request < requestCount; request++) {
            warmUp.onRequest(padding -> {
                sizes.add(padding.length());
                return Mono.delay(Duration.ofMillis(padding.length() / bytesPerMillisecond), timers);
            });
        }
        timers.advanceTimeBy(Duration.ofMinutes(1));
        return sizes;
    }

    @Test
    void busyConnectionSendsFragmentedFramesOnce() {
        List<Integer> sizes = sizesSent(10 * PeakWarmUp.REQUESTS_BEFORE, true, 100_000);

        assertThat(sizes).anyMatch(size -> size > 2 * WireFormat.MAX_FRAGMENT_BYTES);
        assertThat(sizes.stream().mapToInt(size -> size).sum()).isLessThan(2_000_000);
    }

    @Test
    void nothingIsSentAtTheStartOrIfItIsTurnedOff() {
        assertThat(sizesSent(PeakWarmUp.REQUESTS_BEFORE - 1, true, 100_000)).isEmpty();
        assertThat(sizesSent(10 * PeakWarmUp.REQUESTS_BEFORE, false, 100_000)).isEmpty();
    }

    @Test
    void slowLineGetsOnlySmallRequests() {
        assertThat(sizesSent(PeakWarmUp.REQUESTS_BEFORE, true, 20)).isNotEmpty().allMatch(size -> size < 10_000);
    }
}
