package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.SystemDisk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.log.SegmentReadBuffer;
import io.github.reactiveraft.core.storage.internal.log.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what the journals in one directory have for a log. It scans each file once, however many logs ask. Blocks. */
public final class JournalReader {

    private static final Logger LOG = LoggerFactory.getLogger(JournalReader.class);

    private static final int SCAN_BYTES = 256 * 1024;

    private final Disk journals;
    private final Map<JournalMark, JournalScan> scans = new LinkedHashMap<>();

    /** The journals that were there before this process could create one. */
    private @Nullable List<String> formerFiles;

    public JournalReader(Disk journals) {
        this.journals = journals;
    }

    /** For a replica that is opened without its host: in {@code groups}, in a copy of that, or in {@code import}. */
    public static JournalReader beside(Disk replica) {
        if (!(replica instanceof SystemDisk)) {
            return new JournalReader(replica);
        }
        Path parent = Path.of(replica.locate("..")).normalize();
        return new JournalReader(Disk.in(parent.endsWith("import") ? parent.resolveSibling("groups") : parent));
    }

    /**
     * Finds what the log of this directory has written since this start.
     *
     * @throws StorageException if its journal is missing. Nothing is changed then, so that it can be put back
     */
    public JournalReplay replayFor(Disk log, List<String> names, IdentityFile identity, Incarnation start)
            throws IOException {
        if (!names.contains(JournalMark.NAME)) {
            return identity.version() < IdentityFile.JOURNAL
                    ? JournalReplay.NONE
                    : withoutMark(log, names, identity.owner(), JournalMark.logOf(start));
        }
        JournalMark mark;
        try {
            mark = JournalMark.read(log);
        } catch (StorageException refusal) {
            if (refusal.reason() != StorageException.Reason.CORRUPT) {
                throw refusal;
            }
            return JournalReplay.lost("its file " + JournalMark.NAME + " is damaged");
        }
        try (DiskFile file = journals.open(mark.journalName(), false)) {
            return withZeros(log, identity.owner(), read(file, mark, Segment.inOrder(names)));
        } catch (NoSuchFileException missing) {
            throw JournalReplay.damage(
                    log,
                    "they are in the journal " + journals.locate(mark.journalName())
                            + ", which is missing: put it there if you still have it");
        }
    }

    /** Usually the segments have everything. But if somebody has deleted the mark, this saves what can be read. */
    private JournalReplay withoutMark(Disk log, List<String> names, FileOwner owner, long number) throws IOException {
        List<EncodedFrames> frames = new ArrayList<>();
        String segment = "";
        for (String name : formerFiles()) {
            try (DiskFile file = journals.open(name, false)) {
                JournalReplay found = read(file, assumedMark(name, file, number), Segment.inOrder(names));
                frames.addAll(found.frames());
                segment = found.segment();
            } catch (NoSuchFileException deleted) {
                // No directory needed it.
            } catch (IOException unreadable) {
                LOG.warn(
                        "Cannot read {}. {} has no {}, and so goes on without it",
                        journals.locate(name),
                        log.locate(""),
                        JournalMark.NAME,
                        unreadable);
            }
        }
        return withZeros(log, owner, new JournalReplay(segment, frames, 0, "", false));
    }

    /** Whether this journal is from an earlier process, and has records of any of these logs. */
    boolean hasRecords(String name, Set<Long> logs) throws IOException {
        if (!formerFiles().contains(name)) {
            return false;
        }
        try (DiskFile file = journals.open(name, false)) {
            return !Collections.disjoint(
                    scan(file, assumedMark(name, file, 0)).byLog().keySet(), logs);
        }
    }

    private static JournalMark assumedMark(String name, DiskFile file, long log) throws IOException {
        long id = Long.parseUnsignedLong(JournalFile.NAME.matcher(name).replaceFirst("$1"), 16);
        return new JournalMark(id, Math.toIntExact(file.size()), log);
    }

    /** A host calls this before it creates a journal, because one that is being written cannot be scanned. */
    synchronized List<String> formerFiles() throws IOException {
        if (formerFiles == null) {
            formerFiles = journals.list("").stream()
                    .filter(JournalFile.NAME.asMatchPredicate())
                    .filter(name -> !name.endsWith(AtomicFile.TEMPORARY))
                    .toList();
        }
        return formerFiles;
    }

    /** In a reused segment, zeros must follow the last frame, or the old bytes there look like a torn write. */
    private static JournalReplay withZeros(Disk log, FileOwner owner, JournalReplay replay) throws IOException {
        long end = replay.frames().stream()
                .mapToLong(each -> each.position() + each.length())
                .max()
                .orElse(0);
        if (end == 0) {
            return replay;
        }
        try (Segment last = Segment.open(log, replay.segment(), owner)) {
            int count = (int) (last.header().blankEnd(end) - end);
            if (count <= 0
                    || new SegmentScan(new SegmentReadBuffer(last, SCAN_BYTES), 0).nextHeader(end, last.size())
                            != null) {
                return replay;
            }
            List<EncodedFrames> all = new ArrayList<>(replay.frames());
            all.add(new EncodedFrames(last.header().number(), end, ByteBuffer.allocate(count)));
            return new JournalReplay(replay.segment(), all, replay.end(), replay.problem(), replay.isTorn());
        }
    }

    private JournalReplay read(DiskFile file, JournalMark mark, List<String> segments) throws IOException {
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
        return new JournalReplay(
                segment,
                frames,
                lastOffset < scan.damagedUpTo() ? Long.MAX_VALUE : end,
                "its last log file or the journal " + journals.locate(mark.journalName()) + " is damaged or incomplete",
                scan.isTorn());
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
        // A scan that has assumed another length cannot tell whether the file was cut off.
        JournalMark key = new JournalMark(mark.journalId(), mark.journalBytes(), 0);
        JournalScan scan = scans.get(key);
        if (scan == null) {
            scan = JournalScan.of(file, mark);
            if (scan.damagedUpTo() == 0) {
                scans.put(key, scan);
            }
        }
        return scan;
    }

    synchronized void forgetScans() {
        scans.clear();
    }
}
