package io.github.reactiveraft.test.disk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever has cut a log short, a forced recovery takes it up to its first gap, and nothing hides the loss. */
@ExtendWith(Quiet.class)
class LostEndRecoveryTest {

    private static final int ENTRY_COUNT = 40;
    private static final int FILE_BYTES = 1 << 20;

    enum Damage {
        ZEROED_END,
        CUT_FILE,
        DELETED_FILE,
        FLIPPED_BIT,
        EARLIER_FILE,
        ZEROED_JOURNAL,
        MISSING_JOURNAL
    }

    private JournalHost.Log log = new JournalHost(1).logs.get(0);
    private CrashDisk disk = new CrashDisk();

    @ParameterizedTest
    @EnumSource
    void onlyVoterGoesOnFromItsFirstGap(Damage damage) throws IOException {
        suffer(damage, true);
        assertThatThrownBy(this::start).isInstanceOf(StorageException.class);

        assertRecovers();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "MISSING_JOURNAL")
    void startOfTheMemberChangesNothingAboutWhatItCanGive(Damage damage) throws IOException {
        suffer(damage, false);
        long before = left().lastEntry().index();
        assertThat(start().isDoubtful()).isTrue();

        assertThat(assertRecovers()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void undoingTheDecisionBringsTheClaimBack(Damage damage) throws IOException {
        suffer(damage, false);
        left().unsafeRecover();
        disk.delete(ForcedRecoveryFile.NAME);
        deleteJournals();

        assertThat(start().isDoubtful()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void powerCutNeitherHidesTheLossNorPreventsTheRecovery(Damage damage) throws IOException {
        suffer(damage, true);
        CrashDisk damaged = disk.copy();
        long last = left().lastEntry().index();
        boolean isCut = true;
        for (long cut = 0; isCut; cut++) {
            disk = damaged.copy();
            disk.stopAfter(disk.operationCount() + cut);
            try {
                left().unsafeRecover();
                start();
                isCut = false;
            } catch (StorageException interrupted) {
                assertThat(interrupted.reason()).isEqualTo(StorageException.Reason.IO);
            }
            disk = disk.crash(new SplittableRandom(cut));
            if (!disk.names("").contains(ForcedRecoveryFile.NAME)) {
                assertThat(left().isMajorityLeft()).isFalse();
                left().unsafeRecover();
            }
            assertIsInNewEra(start(), last);
        }
    }

    @Test
    void decisionCoversNoLaterDamageButCanBeRepeated() throws IOException {
        suffer(Damage.ZEROED_END, true);
        left().unsafeRecover();
        zeroFrom(lastSegment(), positionOf(lastSegment(), ENTRY_COUNT - 4));

        assertThatThrownBy(this::start).isInstanceOf(StorageException.class);

        assertThat(assertRecovers()).isEqualTo(ENTRY_COUNT - 5);
    }

    @Test
    void decisionProvesLaterDamageInADirectoryWithoutARecordOfTheLastSync() throws IOException {
        suffer(Damage.ZEROED_END, false);
        disk.delete(LastSync.NAME);
        left().unsafeRecover();
        zeroFrom(lastSegment(), positionOf(lastSegment(), ENTRY_COUNT - 4));

        assertThatThrownBy(this::start).hasMessageContaining("repeat the recovery");
        assertThat(left().lostEnds())
                .singleElement()
                .extracting(lost -> lost.lastKnown().index())
                .isEqualTo(ENTRY_COUNT - 2L);
        assertThat(assertRecovers()).isEqualTo(ENTRY_COUNT - 5);
    }

    /** Returns the last index that was kept. */
    private long assertRecovers() {
        LostMajority left = left();
        long last = left.lastEntry().index();
        assertThat(left.isMajorityLeft()).isFalse();
        left.unsafeRecover();

        assertThat(left().isMajorityLeft()).isFalse();
        assertThat(RaftStorage.on(disk).inspect().verdict().isSound()).isTrue();
        assertIsInNewEra(start(), last);
        assertIsInNewEra(start(), last);
        assertThat(RaftStorage.on(disk).inspect().verdict()).isEqualTo(StorageVerdict.CLEAN);
        return last;
    }

    private static void assertIsInNewEra(Recovered found, long last) {
        assertThat(found.isDoubtful()).isFalse();
        assertThat(found.lastIndex()).as("with the new members").isEqualTo(last + 1);
        assertThat(Era.of(found.hardState().term()).number()).isOne();
    }

    private LostMajority left() {
        return LostMajority.upToDamage(List.of(RaftStorage.on(disk)));
    }

    private Recovered start() {
        LogStorage storage = StorageModel.storage(disk);
        Recovered found = storage.open(log.identity);
        storage.close();
        return found;
    }

    private void suffer(Damage damage, boolean isOnlyVoter) throws IOException {
        JournalHost host = new JournalHost(1, 64 * 1024);
        log = host.logs.get(0);
        if (isOnlyVoter) {
            log.makeOnlyVoter();
        }
        if (damage == Damage.ZEROED_JOURNAL || damage == Damage.MISSING_JOURNAL) {
            crashWithJournal(host);
        } else {
            writeAndClose();
        }
        String last = lastSegment();
        String first = Segment.inOrder(disk.names("")).get(0);
        switch (damage) {
            case ZEROED_END -> zeroFrom(last, positionOf(last, ENTRY_COUNT - 1));
            case CUT_FILE -> replace(last, content(last).limit(positionOf(last, ENTRY_COUNT - 1)));
            case DELETED_FILE -> disk.delete(last);
            case FLIPPED_BIT -> disk.flip(last, positionOf(last, ENTRY_COUNT - 1), 1);
            case EARLIER_FILE -> disk.flip(first, positionOf(first, 5), 1);
            case ZEROED_JOURNAL -> zeroFrom(host.journalName(), 0);
            case MISSING_JOURNAL -> deleteJournals();
        }
        disk.forceDirectory("");
    }

    private void writeAndClose() {
        LogStorage storage = StorageModel.storage(disk);
        storage.open(log.identity);
        for (int index = 1; index <= ENTRY_COUNT; index++) {
            Proposal entry = Proposal.command(Bytes.of(text(index).repeat(8).getBytes(ISO_8859_1)));
            EntryBatch batch = EntryBatch.encode(index, 1, 0, List.of(entry));
            storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(1, null), 0, batch)));
        }
        storage.close();
    }

    /** A log on a simulated disk looks for its journal in its own directory. */
    private void crashWithJournal(JournalHost host) throws IOException {
        host.busy().round(150);
        host.passSecond();
        host.finishTasks();
        host.restart(CrashDisk::kill);
        disk = log.disk;
        for (String name : host.journals.names("")) {
            replace(name, AtomicFile.read(host.journals, name, FILE_BYTES));
        }
    }

    private void deleteJournals() throws IOException {
        for (String name : disk.names("")) {
            if (name.startsWith("journal-")) {
                disk.delete(name);
            }
        }
    }

    private String lastSegment() {
        List<String> all = Segment.inOrder(disk.names(""));
        return all.get(all.size() - 1);
    }

    private static String text(int index) {
        return "entry " + index + ";";
    }

    private int positionOf(String file, int index) throws IOException {
        int position = ISO_8859_1.decode(content(file)).toString().indexOf(text(index));
        assertThat(position).isPositive();
        return position;
    }

    private ByteBuffer content(String file) throws IOException {
        return AtomicFile.read(disk, file, FILE_BYTES);
    }

    private void replace(String file, ByteBuffer content) throws IOException {
        AtomicFile.create(disk, file, content, content.remaining());
    }

    private void zeroFrom(String name, int position) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            AtomicFile.fillWithZeros(file, position, file.size());
            file.force();
        }
    }
}
