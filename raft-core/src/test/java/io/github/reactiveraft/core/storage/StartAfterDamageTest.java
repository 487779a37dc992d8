package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What a start that has found damage tells the operator, and what it leaves as it is. */
class StartAfterDamageTest {

    @TempDir
    Path directory;

    @Test
    void damagedSnapshotBeginsNoNewLogFileIfTheLastOneIsWhole() throws IOException {
        GoldenFiles.write(directory);
        List<String> before = logFiles();
        DirectoryBytes.flip(directory.resolve(SnapshotName.of(GoldenFiles.SNAPSHOT.lastIncluded())), 140);

        start();

        assertThat(logFiles()).isEqualTo(before);
    }

    @Test
    void warningNamesTheEntriesThatTheDamageHasRemoved() throws IOException {
        GoldenFiles.write(directory);
        DirectoryBytes.flip(directory.resolve(logFiles().get(1)), 1_000);
        Logger logger = (Logger) LoggerFactory.getLogger("io.github.reactiveraft.core.storage.internal.recovery");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);

        try {
            start();
        } finally {
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("The damage has removed entries 4 to 5");
    }

    private void start() {
        LogStorage log = RaftStorage.in(directory).log();
        log.open(GoldenFiles.IDENTITY);
        log.close();
    }

    private List<String> logFiles() throws IOException {
        return DirectoryBytes.of(directory).files().keySet().stream()
                .filter(name -> name.endsWith(".log"))
                .toList();
    }
}
