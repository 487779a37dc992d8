package io.github.reactiveraft.test.chaos.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs with operators' mistakes, with a service of typed commands as the application. */
@Tag("slow")
class ServiceMistakesTest {

    static LongStream manySeeds() {
        return LongStream.rangeClosed(2, 300).map(seed -> seed + Long.getLong("raft.seed-offset", 0));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 14, 27_011_800_254L})
    void followersAndConsumersRecoverInTheClusterThatRemains(long seed) {
        MistakeReport report = MistakeRun.of(
                        MistakePlan.of(seed),
                        "ServiceMistakesTest, seed " + seed,
                        (simulation, histories) -> new NotesWorkload(simulation))
                .run();

        assertThat(report.violation()).isEmpty();
        assertThat(report.operationCount()).isPositive();
    }

    @Tag("sweep")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("manySeeds")
    void withManySeeds(long seed) {
        followersAndConsumersRecoverInTheClusterThatRemains(seed);
    }
}
