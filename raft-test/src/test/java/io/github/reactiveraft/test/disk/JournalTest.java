package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageInspection;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a log has acknowledged through the journal of its host is there after any failure, or its loss is reported. */
@ExtendWith(Quiet.class)
@Tag("slow")
class JournalTest {

    private static final int STEP_COUNT = 200;

    private final SplittableRandom fate = new SplittableRandom(Long.getLong("raft.seed-offset", 0));

    @Test
    void everyOperationMayBeTheLast() {
        LongStream.rangeClosed(1, 2).forEach(this::cutEverywhere);
    }

    /** Joining costs a few syncs. */
    @Test
    void logThatSeldomWritesStaysOutOfTheJournal() {
        JournalHost host = new JournalHost(1);
        host.logs.forEach(JournalHost.Log::open);
        host.logs.forEach(JournalHost.Log::vote);

        IntStream.range(0, 3).forEach(round -> host.round(1));

        assertThat(host.logs).noneMatch(log -> log.disk.names("").contains(JournalMark.NAME));
    }

    @Test
    @Tag("sweep")
    void everyOperationOfManyScriptsMayBeTheLastOrFail() {
        for (long script : fate.longs(40).toArray()) {
            cutEverywhere(script);
            failEverywhere(script);
        }
    }

    private void cutEverywhere(long script) {
        JournalHost whole = new JournalHost(script);
        whole.run(STEP_COUNT);
        whole.stop();
        assertThat(whole.journaledCount).isPositive();
        for (long cut = 0; cut <= whole.operationCount; cut++) {
            JournalHost host = new JournalHost(script);
            host.lastOperation = cut;
            host.run(STEP_COUNT);
            host.stop();
            assertThatCode(() -> recover(host))
                    .as("script %d, cut after operation %d", script, cut)
                    .doesNotThrowAnyException();
        }
    }

    /** Interrupts the recovery too, and lets some logs wait with theirs while others use a new journal. */
    private void recover(JournalHost host) {
        for (int again = fate.nextInt(3); again > 0; again--) {
            host.restart(fate.nextBoolean() ? CrashDisk::kill : this::cut);
            host.lastOperation = host.operationCount + fate.nextInt(120);
            host.run(fate.nextInt(30));
            host.stop();
        }
        assertSurvivesPowerCut(host);
        host.cleanUp(true);
        host.stop();
        assertThat(host.journals.names("")).isEmpty();
    }

    private CrashDisk cut(CrashDisk disk) {
        return disk.crash(fate);
    }

    private void assertSurvivesPowerCut(JournalHost host) {
        host.restart(this::cut);
        host.logs.forEach(JournalHost.Log::open);
    }

    @Test
    void everySyncMayFailAndEveryDiskMayFill() {
        failEverywhere(3);
    }

    private void failEverywhere(long script) {
        for (int disk = 0; disk < 2; disk++) {
            for (int count = 1; count < 60; count++) {
                JournalHost host = new JournalHost(script);
                if (count < 45) {
                    host.disks().get(disk).failForce(count);
                } else {
                    host.disks().get(disk).fullAfter(count - 45L);
                }
                host.run(fate.nextInt(STEP_COUNT));
                host.disks().forEach(CrashDisk::mend);
                recover(host);
            }
        }
    }

    /** Three logs that have all joined the journal. */
    private static JournalHost busy() {
        return new JournalHost(1).busy();
    }

    @Test
    void writesOfOneTurnShareOneSync() {
        JournalHost host = busy();
        LongSupplier syncs =
                () -> host.disks().stream().mapToLong(CrashDisk::forceCount).sum();
        long before = syncs.getAsLong();

        host.round(1);

        assertThat(syncs.getAsLong() - before).isOne();
    }

    @Test
    void stalledLogKeepsItsRecordsAndDelaysNobody() {
        for (int cut = 0; cut < 150; cut++) {
            JournalHost host = busy();
            host.logs.get(0).isStalled = true;
            IntStream.range(0, cut / 5).forEach(round -> host.round(200));
            assertSurvivesPowerCut(host);
        }
    }

    @Test
    void failedSyncOfTheJournalFailsNoWrite() {
        JournalHost host = busy();
        host.journals.failForce(host.journals.forceCount() + 1);
        host.logs.forEach(log -> log.append(1));
        host.logs.forEach(log -> log.isStalled = true);
        host.finishTasks();
        assertThat(host.logs).as("nothing is acknowledged yet").allMatch(log -> log.possible.size() > 1);

        host.logs.forEach(log -> log.isStalled = false);
        host.finishTasks();

        assertThat(host.logs).allMatch(log -> log.possible.size() == 1);
        assertSurvivesPowerCut(host);
    }

    @Test
    void failedLogIsReplayedHoweverLongTheOthersGoOn() {
        JournalHost host = busy();
        JournalHost.Log failing = host.logs.get(0);
        failing.disk.failForce(failing.disk.forceCount() + 1);
        failing.close();
        failing.isStalled = true;
        IntStream.range(0, 40).forEach(round -> host.round(200));
        host.stop();

        assertSurvivesPowerCut(host);
    }

    @Test
    void syncIsTimedWithoutTheWaitForThreads() {
        JournalHost host = busy();
        host.syncNanos.clear();
        host.journals.guard(() -> ++host.nanos > 0);

        host.logs.forEach(log -> log.append(1));
        host.nanos += 1_000;
        host.finishTasks();

        assertThat(host.syncNanos).as("one write and one sync").containsExactly(2L, 2L, 2L);
    }

