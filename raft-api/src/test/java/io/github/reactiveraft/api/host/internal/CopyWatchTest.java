package io.github.reactiveraft.api.host.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A host reports a copy of 100 bytes every five seconds. */
class CopyWatchTest {

    private static final int NO_COPY = -1;

    @ParameterizedTest
    @ValueSource(strings = {"awaited", "other"})
    void copyThatBeginsAgainForEverStopsCountingAsProgress(String group) {
        IntUnaryOperator done = look -> look % 5 * 10;

        assertThat(lastProgress(group, done, CopyWatch::advances)).isLessThan(25);
        assertThat(lastProgress(group, done, CopyWatchTest::ofAwaited)).isLessThan(25);
    }

    @Test
    void copyThatAlwaysFailsAfterItsLastByteStopsCountingAsProgress() {
        assertThat(lastProgress("awaited", look -> look % 2 == 0 ? 100 : NO_COPY, CopyWatchTest::ofAwaited))
                .isLessThan(25);
    }

    @Test
    void copyThatBeginsAgainOnceCountsBeforeItIsAsFarAsItWas() {
        assertThat(lastProgress("awaited", look -> Math.min(look, 120) % 90, CopyWatch::advances))
                .isEqualTo(120);
    }

    @Test
    void copyThatIsInterruptedOftenCountsWhileItGetsFurther() {
        assertThat(lastProgress("awaited", look -> look % 2 == 0 && look < 100 ? look : NO_COPY, CopyWatch::advances))
                .isEqualTo(98);
    }

    private static Flux<?> ofAwaited(CopyWatch watch) {
        return watch.progressOf(Set.of("awaited"));
    }

    /** The number of the last look that showed progress, out of 200. */
    private static int lastProgress(String group, IntUnaryOperator doneAtLook, Function<CopyWatch, Flux<?>> progress) {
        VirtualTimeScheduler timers = VirtualTimeScheduler.create();
        AtomicInteger look = new AtomicInteger();
        AtomicInteger last = new AtomicInteger();
        Mono<List<MemberReport>> reports =
                Mono.fromSupplier(() -> List.of(report(group, doneAtLook.applyAsInt(look.incrementAndGet()))));
        progress.apply(new CopyWatch(reports, timers)).subscribe(any -> last.set(look.get()));
        timers.advanceTimeBy(Duration.ofSeconds(1_000));
        timers.dispose();
        return last.get();
    }

    private static MemberReport report(String group, int done) {
        Diagnosis healthy = new Diagnosis(Diagnosis.Cause.HEALTHY, List.of(), "");
        Map<String, Long> figures = done == NO_COPY ? Map.of() : SnapshotCopy.Step.RECEIVING.figures(done, 100);
        MemberReport.Replica replica = new MemberReport.Replica(
                group, Role.FOLLOWER, 0, 0, 0, 1, 1, 1, healthy, List.of(), new TreeMap<>(figures), List.of(), false);
        return new MemberReport(NodeId.of("h2"), MemberReport.RELEASE, 1, -1, -1, List.of(replica), List.of(), true);
    }
}
