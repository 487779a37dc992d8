package io.github.reactiveraft.system.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small {@code scripts/evidence large-snapshot}. */
@Tag("process")
@Tag("sweep")
class LargeSnapshotIT {

    @TempDir
    private Path directory = Path.of("given by JUnit");

    /** A busy machine may cause an election: {@code scripts/evidence large-snapshot} judges that. */
    @Test
    void snapshotIsTakenSentAndRestoredUnderLoad() {
        LargeSnapshotRun.Result result = new LargeSnapshotRun(directory, 32, Duration.ofSeconds(2), line -> {}).run();

        assertThat(result.violations()).allMatch(violation -> violation.startsWith("election: "));
        assertThat(result.quiet().count()).isPositive();
    }
}
