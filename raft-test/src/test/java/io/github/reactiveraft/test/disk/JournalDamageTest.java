package io.github.reactiveraft.test.disk;

import static io.github.reactiveraft.test.contract.LogStorageContract.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.test.contract.LogStorageContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Damage to a journal costs only the entries that it hits, and their logs know exactly what they had. */
@ExtendWith(Quiet.class)
@Tag("slow")
class JournalDamageTest {

    /** The smallest ring whose blocks are whole sectors. */
    private static final int RING_BYTES = 64 * 1024;

    private static final int SECTOR = CrashDisk.SECTOR_BYTES;
    private static final int PAYLOAD_BYTES = 150;

    /** The last log is quiet during the last rounds, so only a summary can show that it has lost nothing. */
    private static JournalHost loaded(JournalHost host, int roundCount) {
        host.busy();
        for (int round = 0; round < roundCount; round++) {
            host.logs.get(2).isStalled = round >= roundCount - 3;
            host.round(PAYLOAD_BYTES);
        }
        return host;
    }

    private static JournalHost crashed(int roundCount) {
        JournalHost host = loaded(new JournalHost(1, RING_BYTES), roundCount);
        host.restart(CrashDisk::kill);
        return host;
    }

    private static long lastIndex(JournalHost.Log log) {
        return log.possible.get(0).log().lastIndex();
    }

    /** Starts a log, and returns how many of its entries can no longer be read. */
    private static long lostCount(JournalHost.Log log) {
        LogStorage storage = log.newStorage();
        Recovered found = storage.open(log.identity);
        if (!found.isDoubtful()) {
            assertThat(log.possible).containsExactly(StorageModel.in(storage, found));
            return 0;
        }
        assertThat(found.lastKnown()).isEqualTo(log.possible.get(0).log().lastId());
        long stranded = found.stranded().stream()
                .mapToLong(run -> storage.readStranded(run, run.before().index() + 1, Integer.MAX_VALUE)
                        .count())
                .sum();
        return lastIndex(log) - found.lastIndex() - stranded;
    }

    /** The same for all logs, which must find the same again without the journal. */
    private static long lostCount(JournalHost host) {
        long count = host.logs.stream().mapToLong(JournalDamageTest::lostCount).sum();
        host.journals = new CrashDisk();
        host.restart(disk -> disk.crash(new SplittableRandom(count)));
        assertThat(host.logs.stream().mapToLong(JournalDamageTest::lostCount).sum())
                .isEqualTo(count);
        return count;
    }

