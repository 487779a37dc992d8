package io.github.reactiveraft.system.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a new JVM still has to load native libraries, and shows which threads are left. */
class FreshProgramTest {

    @ParameterizedTest
    @ValueSource(strings = {"node", "host", "client"})
    void startBlocksNoThreadAndCloseLeavesNone(String first, @TempDir Path directory) {
        List<String> command = ChildProcess.java(
                "256m",
                List.of(
                        "-XX:+AllowRedefinitionToAddDeleteMethods",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FreshProgram.class.getName(),
                        first,
                        directory.resolve("data").toString(),
                        "localhost:" + FreePorts.find(1).get(0)));

        try (ChildProcess program = ChildProcess.start(directory, command)) {
            assertThat(program.exitCode(SingleNode.LIMIT.multipliedBy(2)))
                    .as(() -> program.errLines().toString())
                    .isZero();
            assertThat(String.join("\n", program.outLines())).doesNotContain("wrong: ");
        }
    }
}
