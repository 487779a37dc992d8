package io.github.reactiveraft.processes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class LinuxMetricsTest {

    @Test
    void compilersHaveAPartOfTheProcessorTimeOfAJvm() {
        ProcessHandle self = ProcessHandle.current();

        assertThat(LinuxMetrics.compilerNanos(self.pid()))
                .isPositive()
                .isLessThan(self.info().totalCpuDuration().orElseThrow().toNanos() * 9 / 10);
    }

    @Test
    void processThatHasEndedHasNoCompilers() {
        assertThat(LinuxMetrics.compilerNanos(Long.MAX_VALUE)).isZero();
    }
}
