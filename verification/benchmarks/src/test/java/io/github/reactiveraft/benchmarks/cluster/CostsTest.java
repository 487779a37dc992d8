package io.github.reactiveraft.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.processes.ThreadUsage;
import java.util.List;
import org.junit.jupiter.api.Test;

class CostsTest {

    @Test
    void costsAreAddedUpByTheKindOfThread() {
        Costs before = new Costs(0, 0, 0, 0, List.of(thread("member", 1, "loop-1", 1_000, 100)));
        Costs after = new Costs(
                10_000_000,
                1_000_000,
                9_000_000,
                2_000_000,
                List.of(
                        thread("member", 1, "loop-1", 4_000, 500),
                        thread("member", 2, "loop-2", 5_000, 100),
                        thread("member", 3, "C2 CompilerThre", 500, 0),
                        thread("member", 4, "idle", 1, 0),
                        thread("client", 5, "loop-1", 2_000, 250)));

        Result one = after.since(before).per(1_000);

        assertThat(one.number("workCpuMicros")).isEqualTo(10);
        assertThat(one.number("compilerCpuMicros")).isEqualTo(0.5);
        assertThat(one.number("sleeps")).isEqualTo(0.75);
        assertThat(one.text()).contains("{all=10.5, member loop=8.0, client loop=2.0, member JIT compilers=0.5}");
    }

    private static ThreadUsage thread(String process, long id, String name, long micros, long sleepCount) {
        return Costs.byKind(process, new ThreadUsage(id, name, 1_000 * micros, sleepCount));
    }
}
