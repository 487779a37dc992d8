package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Quiet.class)
@Tag("slow")
class HostLastSyncTest {

    @Test
    void endOfTheJournalIsRecordedASecondAfterTheWritesHaveStopped() throws IOException {
        BusyHosts busy = new BusyHosts(1, true, "h1", "h2", "h3");
        busy.load(0, 30);

        busy.hosts.advance(Duration.ofMillis(1_100));

        CrashDisk disk = busy.directory("h1").journal().disk();
        String journal = disk.names("").get(0);
        long id = HexFormat.fromHexDigitsToLong(journal.substring("journal-".length()));
        long recorded = LastSync.read(disk, "last-sync-of-" + journal, id).position();
        ByteBuffer ring = AtomicFile.read(disk, journal, Integer.MAX_VALUE).order(ByteOrder.LITTLE_ENDIAN);
        long newest = 0;
        for (int at = 0; at < ring.limit(); at += 64) {
            newest = Math.max(newest, ring.getLong(at) == id ? ring.getLong(at + Long.BYTES) : 0);
        }
        assertThat(recorded).isPositive().isEqualTo(newest);
    }
}
