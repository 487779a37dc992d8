package io.github.reactiveraft.test.disk;

import static io.github.reactiveraft.test.contract.LogStorageContract.append;
import static io.github.reactiveraft.test.contract.LogStorageContract.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.test.contract.LogStorageContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Damage that takes the end of a log, with every frame that could show it, is still damage. */
@ExtendWith(Quiet.class)
class LastSyncTest {

    private static final int PAYLOAD_BYTES = 100;
    private static final EntryId WHOLE_TERM = MissingTailFile.endOfTerm(1);

    private CrashDisk disk = new CrashDisk();
    private StorageIdentity identity = StorageModel.IDENTITY;
    private LogStorage storage = StorageModel.storage(disk);

    @Test
    void closedLogThatIsShorterClaimsItsLastEntry() throws IOException {
        write(10);
        storage.close();

        for (int position = positionOf(1) - 48; position < positionOf(10) + PAYLOAD_BYTES; position += 7) {
            CrashDisk damaged = zeroedFrom(position);

            assertThat(InspectionCheck.require(damaged, "at " + position)).isEqualTo(StorageVerdict.DOUBTFUL);
            assertThat(open(damaged).lastKnown()).isEqualTo(new EntryId(1, 10));
        }
    }

    @Test
    void crashedLogThatIsShorterThanItsRecordClaimsTheWholeTerm() throws IOException {
        write(8);
        storage.recordLastSync();
        add(9, 10);
        disk = disk.crash(new SplittableRandom(1));

        CrashDisk damaged = zeroedFrom(positionOf(8));

        assertThat(InspectionCheck.require(damaged, "zeroed")).isEqualTo(StorageVerdict.DOUBTFUL);
        assertThat(open(damaged).lastKnown()).isEqualTo(WHOLE_TERM);
    }

    @Test
    void onlyWhatWasSyncedAfterTheRecordPassesForATornWrite() throws IOException {
        write(8);
        storage.recordLastSync();
        add(9, 10);
        disk = disk.kill();

        Recovered found = open(zeroedFrom(positionOf(9)));

        assertThat(found.isDoubtful()).isFalse();
        assertThat(found.lastIndex()).isEqualTo(8);
    }

    /** The leader did not have the damaged entry, so the recovery ends without a write. */
    @Test
    void entriesBeforeEarlierDamageStayProven() throws IOException {
        write(10);
        storage.close();
        disk.flip(lastSegment(), positionOf(10), 1);
        assertThat(open(disk).lastIndex()).isEqualTo(9);
        disk = disk.kill();
        MissingTailFile.delete(disk);

        for (int index = 1; index <= 9; index++) {
            CrashDisk damaged = zeroedFrom(positionOf(index) - 48);

            assertThat(InspectionCheck.require(damaged, "entry " + index)).isEqualTo(StorageVerdict.DOUBTFUL);
            assertThat(open(damaged).lastKnown()).isEqualTo(WHOLE_TERM);
        }
    }

    @Test
    void entriesBeforeAFileWithoutValidOnesStayProven() throws IOException {
        write(10);
        storage.close();
        disk = zeroedFrom(positionOf(10) - 48);
        open(disk);
        disk = disk.kill();
        MissingTailFile.delete(disk);
        open(disk);
        disk = disk.kill();
        MissingTailFile.delete(disk);
        assertThat(Segment.inOrder(disk.names(""))).hasSize(2);

        disk.delete(lastSegment());

        assertThat(open(zeroedFrom(positionOf(3) - 48)).lastKnown()).isEqualTo(WHOLE_TERM);
    }

    @Test
    void missingLastFileIsDamage() throws IOException {
        write(30);
        storage.close();

        disk.delete(lastSegment());

        assertThat(InspectionCheck.require(disk, "deleted")).isEqualTo(StorageVerdict.DOUBTFUL);
        assertThat(open(disk).lastKnown()).isEqualTo(new EntryId(1, 30));
    }

    /** Otherwise the header tells how long the file was. */
    @Test
    void fileThatIsCutOffIsDamageAlsoIfItsHeaderIsLost() throws IOException {
        write(10);
        storage.close();

        for (int length = positionOf(8); length < positionOf(10) + PAYLOAD_BYTES; length++) {
            CrashDisk damaged = disk.copy();
            damaged.flip(lastSegment(), 3, 4);
            try (DiskFile file = damaged.open(lastSegment(), false)) {
                file.truncate(length);
                file.force();
            }

            assertThat(InspectionCheck.require(damaged, "at " + length)).isEqualTo(StorageVerdict.DOUBTFUL);
            assertThat(open(damaged).lastKnown()).isGreaterThanOrEqualTo(new EntryId(1, 10));
            assertThat(open(damaged.kill()).lastKnown()).isGreaterThanOrEqualTo(new EntryId(1, 10));
        }
    }

    @Test
    void truncationIsNoDamage() throws IOException {
        write(10);
        storage.recordLastSync();

        storage.write(List.of(new LogWrite(null, 4, EntryBatch.empty())));

        assertThat(StorageModel.in(StorageModel.storage(disk.copy())).log().lastIndex())
                .isEqualTo(3);
        storage.close();
        assertThat(InspectionCheck.require(disk, "closed")).isEqualTo(StorageVerdict.CLEAN);
    }

    @Test
    void damageIsNotForgottenWhereverItsRecoveryIsInterrupted() throws IOException {
        write(10);
        storage.close();

        interruptEverywhere(
                zeroedFrom(positionOf(7)),
                left -> assertThat(open(left).lastKnown()).isEqualTo(new EntryId(1, 10)));
    }

