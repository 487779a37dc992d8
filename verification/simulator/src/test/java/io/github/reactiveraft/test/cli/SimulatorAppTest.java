package io.github.reactiveraft.test.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator's command line, from its words to what the simulator itself answers. */
@Tag("slow")
class SimulatorAppTest {

    private static CommandLineRun execute(String... arguments) {
        return CommandLineRun.execute(new RealEngine(), System::nanoTime, arguments);
    }

    @Test
    void helpIsNoErrorForAnyCommand() {
        CommandLineRun line = execute("sweep", "--help");

        assertThat(line.exitCode()).isZero();
        assertThat(line.out()).anyMatch(text -> text.contains("--[no-]crash-points"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "swept",
                "sweep extra",
                "sweep --seeds 0",
                "sweep --seeds many",
                "sweep --from first",
                "sweep --minutes 0",
                "sweep --minutes NaN",
                "sweep --minutes soon",
                "sweep --threads 0",
                "lab --repeat 0",
                "lab --only figure9",
                "lab --seed x",
                "crash-points --script none",
                "crash-points --step 1",
                "crash-points --step 0",
                "replay",
                "replay x",
                "replay 1 2"
            })
    void wrongOptionsAreAnsweredInOneLine(String words) {
        CommandLineRun line = execute(words.isEmpty() ? new String[0] : words.split(" ", -1));

        assertThat(line.exitCode()).isEqualTo(2);
        assertThat(line.out()).isEmpty();
        assertThat(line.err().lines())
                .singleElement()
                .asString()
                .endsWith("--help")
                .doesNotContain("Exception");
    }

    @Test
    void stepThatAScriptNeverTakesIsRefused() {
        CommandLineRun line = execute("crash-points", "--script", "a cluster of one", "--step", "1000000");

        assertThat(line.exitCode()).isEqualTo(2);
        assertThat(line.err()).contains("--step takes 1 to ", "in this script, but is 1000000");
    }

    @Test
    void twoSeedsRunAndTheLastLineSaysWhatCameOfThem() {
        CommandLineRun line = execute("sweep", "--from", "3", "--seeds", "2", "--no-crash-points", "--threads", "2");

        assertThat(line.exitCode()).as(line.text()).isZero();
        assertThat(line.json().propertyNames())
                .containsExactly(
                        "seeds",
                        "clusterHours",
                        "speedup",
                        "wallSeconds",
                        "faults",
                        "operationsChecked",
                        "snapshotsTakenOver",
                        "crashPoints",
                        "violations",
                        "violationsByKind",
                        "expected",
                        "unknown",
                        "missing",
                        "seedsWithMistakes",
                        "mistakes");
        assertThat(line.json().get("seeds").asInt()).isEqualTo(2);
        assertThat(line.json().get("clusterHours").asDouble()).isBetween(0.03, 0.2);
        assertThat(line.json().get("operationsChecked").asInt()).isGreaterThan(100);
        assertThat(line.json().get("faults").get("CRASH").asInt()).isPositive();
        assertThat(line.text()).contains("2 seeds and 0 crash points", "0 violations, 0 unknown.");
    }

    @Test
    void seedWithMistakesRunsAloneAndIsReplayed() {
        CommandLineRun sweep = execute("sweep", "--from", "5", "--seeds", "1", "--only-mistakes");
        CommandLineRun replay = execute("replay", "5", "--kind", "mistakes");

        assertThat(sweep.exitCode()).as(sweep.text()).isZero();
        assertThat(sweep.json().get("seedsWithMistakes").asInt()).isEqualTo(1);
        assertThat(sweep.json().get("crashPoints").asInt()).isZero();
        assertThat(sweep.text()).contains("Operators' mistakes in 1 seed: {WIPE_MEMBER=");
        assertThat(replay.out().get(0)).startsWith("Seed 5: ").contains("an operator makes mistakes");
        assertThat(replay.json().get("operationsChecked"))
                .isEqualTo(sweep.json().get("operationsChecked"));
    }

    @Test
    void oneCrashPointRunsAlone() {
        CommandLineRun line = execute("crash-points", "--script", "a cluster of one", "--step", "3", "--json");

        assertThat(line.exitCode()).as(line.err()).isZero();
        assertThat(line.out()).hasSize(1);
        assertThat(line.json().get("crashPoints").asInt()).isEqualTo(1);
        assertThat(line.json().get("operationsChecked").asInt()).isPositive();
        assertThat(line.err()).contains("0 seeds and 1 crash point");
    }

    @Test
    void oneScenarioRunsWithTwoSeeds() {
        CommandLineRun line = execute("lab", "--only", "initialElection", "--repeat", "2");

        assertThat(line.exitCode()).as(line.text()).isZero();
        assertThat(line.json().propertyNames())
                .containsExactly(
                        "runs",
                        "scenarios",
                        "seeds",
                        "clusterHours",
                        "speedup",
                        "wallSeconds",
                        "violations",
                        "unknown",
                        "missing");
        assertThat(line.json().get("runs").asInt()).isEqualTo(2);
        assertThat(line.json().get("scenarios").asInt()).isEqualTo(1);
        assertThat(line.out()).anyMatch(row -> row.matches("initialElection +2 .* 0"));
    }

    @Test
    void aSeedOfTheLabRunsOnceUnlessToldOtherwise() {
        CommandLineRun line = execute("lab", "--only", "initialElection", "--seed", "7");

        assertThat(line.json().get("runs").asInt()).isEqualTo(1);
    }

    @Test
    void replayTellsThePlanThenEventsThenTheVerdict() {
        CommandLineRun line = execute("replay", "8");

        assertThat(line.exitCode()).as(line.text()).isZero();
        assertThat(line.out().get(0)).startsWith("Seed 8: ").contains("members");
        assertThat(line.out()).anyMatch(event -> event.startsWith("PT") && event.contains("AppendReceived"));
        assertThat(line.out().get(line.out().size() - 2)).isEqualTo("Nothing was violated.");
        assertThat(line.json().get("seed").asInt()).isEqualTo(8);
        assertThat(line.json().get("events").asInt()).isGreaterThan(1_000);
    }
}
