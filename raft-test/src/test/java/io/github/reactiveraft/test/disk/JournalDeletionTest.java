package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A journal is deleted only on evidence, and a directory that cannot be seen is none. */
@ExtendWith(Quiet.class)
class JournalDeletionTest {

    private final JournalHost host = new JournalHost(1).busy();
    private final JournalHost.Log moved = host.logs.get(0);
    private final String journal = host.journalName();

    @Test
    void directoryThatIsMovedAfterACrashKeepsItsJournal() {
        moved.disk.moved(true);

        assertKeptUntilItIsBack();
    }

    @Test
    void directoryThatTakesItsMarkAlongKeepsItsJournal() {
        moved.disk.moved(true);
        moved.storage().releaseBuffers();
        host.stop();

        assertKeptUntilItIsBack();
    }

    @Test
    void logThatOnlySyncsByItselfIsNeverForgotten() {
        moved.vote();
        moved.isStalled = true;
        IntStream.range(0, 40).forEach(round -> host.round(200));
        moved.disk.moved(true);

        assertKeptUntilItIsBack();
    }

    @Test
    void journalNamesALogBeforeItsMarkExists() {
        moved.storage().releaseBuffers();
        moved.close();
        moved.open();

        IntStream.range(0, 10).forEach(write -> moved.append(1));
        assertThat(moved.disk.names("")).doesNotContain(JournalMark.NAME);
        host.finishTasks();
        moved.append(1);
        assertThat(moved.disk.names("")).contains(JournalMark.NAME);
    }

    private void assertKeptUntilItIsBack() {
        host.restart(CrashDisk::kill);
        host.logs.stream().skip(1).forEach(JournalHost.Log::open);
        assertThat(host.cleanUp(false)).containsExactly(host.journals.locate(journal));

        moved.disk.moved(false);
        assertThat(host.cleanUp(true)).isEmpty();
        moved.open();
        host.cleanUp(false);
        assertThat(host.journals.names("")).isEmpty();
    }

    @Test
    void logThatCannotGetItsNextFileCompletesTheOpenOne() throws IOException {
        moved.disk.moved(true);
        assertThatThrownBy(() -> IntStream.range(0, 99).forEach(round -> host.round(100)))
                .isInstanceOf(StorageException.class);
        moved.disk.moved(false);
        JournalMark.delete(moved.disk);
        host.journals = new CrashDisk();

        host.restart(CrashDisk::kill);
        moved.open();
    }

    @Test
    void journalThatCannotBeReadIsKept() {
        host.restart(CrashDisk::kill);
        host.logs.forEach(log -> log.disk = new CrashDisk());
        host.logs.forEach(log -> log.newStorage().open(log.identity));
        IntStream.range(0, JournalHost.JOURNAL_BYTES / CrashDisk.SECTOR_BYTES)
                .forEach(sector -> host.journals.breakSector(journal, sector));
        host.restart(CrashDisk::kill).belongTo(2);

        assertThat(host.cleanUp(true)).containsExactly(host.journals.locate(journal));
    }

    @Test
    void journalOfAReplacedReplicaIsDeleted() {
        moved.disk.moved(true);
        host.restart(CrashDisk::kill);
        host.logs.stream().skip(1).forEach(JournalHost.Log::open);

        host.cleanUp(true);

        assertThat(host.journals.names("")).isEmpty();
    }

    @Test
    void hostWithANewCatalogKeepsTheJournal() {
        host.logs.forEach(log -> log.disk = new CrashDisk());
        host.restart(CrashDisk::kill).belongTo(2);

        assertThat(host.cleanUp(true)).containsExactly(host.journals.locate(journal));
    }

    @Test
    void oldCopyThatServesKeepsTheJournalOfItsOriginal() {
        host.stop();
        CrashDisk old = moved.disk.copy();
        host.restart(CrashDisk::kill);
        moved.open();
        moved.close();
        host.busy();
        CrashDisk original = moved.disk;
        moved.disk = old;
        // Its starts draw other random numbers than those of the original.
        moved.identity = new StorageIdentity("shop", "orders", NodeId.of("n1"), moved.identity.founders(), 7, 1024);
        for (int start = 0; start < 5; start++) {
            host.restart(CrashDisk::kill);
            host.logs.forEach(log -> log.newStorage().open(log.identity));
            assertThat(host.cleanUp(true)).hasSize(1);
        }

        moved.disk = original;
        host.restart(CrashDisk::kill);
        host.logs.forEach(JournalHost.Log::open);
        host.cleanUp(true);
        assertThat(host.journals.names("")).isEmpty();
    }

    @Test
    void laterJournalsDoNotPileUpBesideOneThatIsKept() {
        moved.disk.moved(true);
        moved.isStalled = true;
        for (int crash = 0; crash < 3; crash++) {
            host.restart(CrashDisk::kill);
            host.logs.stream().skip(1).forEach(JournalHost.Log::open);
            host.cleanUp(false);
            assertThat(host.journals.names("")).containsExactly(journal);
            IntStream.range(0, 8).forEach(round -> host.round(1));
            assertThat(host.journals.names("")).hasSize(2);
        }
    }
}
