package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.host.internal.HostDirectory;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostDirectoryTest {

    @TempDir
    Path directory;

    /** On a host, the records of hundreds of groups may be due at once. */
    @Test
    void writesGoOnInNewSegmentsWhileTheRecordOfTheLastSyncWaitsForAThread() {
        List<Runnable> waitingRecords = new ArrayList<>();
        LogStorage log = new HostDirectory(directory, false, Runnable::run, waitingRecords::add).catalogLog();
        log.open(GoldenFiles.IDENTITY);
        append(log, 1);
        log.recordLastSync();

        Assertions.assertTimeoutPreemptively(Duration.ofMinutes(1), () -> {
            for (long index = 501; index < 5_000; index += 500) {
                append(log, index);
                log.prepareAhead();
            }
        });

        assertThat(directory.toFile().list((parent, name) -> name.endsWith(".log")))
                .hasSizeGreaterThan(1);
        assertThat(directory.resolve(LastSync.NAME)).doesNotExist();
        assertThat(waitingRecords).hasSize(1);
        waitingRecords.get(0).run();
        assertThat(directory.resolve(LastSync.NAME)).exists();
        log.close();
    }

    private static void append(LogStorage log, long firstIndex) {
        HardState state = new HardState(1, null, HardState.INITIAL.incarnations());
        EntryBatch entries = EntryBatch.encode(firstIndex, 1, 0, Collections.nCopies(500, Proposal.noop()));
        log.write(List.of(new LogWrite(state, 0, entries)));
    }
}
