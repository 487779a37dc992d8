package io.github.reactiveraft.benchmarks.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.probe.Words;
import io.github.reactiveraft.benchmarks.results.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

class SoakTest {

    @Test
    void aSoakAddsUpItsMinutes() {
        Result total = SoakCommand.total(List.of(
                minute("p999=5000000 failed=0 lost=0 stalled=false", 100, 1),
                minute("p999=7000000 failed=2 lost=4 stalled=true", 110, 2),
                minute("p999=6000000 failed=1 lost=0 stalled=false", 120, 2)));

        assertThat(total.json())
                .isEqualTo("{\"heapKibPerMinute\":[10.0,0.0],\"worstP999Millis\":7.0,\"failedCount\":7,"
                        + "\"minutesWithFailures\":2,\"leaderChanges\":1}");
    }

    private static SoakCommand.Minute minute(String calls, long heapKib, int leader) {
        return new SoakCommand.Minute(new Calls(Words.parse("result " + calls)), List.of(heapKib, 50L), leader);
    }
}
