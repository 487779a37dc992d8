package io.github.reactiveraft.test.chaos.dense;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.chaos.SeedKind;
import io.github.reactiveraft.test.disk.Quiet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@ExtendWith(Quiet.class)
@Tag("slow")
class DenseRunTest {
    /** Its plan has the lowest rate. */
    private static final long LIGHT_SEED = 3;

    private static final int SWEEP_SEED_COUNT = 100;

    static LongStream manySeeds() {
        return LongStream.rangeClosed(1, SWEEP_SEED_COUNT).map(seed -> seed + Long.getLong("raft.seed-offset", 0));
    }

    @ParameterizedTest
    @EnumSource
    void everyAnswerIsRightUnderHighLoad(DenseRun.Subject subject) {
        DenseRun run = new DenseRun(subject, LIGHT_SEED, "DenseRunTest, " + subject);

        assertThat(run.run().violation()).isEmpty();
        assertThat(run.judgedCount()).isGreaterThan(2_000);
    }

    /** Handlers and effects run on real threads there. */
    @Test
    void sameSeedGivesTheSameRunOfAService() {
        assertThat(SeedKind.DENSE_SERVICE.run(LIGHT_SEED, "").traceHash())
                .isEqualTo(SeedKind.DENSE_SERVICE.run(LIGHT_SEED, "").traceHash());
    }

    @Tag("sweep")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("manySeeds")
    void withManySeeds(long seed) {
        assertThat(SeedKind.DENSE
                        .run(seed, "simulator replay " + seed + " --kind dense")
                        .violation())
                .isEmpty();
    }
}
