package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.DiskFullException;
import io.github.reactiveraft.core.storage.SystemDisk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds what the journals in one directory have for a log. It scans each file once, however many logs ask. Blocks. */
public final class JournalReader {

    private static final Logger LOG = LoggerFactory.getLogger(JournalReader.class);

    private final Disk journals;
    private final Predicate<String> isWritten;
    private final Map<ScanKey, JournalScan> scans = new LinkedHashMap<>();

    /** The key of a cached scan. A scan that has assumed other lengths cannot tell whether the file was cut off. */
    private record ScanKey(long journalId, int expectedBytes, long fileBytes) {}

    /** @param isWritten whether the file of this name may still change */
    JournalReader(Disk journals, Predicate<String> isWritten) {
        this.journals = journals;
        this.isWritten = isWritten;
    }

    /** For a replica that is opened without its host: in {@code groups}, in a copy of that, or in {@code import}. */
    public static JournalReader beside(Disk replica) {
        if (!(replica instanceof SystemDisk)) {
            return new JournalReader(replica, name -> false);
        }
        Path parent = parentOf(replica);
        return new JournalReader(
                Disk.in(parent.endsWith("import") ? parent.resolveSibling("groups") : parent), name -> false);
    }

    /** Whether this directory is in the {@code import} of a host, and so has been taken out of its group. */
    public static boolean isInImport(Disk replica) {
        return replica instanceof SystemDisk
                && parentOf(replica).endsWith("import")
                && Files.isDirectory(parentOf(replica).resolveSibling("groups"));
    }

    private static Path parentOf(Disk replica) {
        return Path.of(replica.locate("..")).normalize();
    }

    /**
     * Finds what the log of this directory has written since this start.
     *
     * @throws StorageException if its journal is missing. Nothing is changed then, so that it can be put back
     */
    public JournalReplay replayFor(Disk log, List<String> names, IdentityFile identity, Incarnation start)
            throws IOException {
        boolean isMarked = names.contains(JournalMark.NAME);
        if (!isMarked && identity.version() < IdentityFile.JOURNAL) {
            return JournalReplay.NONE;
        }
        // A segment is synced before the next one begins, so only the last one can lack anything.
        String segment = Segment.inOrder(names).stream().reduce("", (earlier, later) -> later);
        Optional<JournalMark> mark = isMarked ? JournalMark.read(log) : Optional.empty();
        JournalReplay replay = mark.isPresent()
                ? fromNamedFile(log, segment, mark.get())
                : fromAnyFile(log, segment, JournalMark.logOf(start));
        if (isMarked && mark.isEmpty()) {
            replay = replay.withBeyond(loss(log, "its file " + JournalMark.NAME + " is damaged"));
        }
        return replay.fittedTo(log, identity.owner(), isMarked);
    }

    private JournalReplay fromNamedFile(Disk log, String segment, JournalMark mark) throws IOException {
        try (TolerantFile file = TolerantFile.open(journals, mark.journalName())) {
            return read(log, segment, file, mark);
        } catch (NoSuchFileException missing) {
            throw loss(
                    log,
                    "they are in the journal " + journals.locate(mark.journalName())
                            + ", which is missing: put it there if you still have it");
        }
    }

    /**
     * Searches all journals for a log without a mark. Usually its segments have everything, but somebody may have
     * deleted the mark. A log has a checkpoint between two journals, so only the journal that reaches farthest matters.
     */
    private JournalReplay fromAnyFile(Disk log, String segment, long number) throws IOException {
        JournalReplay farthest = JournalReplay.NONE;
        for (String name : closedFiles()) {
            try (TolerantFile file = TolerantFile.open(journals, name)) {
                JournalReplay found = read(log, segment, file, assumedMark(name, file, number));
                farthest = found.synced().position() > farthest.synced().position() ? found : farthest;
            } catch (NoSuchFileException deleted) {
                // No directory needed it.
            } catch (DiskFullException noDescriptor) {
                throw noDescriptor;
            } catch (IOException unreadable) {
                LOG.warn(
                        "Cannot read {}. {} does not name it, and so goes on without it",
                        journals.locate(name),
                        log.locate(""),
                        unreadable);
            }
        }
        return new JournalReplay(segment, farthest.frames(), farthest.synced(), false);
    }

