package io.github.reactiveraft.test.chaos.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.disk.Quiet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice of the seeds in which an operator makes mistakes. */
@ExtendWith(Quiet.class)
@Tag("slow")
class MistakeRunTest {

    private static final long FIRST_SEED = 29;
    private static final int SEED_COUNT = 10;

    static LongStream seeds() {
        return IntStream.range(0, SEED_COUNT).mapToLong(number -> FIRST_SEED + 4L * number);
    }

    private static MistakeRun<?, ?, ?> runOf(long seed) {
        return MistakeRun.of(MistakePlan.of(seed), "raft-simulator replay " + seed);
    }

    @Test
    void everyMistakeIsMadeSomewhere() {
        assertThat(Mistake.values())
                .allMatch(mistake -> seeds().mapToObj(MistakePlan::of).anyMatch(plan -> plan.has(mistake)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void nothingIsViolated(long seed) {
        MistakeReport report = runOf(seed).run();

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isGreaterThan(30);
    }

    @Test
    void clientDoesNotFollowAClusterThatIsStillBeingBootstrapped() {
        assertThat(runOf(3149).run().violation()).isEmpty();
    }

    @Test
    void uncommittedEntriesOfARecoveredNodeDoNotCountForTheOldCluster() {
        assertThat(runOf(1309).run().violation()).isEmpty();
    }

    @Test
    void resultFromBeforeAFullOutageSaysNothingAboutThePaceOfTime() {
        assertThat(runOf(2413).run().violation()).isEmpty();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {3897, 5757, 7465})
    void nodeThatRanOnThroughARestartOfAllOthersDoesNotMakeTheTimeJump(long seed) {
        assertThat(runOf(seed).run().violation()).isEmpty();
    }

    @Test
    void clusterWhoseOnlySurvivorHasNoEntriesIsBootstrappedAgain() {
        assertThat(runOf(12_505).run().violation()).isEmpty();
    }

    @Test
    void seedDecidesTheRun() {
        long trace = runOf(1).run().traceHash();

        var heard = runOf(1);
        heard.simulation().listen(event -> {});
        assertThat(heard.run().traceHash()).isEqualTo(trace);
    }
}
