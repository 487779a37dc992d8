package io.github.reactiveraft.test.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.sim.Simulation;
import org.junit.jupiter.api.Test;

/** Nothing hides a finding on safety, and nothing becomes a lesser finding by accident. */
class FindingsTest {

    private final Simulation simulation = Simulation.ofSeed(7);
    private final Findings findings = new Findings(simulation);

    @Test
    void runGoesOnAfterFindingsOnProgressAndWording() {
        Verdicts verdicts = findings.judge("replay 7", () -> {
            findings.check(() -> Finding.requireWording(false, () -> "misleading"));
            findings.check(() -> Finding.requireProgress(false, () -> "stuck"));
            Finding.requireSafety(false, () -> "lost");
        });

        assertThat(verdicts.violations()).containsOnlyKeys(Finding.Kind.values());
        assertThat(verdicts.violation().orElseThrow()).contains("lost");
        assertThat(verdicts.violations().get(Finding.Kind.PROGRESS)).contains("Seed 7", "stuck; to repeat: replay 7");
    }

    @Test
    void anythingElseCountsAgainstSafety() {
        Verdicts verdicts = findings.judge("", () -> findings.check(() -> Integer.parseInt("x")));

        assertThat(verdicts.violations()).containsOnlyKeys(Finding.Kind.SAFETY);
    }

    @Test
    void findingThatEndsTheSimulationCountsAgainstSafety() {
        Verdicts verdicts = findings.judge("", () -> simulation.fail(Finding.progress("stuck")));

        assertThat(verdicts.violations()).containsOnlyKeys(Finding.Kind.SAFETY);
    }

    @Test
    void knownLimitIsCountedAndHidesNoOtherFinding() {
        Verdicts verdicts = findings.judge("", () -> {
            findings.expect(KnownLimit.HANDOVER_AFTER_SLOWNESS, Finding.progress("slow"));
            findings.add(Finding.progress("stuck"));
        });

        assertThat(verdicts.expected()).containsExactly(KnownLimit.HANDOVER_AFTER_SLOWNESS);
        assertThat(verdicts.violation().orElseThrow()).contains("stuck");
    }

    @Test
    void findingOnSafetyIsNeverExpected() {
        Verdicts verdicts =
                findings.judge("", () -> findings.expect(KnownLimit.HANDOVER_AFTER_SLOWNESS, Finding.safety("lost")));

        assertThat(verdicts.expected()).isEmpty();
        assertThat(verdicts.violations()).containsOnlyKeys(Finding.Kind.SAFETY);
    }
}
