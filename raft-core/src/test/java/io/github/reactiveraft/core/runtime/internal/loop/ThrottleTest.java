package io.github.reactiveraft.core.runtime.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class ThrottleTest {
    private static final int MIB = 1024 * 1024;
    private static final int CHUNK = MIB / 4;

    private final Bench bench = new Bench();
    private final Throttle throttle = bench.throttle();

    @ParameterizedTest
    @CsvSource({"1, 34", "16, 64", "500, 1032"})
    void workGoesAtTheRatePlusTwiceThatOfTheCommands(long commandMib, long workMib) {
        long done = 0;
        while (bench.time.nanos() < Duration.ofSeconds(10).toNanos()) {
            long nanos = Math.max(1_000, throttle.spend(CHUNK).toNanos());
            done += CHUNK;
            bench.pass(Duration.ofNanos(nanos));
            bench.appliedBytes += commandMib * MIB * nanos / 1_000_000_000;
        }

        assertThat(done / MIB).isCloseTo(10 * workMib, withinPercentage(1));
        assertThat(throttle.isLimiting()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 34", "48, 1, 34", "16, 16, 64"})
    void overlappingWorkSharesTheRate(int overlapCount, long commandMib, long workMib) {
        AtomicLong done = new AtomicLong();
        Disposable work = Flux.range(0, Integer.MAX_VALUE)
                .flatMapSequential(
                        n -> Mono.delay(Duration.ofMillis(1), bench.group().loop())
                                .then(Mono.defer(() -> throttle.pauseAfter(CHUNK)))
                                .thenReturn(CHUNK),
                        overlapCount)
                .subscribe(done::addAndGet);
        for (int millis = 0; millis < 10_000; millis++) {
            bench.appliedBytes += commandMib * MIB / 1_000;
            bench.passMillis(1);
            bench.io.runAll();
        }
        work.dispose();

        assertThat(done.get() / MIB).isCloseTo(10 * workMib, withinPercentage(5));
    }

    @Test
    void workGoesAtFullSpeedSoonAfterTheLastCommand() {
        assertThat(besideACommand(16 * MIB)).isEqualTo(Duration.ofMillis(50));

        bench.passMillis(50);

        assertThat(throttle.spend(16 * MIB)).isZero();
    }

    @Test
    void restSavesNothingForLater() {
        Duration first = besideACommand(CHUNK);

        bench.passMillis(60_000);
        bench.appliedBytes += 100 * MIB;

        assertThat(throttle.isLimiting()).isFalse();
        assertThat(besideACommand(CHUNK)).isPositive().isEqualTo(first);
    }

    private Duration besideACommand(int byteCount) {
        throttle.spend(0);
        bench.appliedBytes++;
        return throttle.spend(byteCount);
    }
}
