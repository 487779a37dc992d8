package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.ErasableLog;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalDirectories;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalReader;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import reactor.test.StepVerifier;

/** A log that uses the journal of its host, in real directories that an operator changes. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It does not move or delete open files")
class JournaledDirectoryTest implements JournalDirectories, NodeTime {

    @TempDir
    Path root;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private Path groups;
    private Path replica;
    private HostJournal journal;
    private FileLogStorage log;
    private long lastIndex;

    @BeforeEach
    void joinTheJournal() {
        groups = root.resolve("groups");
        replica = groups.resolve("main");
        journal = new HostJournal(this, tasks::add, tasks::add, everySecond -> {}, this, new SplittableRandom(1));
        Predicate<Runnable> atOnce = task -> {
            task.run();
            return true;
        };
        log = new FileLogStorage(
                new SystemDisk(replica, Runnable::run),
                SegmentSizes.of(8192, false),
                new JournalAccess(journal, tasks::add, atOnce, () -> true));
        log.open(GoldenFiles.IDENTITY);
        log.write(List.of(new LogWrite(GoldenFiles.STATE, 0, EntryBatch.empty())));
        assertThat(appendsThroughTheJournal(10)).isTrue();
    }

    @AfterEach
    void close() {
        log.close();
        StepVerifier.create(journal.close()).then(this::runTasks).verifyComplete();
    }

    @Test
    void replicaInImportFindsItsJournalAmongTheGroups() throws IOException {
        assertThat(lastIndexIn(copy(replica, root.resolve("import").resolve("main"))))
                .isEqualTo(lastIndex);
    }

    @Test
    void directoryThatIsRecoveredByForceTakesItsEntriesToAnotherHost() throws IOException {
        Path chosen = copy(replica, groups.resolve("chosen"));

        LostMajority.of(List.of(RaftStorage.in(chosen))).unsafeRecover();

        // The start adds the entry with the new members.
        assertThat(lastIndexIn(copy(chosen, root.resolve("far").resolve("main"))))
                .isEqualTo(lastIndex + 1);
    }

    @Test
    void startLeavesNoFileOpenEvenIfAJournalIsUnreadable() throws IOException {
        stopAndCleanUp();
        String unreadable = "journal-0000000000000001";
        Files.write(replica.resolve(unreadable), new byte[4096]);
        OpenFilesDisk disk = new OpenFilesDisk(new SystemDisk(replica, Runnable::run), unreadable);
        LogStorage started = RaftStorage.on(disk).log();

        assertThat(started.open(GoldenFiles.IDENTITY).lastIndex()).isEqualTo(lastIndex);
        started.close();

        assertThat(disk.opened).contains(unreadable, LastSync.NAME);
        assertThat(disk.stillOpen).isEmpty();
    }

    @Test
    void startThatCannotReadItsOwnJournalLeavesNoFileOpen() throws IOException {
        Path beside = copy(replica, root.resolve("beside"));
        String own = Disk.in(groups).list("").stream()
                .filter(name -> name.startsWith("journal-"))
                .findFirst()
                .orElseThrow();
        Files.copy(groups.resolve(own), beside.resolve(own));
        OpenFilesDisk disk = new OpenFilesDisk(new SystemDisk(beside, Runnable::run), own);

        assertThatThrownBy(() -> RaftStorage.on(disk).log().open(GoldenFiles.IDENTITY))
                .isInstanceOf(StorageException.class);

        assertThat(disk.opened).contains(own);
        assertThat(disk.stillOpen).isEmpty();
    }

    @Test
    void onlyTheImportOfAHostHoldsReplicasThatHaveLeftTheirGroups() {
        assertThat(Stream.of("import/main", "groups/main", "elsewhere/import/main"))
                .map(path -> JournalReader.isInImport(Disk.in(root.resolve(path))))
                .containsExactly(true, false, false);
    }

    @Test
    void logStaysInTheJournalWhileItsFilesAreThere() {
        log.requireFiles();
        runTasks();

        assertThat(appendsThroughTheJournal(1)).isTrue();
    }

    @Test
    void logBecomesIndependentOfTheJournalIfItsMarkIsDeleted() throws IOException {
        Files.delete(replica.resolve(JournalMark.NAME));

        log.requireFiles();
        runTasks();
        log.requireFiles();
        journal.cleanup(() -> true).run();

        assertThat(lastIndexIn(copy(replica, root.resolve("far").resolve("main"))))
                .isEqualTo(lastIndex);
    }

    @Test
    void logThatLeavesWithoutAMarkDoesNotEndTheJournalForOthers() throws IOException {
        Files.delete(replica.resolve(JournalMark.NAME));

        log.releaseBuffers();

        assertThat(appendsThroughTheJournal(10)).isTrue();
    }

    @Test
    void directoryThatHasLostItsFilesKeepsTheJournal() throws IOException {
        Path saved = copy(replica, root.resolve("saved"));
        Files.delete(replica.resolve(JournalMark.NAME));
        Files.delete(replica.resolve(HardStateFile.NAME));

        stopAndCleanUp();

        assertThat(lastIndexIn(copy(saved, groups.resolve("back")))).isEqualTo(lastIndex);
    }

    @Test
    void copyThatHasReplacedTheDirectoryKeepsItsMarkAndTheJournal() throws IOException {
        copy(Files.move(replica, root.resolve("original")), replica);

        stopAndCleanUp();

        assertThat(replica.resolve(JournalMark.NAME)).exists();
        assertThat(lastIndexIn(replica)).isEqualTo(lastIndex);
    }

    @Test
    void logThatIsClosedOrHasFailedWritesNothingToTheJournal() {
        List<LogWrite> withAGap = List.of(new LogWrite(null, 0, EntryBatch.encode(99, 1, 0, List.of(Proposal.noop()))));
        assertThatThrownBy(() -> log.write(withAGap)).isInstanceOf(RuntimeException.class);

        assertThat(log.tryWrite(next(), nanos -> {})).isEmpty();
        log.close();
        assertThat(log.tryWrite(next(), nanos -> {})).isEmpty();
    }

    @Test
    void closedLogWritesNothingToTheJournal() {
        log.close();

        assertThat(log.tryWrite(next(), nanos -> {})).isEmpty();
    }

    @Test
    void erasureNamesTheJournalUntilItIsDeletedAndOtherDirectoriesOfTheGroup() throws IOException {
        Path other = Files.createDirectory(groups.resolve("main-copy"));
        ErasableLog.Steps erasure = log.erasure().orElseThrow();

        assertThat(erasure.tryMoveOn()).contains(lastIndex + 1);
        ErasableLog.Leftovers first = erasure.sweep(0);
        runTasks();
        journal.cleanup(() -> true).run();

        assertThat(first.passing()).anyMatch(text -> text.contains("journal-"));
        assertThat(first.lasting()).singleElement().asString().contains(other.toString());
        assertThat(erasure.sweep(0).passing()).noneMatch(text -> text.contains("journal-"));
    }

    private List<LogWrite> next() {
        return List.of(new LogWrite(null, 0, EntryBatch.encode(lastIndex + 1, 1, 0, List.of(Proposal.noop()))));
    }

    /** Returns whether the last one of these entries is in the journal alone. */
    private boolean appendsThroughTheJournal(int count) {
        boolean isJournaled = false;
        for (int i = 0; i < count; i++) {
            isJournaled = log.tryWrite(next(), nanos -> {}).isPresent();
            if (!isJournaled) {
                log.write(next());
                log.prepareAhead();
            }
            runTasks();
            lastIndex++;
        }
        return isJournaled;
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void stopAndCleanUp() {
        log.close();
        StepVerifier.create(journal.close()).then(this::runTasks).verifyComplete();
    }

    private static Path copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String name : Disk.in(from).list("")) {
            Files.copy(from.resolve(name), to.resolve(name));
        }
        return to;
    }

    private static long lastIndexIn(Path directory) {
        LogStorage opened = RaftStorage.in(directory).log();
        Recovered found = opened.open(GoldenFiles.IDENTITY);
        opened.close();
        assertThat(found.isDoubtful()).isFalse();
        return found.lastIndex();
    }

    @Override
    public Disk journalDirectory() {
        return new SystemDisk(groups, Runnable::run);
    }

    @Override
    public int journalBytes() {
        return 64 * 1024;
    }

    @Override
    public List<Disk> replicaDirectories() {
        return Stream.of(replica, groups.resolve("main-copy"))
                .filter(Files::exists)
                .map(Disk::in)
                .toList();
    }

    @Override
    public long nanos() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return 0;
    }
}
