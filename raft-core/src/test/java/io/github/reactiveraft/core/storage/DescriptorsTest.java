package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that has as many files open as it may. */
class DescriptorsTest {

    @TempDir
    Path directory;

    @Test
    void whatNeedsADescriptorIsDoneOnceThereIsOneAndAllElseMeanwhile() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "the limit is set by a shell");
        String classPath = System.getProperty("java.class.path");
        Process process = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "ulimit -n 128 && exec \"$0\" \"$@\"",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:-MaxFDLimit",
                        // Else the compiler opens files now and then, to see how much memory is left.
                        "-XX:-UseDynamicNumberOfCompilerThreads",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        WithoutDescriptors.class.getName(),
                        directory.toString(),
                        classPath)
                .inheritIO()
                .start();
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
