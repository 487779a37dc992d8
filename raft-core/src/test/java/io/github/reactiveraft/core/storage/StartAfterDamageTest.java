package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.slf4j.LoggerFactory;

/** What a start that has found damage or danger tells the operator, and what it leaves as it is. */
class StartAfterDamageTest {

    @TempDir
    Path directory;

    @Test
    void damagedSnapshotBeginsNoNewLogFileIfTheLastOneIsWhole() throws IOException {
        GoldenFiles.write(directory);
        List<String> before = logFiles();
        DirectoryBytes.flip(directory.resolve(SnapshotName.of(GoldenFiles.SNAPSHOT.lastIncluded())), 140);

        start(directory);

        assertThat(logFiles()).isEqualTo(before);
    }

    @Test
    void warningNamesTheEntriesThatTheDamageHasRemoved() throws IOException {
        GoldenFiles.write(directory);
        DirectoryBytes.flip(directory.resolve(logFiles().get(1)), 1_000);

        assertThat(warningsOfAStart(directory)).contains("The damage has removed entries 4 to 5");
    }

    @Test
    void startWarnsOfAFileSystemInMemory(@TempDir(factory = InMemory.class) Path unsafe) throws IOException {
        assumeTrue(Files.getFileStore(unsafe).type().equals("tmpfs"));

        assertThat(warningsOfAStart(unsafe)).anyMatch(line -> line.contains("a file system of the type tmpfs"));
    }

    @Test
    void lastFileOfWhichNothingIsReadableMayHaveHadEntries() throws IOException {
        GoldenFiles.write(directory);
        Files.write(directory.resolve("segment-0000000003-0000000000000000007.log"), new byte[4096]);

        Recovered found = start(directory);

        assertThat(found.lastIndex()).isEqualTo(6);
        assertThat(found.isDoubtful()).isTrue();
    }

    /** Uses the shared memory of Linux, where there is one. */
    static final class InMemory implements TempDirFactory {

        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "junit")
                    : Files.createTempDirectory("junit");
        }
    }

    private static List<String> warningsOfAStart(Path data) {
        Logger logger = (Logger) LoggerFactory.getLogger("io.github.reactiveraft.core.storage");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            start(data);
        } finally {
            logger.detachAppender(lines);
        }
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private static Recovered start(Path data) {
        LogStorage log = RaftStorage.in(data).with(new StorageSettings(4096)).log();
        Recovered found = log.open(GoldenFiles.IDENTITY);
        log.close();
        return found;
    }

    private List<String> logFiles() throws IOException {
        return DirectoryBytes.of(directory).files().keySet().stream()
                .filter(name -> name.endsWith(".log"))
                .toList();
    }
}