    @Test
    void proofSurvivesWhereverAStartIsInterrupted() throws IOException {
        write(10);
        storage.close();

        interruptEverywhere(disk, left -> {
            disk = left;
            assertThat(open(zeroedFrom(positionOf(10))).lastKnown()).isGreaterThanOrEqualTo(new EntryId(1, 10));
        });
    }

    /** Release 0.6 leaves the record as it is, and takes the damage for a torn write. */
    @Test
    void recordProvesNothingAfterAStartThatHasIgnoredIt() throws IOException {
        write(10);
        storage.close();
        ByteBuffer record = AtomicFile.read(disk, LastSync.NAME, Integer.MAX_VALUE);
        disk = zeroedFrom(positionOf(7));
        disk.delete(LastSync.NAME);
        open(disk);
        disk = disk.kill();

        AtomicFile.create(disk, LastSync.NAME, record, record.limit());

        assertThat(InspectionCheck.require(disk, "old record")).isEqualTo(StorageVerdict.CLEAN);
    }

    @Test
    void damagedRecordProvesNothing() throws IOException {
        write(10);
        storage.close();

        for (int position = 0; position < 72; position++) {
            CrashDisk damaged = disk.copy();
            damaged.flip(LastSync.NAME, position, 4);
            assertThat(InspectionCheck.require(damaged, "at " + position)).isEqualTo(StorageVerdict.CLEAN);
        }
    }

    @Test
    void startReplacesAnUnreadableRecord() throws IOException {
        write(10);
        storage.close();
        disk.breakSector(LastSync.NAME, 0);

        assertThat(open(disk).isDoubtful()).isFalse();

        assertThat(open(zeroedFrom(positionOf(10))).isDoubtful()).isTrue();
    }

    @Test
    void onlyVoterRefusesToStartUntilItIsRecoveredByForce() throws IOException {
        identity = new StorageIdentity("counter", "main", NodeId.of("n1"), LogStorageContract.voters("n1"), 7, 1024);
        write(10);
        storage.close();
        disk = zeroedFrom(positionOf(7));

        assertThat(RaftStorage.on(disk).inspect().verdict()).isEqualTo(StorageVerdict.CORRUPT);
        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("though the file last-sync says that one was synced")
                .hasMessageContaining("is the only voter. If it has had others that now have a leader, re-add it")
                .hasMessageNotContaining("start the node empty");

        LostMajority left = LostMajority.of(List.of(RaftStorage.on(disk)));
        assertThat(left.isMajorityLeft()).isFalse();
        assertThat(left.lastEntry().index()).isEqualTo(6);
        left.unsafeRecover();

        assertThat(RaftStorage.on(disk).inspect().verdict().isSound()).isTrue();
        assertThat(open(disk).hardState().term()).isGreaterThan(Integer.MAX_VALUE);
    }

    @Test
    void fullDiskOnlyPutsOffTheRecord() throws IOException {
        write(5);
        disk.full(true);

        storage.recordLastSync();
        add(6, 6);
        storage.close();
        storage = StorageModel.storage(disk);
        assertThat(storage.open(identity).lastIndex()).isEqualTo(6);

        disk.full(false);
        storage.recordLastSync();
        assertThat(open(zeroedFrom(positionOf(6))).isDoubtful()).isTrue();
    }

    @Test
    void recordCostsOneSyncAndNoneWhileTheLogIsIdle() {
        write(5);
        long before = disk.forceCount();

        storage.recordLastSync();
        storage.recordLastSync();
        storage.releaseBuffers();

        assertThat(disk.forceCount()).isEqualTo(before + 1);
    }

    private void write(int lastIndex) {
        storage.open(identity);
        storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(1, null), 0, EntryBatch.empty())));
        add(1, lastIndex);
    }

    /** Each entry has a sync of its own. */
    private void add(int firstIndex, int lastIndex) {
        for (int index = firstIndex; index <= lastIndex; index++) {
            storage.write(List.of(append(commands(1, index, index, PAYLOAD_BYTES))));
            storage.prepareAhead();
        }
    }

    private Recovered open(CrashDisk from) {
        return StorageModel.storage(from).open(identity);
    }

    private interface Check {
        void of(CrashDisk left) throws IOException;
    }

    /** Cuts the power at each operation of a start, and once after it. */
    private void interruptEverywhere(CrashDisk stopped, Check check) throws IOException {
        CrashDisk whole = stopped.copy();
        open(whole);
        for (long cut = 0; cut < whole.operationCount(); cut++) {
            CrashDisk interrupted = stopped.copy();
            interrupted.stopAfter(cut);
            assertThatThrownBy(() -> open(interrupted)).isInstanceOf(StorageException.class);
            check.of(interrupted.crash(new SplittableRandom(cut)));
        }
        check.of(whole.crash(new SplittableRandom(0)));
    }

    private String lastSegment() {
        List<String> segments = Segment.inOrder(disk.names(""));
        return segments.get(segments.size() - 1);
    }

    private int positionOf(long index) throws IOException {
        String entry = StandardCharsets.ISO_8859_1
                .decode(commands(1, index, index, PAYLOAD_BYTES).bytes())
                .toString();
        int position = StandardCharsets.ISO_8859_1
                .decode(AtomicFile.read(disk, lastSegment(), Integer.MAX_VALUE))
                .toString()
                .indexOf(entry);
        assertThat(position).isPositive();
        return position;
    }

    private CrashDisk zeroedFrom(int position) throws IOException {
        CrashDisk damaged = disk.copy();
        try (DiskFile file = damaged.open(lastSegment(), false)) {
            AtomicFile.fillWithZeros(file, position, file.size());
            file.force();
        }
        return damaged;
    }
}
