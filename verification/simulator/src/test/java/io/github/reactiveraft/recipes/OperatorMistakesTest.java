package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.chaos.mistakes.MistakePlan;
import io.github.reactiveraft.test.chaos.mistakes.MistakeReport;
import io.github.reactiveraft.test.chaos.mistakes.MistakeRun;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulator's runs with operators' mistakes, with applications that compete for a lock and set expiring keys. */
@Tag("slow")
class OperatorMistakesTest {

    static LongStream fewSeeds() {
        return LongStream.of(1, 2, 3, 4, 27_013_200_245L);
    }

    static LongStream manySeeds() {
        return LongStream.rangeClosed(5, 500).map(seed -> seed + Long.getLong("raft.seed-offset", 0));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewSeeds")
    void lockHasOneHolderInEachClusterAndKeysExpireInTime(long seed) {
        MistakeReport report = MistakeRun.of(
                        MistakePlan.of(seed), "OperatorMistakesTest, seed " + seed, LocksAndKeys::new)
                .run();

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isPositive();
    }

    @Tag("sweep")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("manySeeds")
    void withManySeeds(long seed) {
        lockHasOneHolderInEachClusterAndKeysExpireInTime(seed);
    }
}
