package io.github.reactiveraft.test.load;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links that carry less than the manual asks for delay the end of an overload, but do not prevent it. */
@Tag("sweep")
class BurstBelowMinimumTest {

    /** These seeds choose five hosts and commands of 1 KiB, which makes links of 12.8 KB/s. */
    @ParameterizedTest
    @ValueSource(longs = {27_013_000_004L, 27_013_000_063L})
    void backlogClears(long seed) {
        LoadReport report = new OverloadCheck(Application.hosts(), LoadPlan.of(seed), 0).burstBelowMinimum();

        System.out.println(report);
        report.requireGood();
    }
}