    /** The journals that no longer change, including those whose creation was interrupted. */
    List<String> closedFiles() throws IOException {
        return journals.list("").stream()
                .filter(JournalFile.NAME.asMatchPredicate())
                .filter(name -> !isWritten.test(name.replace(AtomicFile.TEMPORARY, "")))
                .toList();
    }

    JournalScan scan(String name) throws IOException {
        try (TolerantFile file = TolerantFile.open(journals, name)) {
            return scan(file, assumedMark(name, file, 0));
        }
    }

    private static JournalMark assumedMark(String name, DiskFile file, long log) throws IOException {
        long id = Long.parseUnsignedLong(JournalFile.NAME.matcher(name).replaceFirst("$1"), 16);
        return new JournalMark(id, (int) Math.max(1, Math.min(Integer.MAX_VALUE, file.size())), log);
    }

    private JournalReplay read(Disk log, String segment, TolerantFile file, JournalMark mark) throws IOException {
        JournalScan scan = scan(file, mark);
        long number = Segment.number(segment);
        List<EncodedFrames> frames = new ArrayList<>();
        OptionalLong damagedAt = scan.firstLostHeader();
        JournalRecord last = JournalRecord.synced(0, 0);
        for (JournalRecord each : scan.recordsOf(mark.log())) {
            ByteBuffer payload = each.payload(file, mark.journalBytes());
            if (payload != null && each.segment() == number) {
                frames.add(new EncodedFrames(number, each.position(), payload, each.last()));
            } else if (payload == null && scan.wasSynced(each) && scan.isNeeded(each)) {
                damagedAt = OptionalLong.of(Math.min(each.offset(), damagedAt.orElse(Long.MAX_VALUE)));
            }
            last = payload != null || scan.wasSynced(each) ? each : last;
        }
        StorageException hole = damagedAt.isPresent() ? damage(log, mark, damagedAt.getAsLong()) : null;
        // A gap may have had records of any log, but a later record still says where this one ends.
        StorageException beyond = last.segment() > number
                ? loss(log, "its log file number " + last.segment() + " is missing")
                : scan.gapAfter(last.offset())
                        .map(gap -> damage(log, mark, gap.from()))
                        .orElse(null);
        SyncedEnd synced = last.segment() == number
                ? new SyncedEnd((long) last.position() + last.length(), last.last(), hole, beyond)
                : SyncedEnd.NONE.withBeyond(beyond);
        return new JournalReplay(segment, frames, synced, scan.isTorn());
    }

    private StorageException damage(Disk log, JournalMark mark, long offset) {
        return loss(
                log,
                "the journal " + journals.locate(mark.journalName()) + " is damaged at byte "
                        + offset % mark.journalBytes());
    }

    private static StorageException loss(Disk log, String cause) {
        return new StorageException(
                StorageException.Reason.CORRUPT,
                log.locate("") + " may lack acknowledged entries, because " + cause
                        + ". See 'Repair a failed or damaged replica' in docs/operate/hosts.md",
                null);
    }

    private synchronized JournalScan scan(TolerantFile file, JournalMark mark) throws IOException {
        if (isWritten.test(mark.journalName())) {
            // The file may still change, so its scan is not cached. Only an old copy of a directory asks for it.
            return newScan(file, mark);
        }
        ScanKey key = new ScanKey(mark.journalId(), mark.journalBytes(), file.size());
        JournalScan scan = scans.get(key);
        if (scan == null) {
            scan = newScan(file, mark);
            scans.put(key, scan);
            file.firstUnreadable(0, key.fileBytes())
                    .ifPresent(position -> LOG.warn(
                            "The disk cannot read byte {} of {}: check the device",
                            position,
                            journals.locate(mark.journalName())));
        }
        return scan;
    }

    /** Reads the record of the last sync first, because the journal may grow meanwhile. */
    private JournalScan newScan(TolerantFile file, JournalMark mark) throws IOException {
        LastSync recorded = LastSync.read(journals, JournalSyncRecorder.nameFor(mark.journalName()), mark.journalId());
        return new JournalScan(file, mark, recorded.position());
    }

    /** Frees the memory, and lets later starts see a file that an operator has replaced. */
    synchronized void forgetScans() {
        scans.clear();
    }
}
