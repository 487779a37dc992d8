package io.github.reactiveraft.test.load;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A handover for speed does no harm. */
@Tag("slow")
class HandoverHarmTest {

    private static final HarmCheck HANDOVER =
            new HarmCheck("handover", spec -> spec.handOverWhenSlow(true), spec -> spec.handOverWhenSlow(false));

    @ParameterizedTest
    @EnumSource
    void onNodes(Hardship hardship) {
        require(HANDOVER.run(Application.nodes(), hardship, 3));
    }

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource
    void withMoreSeeds(Hardship hardship) {
        require(HANDOVER.run(Application.nodes(), hardship, 9));
        require(HANDOVER.run(Application.service(), hardship, 5));
        require(HANDOVER.run(Application.hosts(), hardship, 3));
    }

    private static void require(LoadReport report) {
        System.out.println(report);
        report.requireGood();
    }
}
