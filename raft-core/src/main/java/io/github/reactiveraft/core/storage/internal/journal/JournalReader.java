package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.SystemDisk;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds what the journals in one directory have for a log. It scans each file once, however many logs ask. Blocks. */
public final class JournalReader {

    private final Disk journals;
    private final Map<Long, JournalScan> scans = new TreeMap<>();

    public JournalReader(Disk journals) {
        this.journals = journals;
    }

    /** For a replica that is opened without its host, in that host's {@code groups} or {@code import}. */
    public static JournalReader beside(Disk replica) {
        return new JournalReader(
                replica instanceof SystemDisk ? Disk.in(Path.of(replica.locate("../../groups"))) : replica);
    }

    /** @param names the files of the log's directory */
    public JournalReplay replayFor(Disk log, List<String> names) throws IOException {
        if (!names.contains(JournalMark.NAME)) {
            return JournalReplay.NONE;
        }
        JournalMark mark;
        try {
            mark = JournalMark.read(log);
        } catch (StorageException refusal) {
            if (refusal.reason() != StorageException.Reason.CORRUPT) {
                throw refusal;
            }
            return JournalReplay.lost("it is unreadable, so the last entries cannot be found in the host's journal");
        }
        String path = journals.locate(mark.journalName());
        try (DiskFile file = journals.open(mark.journalName(), false)) {
            return read(
                    file,
                    mark,
                    Segment.inOrder(names),
                    "the last entries cannot be read from the host's journal " + path);
        } catch (NoSuchFileException missing) {
            return JournalReplay.lost("the last entries are in the host's journal " + path
                    + ", which is missing: put it there if you still have it");
        }
    }

    private JournalReplay read(DiskFile file, JournalMark mark, List<String> segments, String problem)
            throws IOException {
        JournalScan scan = scan(file, mark);
        // A segment is synced before the next one begins, so only the last one can lack anything.
        String segment = segments.isEmpty() ? "" : segments.get(segments.size() - 1);
        long number = Segment.number(segment);
        List<EncodedFrames> frames = new ArrayList<>();
        long end = 0;
        long lastOffset = 0;
        for (JournalRecord each : scan.byLog().getOrDefault(mark.log(), List.of())) {
            ByteBuffer payload = payload(file, mark, each);
            boolean isValid = JournalRecord.checksumOf(payload.duplicate()) == each.checksum();
            if (isValid && each.segment() == number) {
                frames.add(new EncodedFrames(number, each.position(), payload));
            }
            if (isValid || each.offset() < scan.syncedUpTo()) {
                lastOffset = each.offset();
                if (each.segment() >= number) {
                    end = each.segment() == number ? each.position() + each.length() : Long.MAX_VALUE;
                }
            }
        }
        // Unreadable headers may have been of any log, but a later record still says where this one ends.
        return new JournalReplay(segment, frames, lastOffset < scan.damagedUpTo() ? Long.MAX_VALUE : end, problem);
    }

    private static ByteBuffer payload(DiskFile file, JournalMark mark, JournalRecord header) throws IOException {
        ByteBuffer payload = ByteBuffer.allocate(header.length());
        file.read(header.offset() % mark.journalBytes() + JournalRecord.HEADER_BYTES, payload);
        if (payload.hasRemaining()) {
            file.read(0, payload);
        }
        return payload.flip();
    }

    private synchronized JournalScan scan(DiskFile file, JournalMark mark) throws IOException {
        JournalScan scan = scans.get(mark.journalId());
        if (scan == null) {
            scan = JournalScan.of(file, mark);
            if (scan.damagedUpTo() == 0) {
                scans.put(mark.journalId(), scan);
            }
        }
        return scan;
    }

    synchronized void forgetScans() {
        scans.clear();
    }
}
