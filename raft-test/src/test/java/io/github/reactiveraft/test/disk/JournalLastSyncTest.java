package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Damage that takes the end of a journal, with every record that could show it, is still damage. */
@ExtendWith(Quiet.class)
class JournalLastSyncTest {

    private static final int RING_BYTES = 64 * 1024;

    private final JournalHost host = new JournalHost(1, RING_BYTES);
    private final JournalHost.Log first = host.logs.get(0);

    @Test
    void zerosFromAnyPlaceLoseNothingInSilence() throws IOException {
        int claimCount = 0;
        for (int position = 0; position < RING_BYTES / 4; position += 160) {
            JournalHost crashed = new JournalHost(1, RING_BYTES);
            loadAndKill(crashed);
            zero(crashed.journals, crashed.journalName(), position);

            for (JournalHost.Log log : crashed.logs) {
                Recovered found = log.newStorage().open(log.identity);
                claimCount += found.isDoubtful() ? 1 : 0;
                if (found.isDoubtful()) {
                    assertThat(found.lastKnown())
                            .isGreaterThanOrEqualTo(log.possible.get(0).log().lastId());
                } else {
                    assertThat(found.lastIndex())
                            .as("zeros from %d", position)
                            .isEqualTo(log.possible.get(0).log().lastIndex());
                }
            }
        }
        assertThat(claimCount).isPositive();
    }

    /** A power cut may have taken the record that follows the last sync. */
    @Test
    void damageInTheLastBatchIsNoTornWrite() throws IOException {
        loadAndKill(host);
        int end = endOfData(host.journals, host.journalName());
        for (int position = end - 1_500; position < end; position += 50) {
            JournalHost crashed = new JournalHost(1, RING_BYTES);
            loadAndKill(crashed);
            zero(crashed.journals, crashed.journalName(), (end - 1) / 64 * 64);
            crashed.journals.flip(crashed.journalName(), position, 1);

            for (JournalHost.Log log : crashed.logs) {
                Recovered found = log.newStorage().open(log.identity);
                assertThat(found.isDoubtful() ? found.lastKnown().index() : found.lastIndex())
                        .as("flipped at %d", position)
                        .isGreaterThanOrEqualTo(log.possible.get(0).log().lastIndex());
            }
        }
    }

    @Test
    void logThatHasLeftTheJournalKeepsItsOwnProof() throws IOException {
        host.busy().round(150);
        first.storage().releaseBuffers();
        host.journals = new CrashDisk();
        host.restart(CrashDisk::kill);
        List<String> segments = Segment.inOrder(first.disk.names(""));
        String last = segments.get(segments.size() - 1);

        zero(first.disk, last, endOfData(first.disk, last) - 100);

        assertThat(first.newStorage().open(first.identity).isDoubtful()).isTrue();
    }

    @Test
    void lastReplicaStartsOnlyWhenItsMarkIsDeleted() throws IOException {
        first.makeOnlyVoter();
        loadAndKill(host);
        zero(host.journals, host.journalName(), endOfData(host.journals, host.journalName()) - 2_000);

        assertThatThrownBy(() -> first.newStorage().open(first.identity))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("may lack acknowledged entries");

        first.disk.delete(JournalMark.NAME);
        assertThat(first.newStorage().open(first.identity).isDoubtful()).isFalse();
    }

    @Test
    void oneSyncServesAllLogsAndNoneIsMadeWhileTheyAreIdle() {
        host.busy().passSecond();
        host.round(150);
        host.round(150);
        long before = forceCount();

        host.passSecond();
        host.passSecond();

        assertThat(forceCount()).isEqualTo(before + 1);
    }

    @Test
    void recordIsDeletedWithItsJournal() {
        host.busy().passSecond();
        assertThat(host.journals.names("")).hasSize(2);

        host.stop();
        host.passSecond();

        assertThat(host.journals.names("")).isEmpty();
    }

    private long forceCount() {
        return host.disks().stream().mapToLong(CrashDisk::forceCount).sum();
    }

    private static void loadAndKill(JournalHost host) {
        host.busy();
        for (int round = 0; round < 4; round++) {
            host.round(150);
        }
        host.passSecond();
        host.restart(CrashDisk::kill);
    }

    private static int endOfData(CrashDisk disk, String name) throws IOException {
        byte[] bytes = AtomicFile.read(disk, name, RING_BYTES).array();
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static void zero(CrashDisk disk, String name, int from) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            AtomicFile.fillWithZeros(file, from, file.size());
        }
    }
}
