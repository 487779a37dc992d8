package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.log.Frame;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A journal and a log make up for each other's gaps, and whatever neither has is claimed. */
@ExtendWith(Quiet.class)
class JournalGapsTest {

    private static final int SECTOR = CrashDisk.SECTOR_BYTES;
    private static final int PAYLOAD_BYTES = 150;

    private final JournalHost host = new JournalHost(1, 64 * 1024).busy();
    private final JournalHost.Log log = host.logs.get(0);
    private final String journal = host.journalName();

    @Test
    void lastLogFileIsMissedIfTheJournalHasWritesForIt() throws IOException {
        while (segments().size() < 2) {
            host.round(PAYLOAD_BYTES);
        }
        host.round(PAYLOAD_BYTES);
        host.restart(CrashDisk::kill);

        log.disk.delete(segments().get(1));

        assertThat(start(log).lastKnown().index()).isGreaterThanOrEqualTo(lastIndex(log));
    }

    @Test
    void copiesThatAreStartedWhileTheJournalGrowsFindAllThatItHas() {
        CrashDisk original = log.disk;
        for (int round = 0; round < 2; round++) {
            host.round(PAYLOAD_BYTES);
            log.disk = original.copy();

            assertThat(start(log).lastIndex()).isEqualTo(lastIndex(log));
        }
    }

    @Test
    void lastWriteThatIsDamagedInTheJournalStaysInTheLog() throws IOException {
        damageLastWriteInTheJournal();

        log.open();

        assertThat(log.storage().read(lastIndex(log), 1)).isEqualTo(lastEntry());
    }

    @Test
    void lastWriteThatNeitherFileCanGiveIsClaimed() throws IOException {
        damageLastWriteInTheJournal();
        int position = positionOfLastEntry(log.disk, segments().get(0));
        log.disk.breakSector(segments().get(0), (position - Frame.OVERHEAD) / SECTOR);

        assertThat(start(log).lastKnown().index()).isGreaterThanOrEqualTo(lastIndex(log));
    }

    @Test
    void recordThatIsNoLongerNeededStillProvesWhereTheLogEnded() throws IOException {
        host.round(PAYLOAD_BYTES);
        log.storage().releaseBuffers();
        log.isStalled = true;
        IntStream.range(0, 34).forEach(round -> host.round(PAYLOAD_BYTES + 1));
        host.restart(CrashDisk::kill);
        host.journals.flip(journal, positionOfLastEntry(host.journals, journal), 1);
        String segment = segments().get(0);
        AtomicFile.deleteIfExists(log.disk, LastSync.NAME);

        zero(log.disk, segment, positionOfLastEntry(log.disk, segment) - Frame.OVERHEAD, log.disk.size(segment));

        assertThat(start(log).lastKnown().index()).isGreaterThanOrEqualTo(lastIndex(log));
    }

    @Test
    void gapBeforeTheLatestRecordOfALogThatHasItsEntriesCostsNothing() throws IOException {
        JournalHost small = new JournalHost(1).busy();
        long before = usedBytes(small);
        for (int write = 0; write < 12; write++) {
            small.logs.get(write % 3).append(1);
            small.finishTasks();
        }
        small.logs.forEach(each -> each.storage().read(1, 1));
        small.restart(CrashDisk::kill);

        zero(small.journals, small.journalName(), before, before + 3 * SECTOR);

        assertThat(small.logs).allSatisfy(each -> {
            Recovered found = start(each);
            assertThat(found.isDoubtful()).isFalse();
            assertThat(found.lastIndex()).isEqualTo(lastIndex(each));
        });
    }

    @Test
    void recordsThatWereWrittenToTheWrongPlaceDoNotHideTheirLoss() throws IOException {
        host.round(PAYLOAD_BYTES);
        host.passSecond();
        host.restart(CrashDisk::kill);
        int half = 32 * 1024;
        ByteBuffer written = AtomicFile.read(host.journals, journal, half);

        zero(host.journals, journal, 0, half);
        try (DiskFile file = host.journals.open(journal, false)) {
            file.write(half, written);
        }

        assertThat(start(log).lastKnown()).isEqualTo(new EntryId(1, Long.MAX_VALUE));
    }

    @Test
    void badSectorsThatHaveTakenAllSummariesMayHideAnyWrite() {
        host.restart(CrashDisk::kill);

        LongStream.rangeClosed(1, usedBytes(host) / SECTOR)
                .forEach(sector -> host.journals.breakSector(journal, (int) sector));

        assertThat(start(log).lastKnown()).isEqualTo(new EntryId(1, Long.MAX_VALUE));
    }

    @ParameterizedTest
    @CsvSource({"nothing, false", "its last batches, true", "all summaries, true", "its unused end, true"})
    void journalThatMayNotNameAllLogsIsKeptUntilAllReplicasServe(String lost, boolean isKept) throws IOException {
        if (lost.equals("its last batches")) {
            host.passSecond();
        }
        host.restart(CrashDisk::kill);
        host.logs.forEach(JournalHost.Log::open);
        switch (lost) {
            case "its last batches" -> zero(host.journals, journal, 2 * SECTOR, host.journalBytes());
            case "all summaries" -> zero(host.journals, journal, SECTOR, host.journalBytes());
            case "its unused end" -> {
                try (DiskFile file = host.journals.open(journal, false)) {
                    file.truncate(host.journalBytes() / 2);
                }
            }
            default -> assertThat(lost).isEqualTo("nothing");
        }
        host.restart(CrashDisk::kill);

        host.cleanUp(false);
        assertThat(host.journals.names("").contains(journal)).isEqualTo(isKept);

        host.cleanUp(true);
        assertThat(host.journals.names("")).doesNotContain(journal);
    }

    /** Reading makes the log write its frames to its own file. */
    private void damageLastWriteInTheJournal() throws IOException {
        host.round(PAYLOAD_BYTES);
        log.storage().read(1, 1);
        host.restart(CrashDisk::kill);
        host.journals.flip(journal, positionOfLastEntry(host.journals, journal), 1);
    }

    private static Recovered start(JournalHost.Log one) {
        return one.newStorage().open(one.identity);
    }

    private static long lastIndex(JournalHost.Log one) {
        return one.possible.get(0).log().lastIndex();
    }

    private EntryBatch lastEntry() {
        return log.possible.get(0).log().from(lastIndex(log));
    }

    private List<String> segments() {
        return Segment.inOrder(log.disk.names(""));
    }

    private int positionOfLastEntry(CrashDisk disk, String name) throws IOException {
        int position = text(AtomicFile.read(disk, name, host.journalBytes()))
                .indexOf(text(lastEntry().bytes()));
        assertThat(position).isPositive();
        return position;
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes).toString();
    }

    private static long usedBytes(JournalHost of) {
        return IntStream.range(0, of.journalBytes() / SECTOR)
                        .filter(sector ->
                                !Arrays.equals(of.journals.sector(of.journalName(), sector), new byte[SECTOR]))
                        .max()
                        .orElseThrow()
                * (long) SECTOR;
    }

    private static void zero(CrashDisk disk, String name, long from, long before) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            AtomicFile.fillWithZeros(file, from, before);
        }
    }
}
