package io.github.reactiveraft.examples.quickstart;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CounterAppTest {

    /** The second run finds whatever the first one has left behind. */
    @RepeatedTest(2)
    void countsSurvivesItsLeaderAndExits(@TempDir Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("output.txt");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Process app = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), CounterApp.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        try {
            assertThat(app.waitFor(50, SECONDS)).as("has exited").isTrue();
            assertThat(Files.readString(output))
                    .containsSubsequence("Counted to 1", "Stopped the leader", "Counted to 2");
            assertThat(app.exitValue()).isZero();
        } finally {
            app.destroyForcibly();
        }
    }
}
