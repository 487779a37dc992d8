package io.github.reactiveraft.test.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.sim.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The limit of the time in the queue does no harm, and ends an overload that impatient callers would keep up. */
@Tag("slow")
class QueueTimeHarmTest {

    private static final int PER_SECOND = 30;
    private static final HarmCheck LIMIT =
            new HarmCheck("max-queue-time", QueueTimeHarmTest::limitTheQueue, spec -> {});

    private static void limitTheQueue(ClusterSpec spec) {
        spec.maxQueueTime(Duration.ofSeconds(1));
    }

    static Stream<Application<?, ?, ?>> applications() {
        return Stream.of(Application.nodes(), Application.service(), Application.hosts());
    }

    @ParameterizedTest
    @EnumSource
    void onNodes(Hardship hardship) {
        require(LIMIT.run(Application.nodes(), hardship, 3));
    }

    @ParameterizedTest
    @EnumSource
    void onAServiceAndOnHosts(Hardship hardship) {
        require(LIMIT.run(Application.service(), hardship, 1));
        require(LIMIT.run(Application.hosts(), hardship, 1));
    }

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource
    void withMoreSeeds(Hardship hardship) {
        require(LIMIT.run(Application.nodes(), hardship, 9));
        require(LIMIT.run(Application.service(), hardship, 5));
        require(LIMIT.run(Application.hosts(), hardship, 3));
    }

    @ParameterizedTest
    @MethodSource("applications")
    void overloadEndsOnlyWithTheLimit(Application<?, ?, ?> application) {
        assertThat(percentServedAfterBurst(application, 1, QueueTimeHarmTest::limitTheQueue))
                .isEqualTo(100);
        assertThat(percentServedAfterBurst(application, 1, spec -> {})).isLessThan(50);
    }

    @Tag("sweep")
    @ParameterizedTest
    @MethodSource("applications")
    void overloadEndsWithMoreSeeds(Application<?, ?, ?> application) {
        for (long seed = 2; seed <= 9; seed++) {
            assertThat(percentServedAfterBurst(application, seed, QueueTimeHarmTest::limitTheQueue))
                    .as("seed %d", seed)
                    .isEqualTo(100);
        }
    }

    /** Callers on all members and a remote one use half the capacity, of the links or of the disks. */
    private static long percentServedAfterBurst(
            Application<?, ?, ?> application, long seed, Consumer<ClusterSpec> choices) {
        Bench bench = new Bench(application, LoadPlan.of(seed).with(choices));
        boolean areLinksNarrow = bench.plan.inTurn(List.of(false, true));
        bench.giveCapacity((areLinksNarrow ? 2 : 8) * PER_SECOND, (areLinksNarrow ? 8 : 2) * PER_SECOND);
        Load load = bench.load();
        load.impatient(Duration.ofSeconds(2));
        load.offer(PER_SECOND, 2);
        load.offer((double) bench.plan.between(12, 16) * PER_SECOND, 3);
        load.offer(PER_SECOND, 20);
        Load.Sent sent = load.offer(PER_SECOND, 5);
        load.offer(PER_SECOND, 2);
        return sent.acknowledgedPercent();
    }

    private static void require(LoadReport report) {
        System.out.println(report);
        report.requireGood();
    }
}
