package io.github.reactiveraft.core.runtime.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

class StallDetectorTest {

    private static final Duration WAIT = Duration.ofMillis(500);

    private final Bench bench = new Bench();
    private final StallDetector stalls = new StallDetector(bench.group());
    private final List<Boolean> ends = new ArrayList<>();

    @Test
    void comesWhenItIsDue() {
        stalls.delayUnstalled(WAIT).subscribe(ends::add);

        bench.passMillis(499);
        assertThat(ends).isEmpty();
        bench.passMillis(1);

        assertThat(ends).hasSize(1);
    }

    @Test
    void whatOtherThreadsTakeFromItIsNoStall() {
        stalls.delayUnstalled(WAIT).subscribe(ends::add);

        bench.standStill(50);
        bench.passMillis(500);

        assertThat(ends).hasSize(1);
    }

    @Test
    void waitsAnewIfTheNodeStoodStill() {
        stalls.delayUnstalled(WAIT).subscribe(ends::add);

        bench.standStill(51);
        bench.passMillis(899);
        assertThat(ends).isEmpty();
        bench.passMillis(1);

        assertThat(ends).hasSize(1);
    }

    @Test
    void waitsAnewIfTheNodeStoodStillAtTheEnd() {
        stalls.delayUnstalled(WAIT).subscribe(ends::add);

        bench.passMillis(400);
        bench.standStill(51);
        bench.passMillis(599);
        assertThat(ends).isEmpty();
        bench.passMillis(1);

        assertThat(ends).hasSize(1);
    }

    @Test
    void nodeThatIsAlwaysLateGetsToAnEndAllTheSame() {
        stalls.delayUnstalled(WAIT).subscribe(ends::add);

        for (int standstills = 0; standstills < 4; standstills++) {
            assertThat(ends).isEmpty();
            bench.standStill(60);
            bench.passMillis(400);
        }

        assertThat(ends).hasSize(1);
    }

    @Test
    void cancelLeavesNothingBehind() {
        Disposable waiting = stalls.delayUnstalled(WAIT).subscribe(ends::add);
        bench.standStill(1_000);
        bench.passMillis(550);

        waiting.dispose();
        bench.pass(Duration.ofSeconds(10));

        assertThat(ends).isEmpty();
    }
}
