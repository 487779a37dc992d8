package io.github.reactiveraft.test.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchCommandTest {

    @Test
    void searchReportsItsBoundsAndStates() {
        CommandLineRun run = run("search --scenario equal-logs --bounds messages=0,elections=1");

        assertThat(run.exitCode()).isZero();
        assertThat(run.text()).contains("equal-logs (elections=1): 2 states");
        assertThat(run.json().get("states").asLong()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "--scenario nowhere, figure-8",
        "--bounds reads=1, needs --scenario",
        "--scenario joint --bounds reads=16, between 0 and 15",
        "--scenario joint --bounds terms=1, terms"
    })
    void wrongOptionsAreExplained(String options, String explanation) {
        CommandLineRun run = run("search " + options);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(explanation);
    }

    private static CommandLineRun run(String line) {
        return CommandLineRun.execute(new RealEngine(), () -> 0, line.split(" ", -1));
    }
}
