package io.github.reactiveraft.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class LinuxMetricsTest {

    @Test
    void compilersHaveAPartOfTheProcessorTimeOfAJvm() {
        ProcessHandle self = ProcessHandle.current();

        assertThat(LinuxMetrics.threads(self.pid()).stream()
                        .filter(ThreadUsage::isCompiler)
                        .mapToLong(ThreadUsage::cpuNanos)
                        .sum())
                .isPositive()
                .isLessThan(self.info().totalCpuDuration().orElseThrow().toNanos() * 9 / 10);
    }

    @Test
    void eachWaitOfAThreadIsCounted() throws InterruptedException {
        AtomicReference<List<ThreadUsage>> seen = new AtomicReference<>();
        Thread waiter = new Thread(
                () -> {
                    for (int i = 0; i < 20; i++) {
                        Pause.of(Duration.ofMillis(5));
                    }
                    seen.set(LinuxMetrics.threads(ProcessHandle.current().pid()));
                },
                "waits-twenty-times");

        waiter.start();
        waiter.join();

        assertThat(seen.get())
                .filteredOn(thread -> thread.name().equals("waits-twenty-ti"))
                .singleElement()
                .satisfies(thread -> assertThat(thread.sleepCount()).isGreaterThanOrEqualTo(10));
    }

    @Test
    void processThatHasEndedHasNoThreads() {
        assertThat(LinuxMetrics.threads(Long.MAX_VALUE)).isEmpty();
    }
}
