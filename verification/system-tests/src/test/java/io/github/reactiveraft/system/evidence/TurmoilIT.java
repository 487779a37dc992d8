package io.github.reactiveraft.system.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short {@code scripts/evidence turmoil}. */
@Tag("process")
@Tag("sweep")
class TurmoilIT {

    @TempDir
    private Path directory = Path.of("given by JUnit");

    @Test
    void historyIsLinearizableAndWatchesAreComplete() {
        TurmoilRun.Result result = new TurmoilRun(directory, 7, 64, line -> {}).run(Duration.ofSeconds(15), 3, 20);

        assertThat(result.violations()).isEmpty();
        assertThat(result.changes()).as("told to three watchers").isGreaterThan(result.written());
    }
}