    private static boolean isDoubtful(JournalHost.Log log) {
        LogStorage storage = log.newStorage();
        Recovered found = storage.open(log.identity);
        if (found.isDoubtful()) {
            assertThat(found.lastKnown().index())
                    .isGreaterThanOrEqualTo(log.possible.get(0).log().lastIndex());
        } else {
            assertThat(log.possible).containsExactly(StorageModel.in(storage, found));
        }
        return found.isDoubtful();
    }

    @ParameterizedTest
    @ValueSource(strings = {"zeroed", "cut off", "marks damaged"})
    void unreadableJournalCountsAsDamageAtEveryStart(String how) throws IOException {
        JournalHost host = busy();
        host.restart(this::cut);
        String name = host.journals.names("").get(0);
        try (DiskFile file = host.journals.open(name, false)) {
            switch (how) {
                case "zeroed" -> file.write(0, ByteBuffer.allocate(JournalHost.JOURNAL_BYTES));
                case "cut off" -> file.truncate(512);
                default -> host.logs.forEach(log -> log.disk.flip(JournalMark.NAME, 30, 1));
            }
        }

        assertThat(host.logs).allMatch(JournalTest::isDoubtful);
        host.restart(this::cut);
        assertThat(host.logs).allMatch(JournalTest::isDoubtful);
    }

    @Test
    void replayNeedsNoFreeSpace() {
        JournalHost host = busy();
        host.disks().forEach(disk -> disk.full(true));

        assertSurvivesPowerCut(host);
    }

    @Test
    void directoryHasAVersionThatEarlierReleasesRefuse() throws IOException {
        assertThat(IdentityFile.read(busy().logs.get(0).disk).version()).isEqualTo(4);
    }

    @Test
    void missingJournalIsRefusedUntilItIsBack() throws IOException {
        JournalHost host = busy();
        host.restart(this::cut);
        String name = host.journals.names("").get(0);

        host.journals.rename(name, "aside");
        assertThatThrownBy(host.logs.get(0)::open)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(name + ", which is missing");
        host.journals.rename("aside", name);

        host.logs.forEach(JournalHost.Log::open);
    }

    @Test
    void deletedMarkLosesNothing() throws IOException {
        JournalHost host = busy();
        JournalMark.delete(host.logs.get(0).disk);

        assertSurvivesPowerCut(host);
    }

    @Test
    void deletedMarkLosesNothingHoweverLateItsLogStarts() throws IOException {
        JournalHost host = busy();
        JournalMark.delete(host.logs.get(0).disk);
        host.restart(this::cut);
        host.logs.stream().skip(1).forEach(JournalHost.Log::open);
        host.stop();

        host.restart(CrashDisk::kill);
        host.logs.forEach(JournalHost.Log::open);
        host.cleanUp(true);
        host.stop();
        assertThat(host.journals.names("")).isEmpty();
    }

    @Test
    void idleLogNeedsNoJournal() {
        JournalHost host = busy();
        host.logs.forEach(log -> log.storage().releaseBuffers());
        host.journals = new CrashDisk();

        assertSurvivesPowerCut(host);
    }

    @Test
    void replayIntoAReusedSegmentLeavesNoTornWrite() throws IOException {
        int reusedCount = 0;
        for (int roundCount = 100; roundCount < 125; roundCount++) {
            JournalHost host = busy();
            JournalHost.Log log = host.logs.get(0);
            for (int round = 1; round <= roundCount; round++) {
                host.round(180);
                if (round % 15 == 0) {
                    takeSnapshot(log);
                }
            }
            host.restart(CrashDisk::kill);
            // Without a host, a simulated directory is searched for its journal.
            String name = host.journals.names("").get(0);
            AtomicFile.create(
                    log.disk,
                    name,
                    AtomicFile.read(host.journals, name, JournalHost.JOURNAL_BYTES),
                    JournalHost.JOURNAL_BYTES);

            StorageInspection found = RaftStorage.on(log.disk).inspect();

            assertThat(found.verdict()).isEqualTo(StorageVerdict.CLEAN);
            assertThat(found.log().lastEntry().index())
                    .isEqualTo(log.possible.get(0).log().lastIndex());
            String last = Collections.max(Segment.inOrder(log.disk.names("")));
            reusedCount += SegmentHeader.decode(AtomicFile.read(log.disk, last, 4096), last)
                            .isReused()
                    ? 1
                    : 0;
        }
        assertThat(reusedCount).isPositive();
    }

    static void takeSnapshot(JournalHost.Log log) {
        EntryId last = new EntryId(1, log.possible.get(0).log().lastIndex());
        SnapshotMeta meta = new SnapshotMeta(last, 0, log.identity.founders());
        SnapshotWriter writer = log.storage().snapshots().create(meta);
        writer.finish();
        log.storage()
                .write(List.of(new LogWrite(null, new SnapshotAdoption(meta, last, false), 0, EntryBatch.empty())));
    }

    @Test
    void logWithoutAMarkHidesNoDamageFromTheOthers() throws IOException {
        JournalHost host = busy();
        host.logs.get(0).storage().releaseBuffers();
        host.restart(CrashDisk::kill);
        try (DiskFile file = host.journals.open(host.journals.names("").get(0), false)) {
            file.truncate(512);
        }

        assertThat(host.logs).map(JournalTest::isDoubtful).containsExactly(false, true, true);
    }

    @Test
    void unreadableJournalStopsNoLogThatHasLeftIt() {
        JournalHost host = busy();
        host.logs.get(0).storage().releaseBuffers();
        host.restart(CrashDisk::kill);
        IntStream.range(0, JournalHost.JOURNAL_BYTES / CrashDisk.SECTOR_BYTES)
                .forEach(sector -> host.journals.breakSector(host.journalName(), sector));

        host.logs.get(0).open();
        assertThatThrownBy(host.logs.get(1)::open).hasMessageContaining(host.journalName() + " cannot be read");
    }
}
