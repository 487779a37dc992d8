package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An open log writes no file by its name into a directory that has taken the place of its own. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It does not move a directory with open files")
class ReplacedDirectoryTest {

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void digestAndLastSyncAreStoredOnlyInTheOwnDirectory(boolean isDigest, boolean isReplaced, @TempDir Path parent)
            throws IOException {
        Path directory = parent.resolve("data");
        FileLogStorage log = new FileLogStorage(new SystemDisk(directory, Runnable::run), SegmentSizes.of(4096, false));
        try {
            log.open(GoldenFiles.IDENTITY);
            log.write(List.of(new LogWrite(GoldenFiles.STATE, 0, GoldenFiles.LOG)));
            DirectoryBytes before = DirectoryBytes.of(directory);
            if (isReplaced) {
                Path moved = Files.move(directory, parent.resolve("moved"));
                Files.createDirectory(directory);
                for (String name : before.files().keySet()) {
                    Files.copy(moved.resolve(name), directory.resolve(name));
                }
            }

            if (isDigest) {
                log.storeDigest(new StoredDigest(new EntryId(3, 6), 50));
            } else {
                log.recordLastSync();
            }

            assertThat(DirectoryBytes.of(directory).equals(before)).isEqualTo(isReplaced);
        } finally {
            log.close();
        }
    }
}