    private static void zero(CrashDisk disk, String name, int sector) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            file.write((long) sector * SECTOR, ByteBuffer.allocate(SECTOR));
        }
    }

    /** The first byte of the first copy of an entry, in a file that must have it. */
    private static int positionOf(CrashDisk disk, String name, long index) throws IOException {
        CharBuffer entry = StandardCharsets.ISO_8859_1.decode(
                commands(1, index, index, PAYLOAD_BYTES).bytes());
        int position = StandardCharsets.ISO_8859_1
                .decode(AtomicFile.read(disk, name, RING_BYTES))
                .toString()
                .indexOf(entry.toString());
        assertThat(position).isPositive();
        return position;
    }

    private static int lastSector(JournalHost host) {
        return IntStream.range(0, RING_BYTES / SECTOR)
                .filter(sector -> !Arrays.equals(host.journals.sector(host.journalName(), sector), new byte[SECTOR]))
                .max()
                .orElseThrow();
    }

    @Test
    void flippedBitCostsAtMostOneEntry() {
        Set<Long> counts = new TreeSet<>();
        int end = (lastSector(crashed(4)) + 1) * SECTOR;
        for (int position = 0; position < end; position += 7) {
            JournalHost host = crashed(4);
            host.journals.flip(host.journalName(), position, 1 << position % 8);
            counts.add(lostCount(host));
        }

        assertThat(counts).containsExactly(0L, 1L);
    }

    @ParameterizedTest(name = "{0} rounds, unreadable: {1}")
    @CsvSource({"6, false", "6, true", "50, false", "50, true"})
    void lostSectorCostsAtMostItsOwnEntries(int roundCount, boolean isUnreadable) throws IOException {
        Set<Long> counts = new TreeSet<>();
        for (int sector = 0; sector < RING_BYTES / SECTOR; sector++) {
            JournalHost host = crashed(roundCount);
            if (isUnreadable) {
                host.journals.breakSector(host.journalName(), sector);
            } else {
                zero(host.journals, host.journalName(), sector);
            }
            counts.add(lostCount(host));
        }

        assertThat(counts).contains(0L, 2L).allMatch(count -> count <= 3);
    }

    @Test
    void holeOverSeveralBatchesSparesTheQuietLog() throws IOException {
        JournalHost host = crashed(6);
        int last = lastSector(host);
        for (int sector = last - 5; sector < last - 1; sector++) {
            zero(host.journals, host.journalName(), sector);
        }

        assertThat(host.logs).map(log -> lostCount(log) > 0).containsExactly(true, true, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lossOfRecordsAndOfAllTheirSummariesClaimsTheWholeTerm(boolean isUnreadable) throws IOException {
        JournalHost host = crashed(6);
        String name = host.journalName();
        int last = lastSector(host);
        // If the bytes can be read, the record after the last sync is left.
        int end = last * SECTOR
                + StandardCharsets.ISO_8859_1
                        .decode(ByteBuffer.wrap(host.journals.sector(name, last)))
                        .toString()
                        .replaceFirst("\\x00+\\z", "")
                        .length()
                - 64;
        if (isUnreadable) {
            IntStream.rangeClosed(last - 5, last).forEach(sector -> host.journals.breakSector(name, sector));
        } else {
            IntStream.range(end - 5 * SECTOR, end).forEach(position -> host.journals.flip(name, position, 0xFF));
        }

        assertThat(host.logs)
                .map(log -> log.newStorage().open(log.identity).lastKnown())
                .containsOnly(new EntryId(1, Long.MAX_VALUE));
    }

    @Test
    void repairMayBeInterruptedAnywhere() throws IOException {
        SplittableRandom fate = new SplittableRandom(1);
        for (int cut = 0; cut < 200; cut++) {
            JournalHost host = crashed(6);
            JournalHost.Log log = host.logs.get(0);
            host.journals.flip(host.journalName(), positionOf(host.journals, host.journalName(), 10), 1);
            host.lastOperation = host.operationCount + cut / 4;
            try {
                log.newStorage().open(log.identity);
            } catch (StorageException interrupted) {
                assertThat(interrupted.reason()).isEqualTo(StorageException.Reason.IO);
            }
            host.restart(disk -> disk.crash(fate));

            assertThat(lostCount(host)).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damageInACheckpointIsNoTornWrite(boolean isReplayed) throws IOException {
        SplittableRandom fate = new SplittableRandom(1);
        for (int roundCount = 4; roundCount < 24; roundCount++) {
            JournalHost host = loaded(new JournalHost(1, 4 * RING_BYTES), roundCount);
            JournalHost.Log log = host.logs.get(0);
            if (isReplayed) {
                host.restart(CrashDisk::kill);
                log.open();
            } else {
                log.storage().releaseBuffers();
            }
            host.journals = new CrashDisk();
            host.restart(disk -> disk.crash(fate));
            String segment = Segment.inOrder(log.disk.names("")).get(0);
            log.disk.flip(segment, positionOf(log.disk, segment, 10), 1);

            assertThat(lostCount(log)).isOne();
        }
    }

    /** The record of the last sync proves a checkpoint too, but it is written only after the mark is deleted. */
    @Test
    void checkpointIsProvenAsSoonAsItsMarkIsDeleted() throws IOException {
        SplittableRandom fate = new SplittableRandom(1);
        int unmarkedCount = 0;
        for (int cut = 0; cut < 200; cut++) {
            JournalHost host = loaded(new JournalHost(1, 4 * RING_BYTES), 10);
            JournalHost.Log log = host.logs.get(0);
            host.lastOperation = host.operationCount + cut / 10;
            log.storage().releaseBuffers();
            host.journals = new CrashDisk();
            host.restart(disk -> disk.crash(fate));
            if (!log.disk.names("").contains(JournalMark.NAME)) {
                unmarkedCount++;
                String segment = Segment.inOrder(log.disk.names("")).get(0);
                log.disk.flip(segment, positionOf(log.disk, segment, 10), 1);

                assertThat(lostCount(log)).isOne();
            }
        }
        assertThat(unmarkedCount).isBetween(1, 199);
    }

    @Test
    void deletedMarkDoesNotLetAVoterForgetEntries() throws IOException {
        JournalHost host = crashed(6);
        host.journals.flip(host.journalName(), positionOf(host.journals, host.journalName(), 10), 1);
        JournalMark.delete(host.logs.get(0).disk);

        assertThat(lostCount(host)).isOne();
    }

    @Test
    void onlyVoterNamesTheJournalAndStartsOnceTheLossIsAccepted() throws IOException {
        JournalHost host = new JournalHost(1, RING_BYTES);
        JournalHost.Log log = host.logs.get(0);
        log.makeOnlyVoter();
        loaded(host, 6).restart(CrashDisk::kill);
        host.journals.flip(host.journalName(), positionOf(host.journals, host.journalName(), 10), 1);

        assertThatThrownBy(log::open).hasMessageContaining(host.journalName() + " is damaged at byte");
        JournalMark.delete(log.disk);
        for (int start = 0; start < 2; start++) {
            host.restart(CrashDisk::kill);
            Recovered found = log.newStorage().open(log.identity);
            assertThat(found.lastIndex()).isEqualTo(9);
            assertThat(found.isDoubtful()).isFalse();
        }
        positionOf(log.disk, Segment.inOrder(log.disk.names("")).get(0), lastIndex(log));

        for (int cut = 0; cut < 10; cut++) {
            SplittableRandom fate = new SplittableRandom(cut);
            host.restart(disk -> disk.crash(fate));
            LogStorage storage = log.newStorage();
            long next = storage.open(log.identity).lastIndex() + 1;
            host.lastOperation = host.operationCount + 1;
            assertThatThrownBy(() -> storage.write(List.of(new LogWrite(null, 0, commands(1, next, next, 900)))))
                    .isInstanceOf(StorageException.class);
        }
    }

    @Test
    void onlyVoterGivesUpNothingThatItsSnapshotHas() throws IOException {
        JournalHost host = new JournalHost(1, RING_BYTES);
        JournalHost.Log log = host.logs.get(0);
        log.makeOnlyVoter();
        loaded(host, 6);
        JournalTest.takeSnapshot(log);
        host.restart(CrashDisk::kill);
        String segment = Segment.inOrder(log.disk.names("")).get(0);
        log.disk.flip(segment, positionOf(log.disk, segment, 10), 1);
        host.journals.flip(host.journalName(), positionOf(host.journals, host.journalName(), 10), 1);
        JournalMark.delete(log.disk);
        Logger logger = (Logger)
                LoggerFactory.getLogger("io.github.reactiveraft.core.storage.internal.recovery.RecoveryReport");
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        logger.setLevel(Level.WARN);
        logger.setAdditive(false);
        try {
            assertThat(log.newStorage().open(log.identity).lastIndex()).isEqualTo(lastIndex(log));
        } finally {
            logger.detachAppender(events);
            logger.setAdditive(true);
            logger.setLevel(null);
        }

        assertThat(events.list)
                .extracting(ILoggingEvent::getMessage)
                .anyMatch(message -> message.startsWith("Found damage"))
                .noneMatch(message -> message.contains("without the acknowledged entries"));
    }

    @Test
    void onlyVoterIsRecoveredByForceOnceTheLossIsAccepted() throws IOException {
        JournalHost host = new JournalHost(1, RING_BYTES);
        JournalHost.Log log = host.logs.get(0);
        log.makeOnlyVoter();
        loaded(host, 6).restart(CrashDisk::kill);
        String name = host.journalName();
        host.journals.flip(name, positionOf(host.journals, name, 10), 1);
        AtomicFile.create(log.disk, name, AtomicFile.read(host.journals, name, RING_BYTES), RING_BYTES);
        JournalMark.delete(log.disk);

        LostMajority left = LostMajority.of(List.of(RaftStorage.on(log.disk)));
        assertThat(left.lostEnds()).hasSize(1);
        left.unsafeRecover();

        assertThat(log.newStorage().open(log.identity).lastIndex())
                .as("9 entries and the new members")
                .isEqualTo(10);
    }

    @Test
    void badSectorInOneCopyOfTheVoteCostsNothing() {
        JournalHost host = crashed(6);
        host.logs.get(0).disk.breakSector(HardStateFile.NAME, 0);

        assertThat(lostCount(host)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lastOfSeveralVotersIsRecoveredByForceOnceTheLossIsAccepted(boolean hasStarted) throws IOException {
        JournalHost host = crashed(6);
        JournalHost.Log log = host.logs.get(0);
        String name = host.journalName();
        host.journals.flip(name, positionOf(host.journals, name, 10), 1);
        // Without a host, a simulated directory is searched for its journal.
        AtomicFile.create(log.disk, name, AtomicFile.read(host.journals, name, RING_BYTES), RING_BYTES);
        if (hasStarted) {
            log.newStorage().open(log.identity);
            host.restart(CrashDisk::kill);
        }
        List<RaftStorage> left = List.of(RaftStorage.on(log.disk));
        assertThatThrownBy(() -> LostMajority.of(left)).isInstanceOf(StorageException.class);

        log.disk.delete(hasStarted ? MissingTailFile.NAME : JournalMark.NAME);
        LostMajority.of(left).unsafeRecover();

        assertThat(log.newStorage().open(log.identity).lastIndex())
                .as("9 entries and the new members")
                .isEqualTo(10);
    }

    @Test
    void entriesThatAreReadableAgainStayAvailable() {
        JournalHost host = crashed(6);
        JournalHost.Log log = host.logs.get(0);
        String segment = Segment.inOrder(log.disk.names("")).get(0);
        // One of the first entries, which the journal does not have.
        log.disk.flip(segment, 300, 1);
        assertThat(lostCount(host)).isOne();

        log.disk.flip(segment, 300, 1);
        host.restart(CrashDisk::kill);

        assertThat(lostCount(host)).isZero();
    }

    @Test
    void logFileThatWasCutOffGetsAllThatTheJournalHas() throws IOException {
        JournalHost host = crashed(12);
        JournalHost.Log log = host.logs.get(0);
        try (DiskFile file = log.disk.open(Segment.inOrder(log.disk.names("")).get(0), false)) {
            file.truncate(2048);
        }

        assertThat(log.newStorage().open(log.identity).lastIndex()).isEqualTo(lastIndex(log));
    }

    @Test
    void readOfARunningLogThatFailsOnceIsReported() {
        JournalHost.Log log = new JournalHost(1).busy().logs.get(0);
        log.disk.failRead();

        assertThatThrownBy(() -> log.storage().read(1, 100)).hasRootCauseMessage("Input/output error");
    }

    @Test
    void deletedMarkDoesNotHideAnUnreadableEnd() throws IOException {
        JournalHost host = crashed(6);
        int last = lastSector(host);
        IntStream.rangeClosed(last - 5, last).forEach(sector -> host.journals.breakSector(host.journalName(), sector));
        JournalHost.Log log = host.logs.get(0);
        JournalMark.delete(log.disk);

        assertThat(log.newStorage().open(log.identity).lastKnown()).isEqualTo(new EntryId(1, Long.MAX_VALUE));
    }

    @Test
    void badSectorInALogTakesNothingThatTheJournalHas() throws IOException {
        for (int sector = 2; sector < 16; sector++) {
            JournalHost host = crashed(12);
            JournalHost.Log log = host.logs.get(0);
            String segment = Segment.inOrder(log.disk.names("")).get(0);
            log.disk.breakSector(segment, sector);

            assertThat(log.newStorage().open(log.identity).lastIndex()).isEqualTo(lastIndex(log));

            // The log has its own proof now that these entries were synced.
            host.journals = new CrashDisk();
            host.restart(CrashDisk::kill);
            zero(log.disk, segment, 4);
            assertThat(log.newStorage().open(log.identity).lastKnown().index()).isGreaterThanOrEqualTo(lastIndex(log));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void badSectorInALogIsHarmlessOrClaimed(boolean needsJournal) {
        Set<String> outcomes = new TreeSet<>();
        for (int sector = 0; sector < 16; sector++) {
            JournalHost host = loaded(new JournalHost(1, RING_BYTES), 12);
            JournalHost.Log log = host.logs.get(0);
            if (!needsJournal) {
                host.stop();
            }
            host.restart(CrashDisk::kill);
            log.disk.breakSector(Segment.inOrder(log.disk.names("")).get(0), sector);

            LogStorage storage = log.newStorage();
            Recovered found = storage.open(log.identity);
            long last = lastIndex(log);
            assertThat(Math.max(found.lastIndex(), found.lastKnown().index())).isIn(last, Long.MAX_VALUE);
            outcomes.add(!found.isDoubtful() ? "whole" : found.lastKnown().index() == last ? "exact" : "term");

            storage.write(List.of(new LogWrite(null, 0, commands(1, found.lastIndex() + 1, last + 9, 500))));
            assertThat(LogStorageContract.all(storage, last + 9, 3_000).lastIndex())
                    .isEqualTo(last + 9);
        }

        assertThat(outcomes).containsExactly("exact", "term", "whole");
    }
}
