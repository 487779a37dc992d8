package io.github.reactiveraft.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Figure 3: the properties that hold whatever messages, disks and timers do")
@Tag("slow")
class SafetyTest {

    private static final int TICK_COUNT = 8_000;

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void noRunOfAnySeedBreaksThem(int voterCount) {
        runSeeds(voterCount, 1, 80);
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void noRunOfManySeedsBreaksThem(int voterCount) {
        runSeeds(voterCount, 1_000 + Long.getLong("raft.seed-offset", 0), 20_000);
    }

    /** Five nodes, of which three are members at first; every leader proposes right and wrong changes at random. */
    @Test
    void noChangeOfTheMembershipBreaksThem() {
        int committedCount = 0;
        int changeCount = 0;
        for (long seed = 1; seed <= 40; seed++) {
            SafetyChecks checks = run(seed, new LabCluster(seed, 3, 2), 5 * TICK_COUNT);
            committedCount += checks.committedCount();
            changeCount += checks.changeCount();
        }

        assertThat(committedCount).as("something happened").isGreaterThan(40 * 30);
        assertThat(changeCount).as("changes of voters").isGreaterThan(40 * 5);
    }

    private static void runSeeds(int voterCount, long firstSeed, int seedCount) {
        int committedCount = 0;
        int leaderCount = 0;
        for (long seed = firstSeed; seed < firstSeed + seedCount; seed++) {
            SafetyChecks checks = run(seed, new LabCluster(seed, voterCount), TICK_COUNT);
            committedCount += checks.committedCount();
            leaderCount += checks.leaderCount();
        }

        assertThat(committedCount).as("something happened").isGreaterThan(seedCount * 30);
        assertThat(leaderCount).as("leaders changed").isGreaterThan(seedCount * 5);
    }

    private static SafetyChecks run(long seed, LabCluster cluster, int tickCount) {
        for (int tick = 0; tick < tickCount; tick++) {
            try {
                cluster.tick();
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("Seed " + seed + ", tick " + tick + ": " + broken.getMessage(), broken);
            }
        }
        return cluster.checks();
    }
}
