package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the journals that are no longer written, as far as {@link JournalEvidence} allows that. For any thread. */
final class OldJournals {

    private static final Logger LOG = LoggerFactory.getLogger(OldJournals.class);

    private final JournalDirectories storage;
    private final Disk disk;
    private final JournalReader reader;

    /** The logs of each journal, so that one which is kept for long is scanned only once. Guarded by this. */
    private final Map<String, JournalEvidence.Logs> logs = new TreeMap<>();

    private volatile KeptJournals kept = KeptJournals.NONE;
    private volatile boolean mayExist = true;
    private boolean isClosed;

    OldJournals(JournalDirectories storage, Disk disk, JournalReader reader) {
        this.storage = storage;
        this.disk = disk;
        this.reader = reader;
    }

    /** Takes over a journal of this process, which only these logs still need. */
    synchronized void add(String name, Set<Long> abandoned, long host) {
        logs.put(name, new JournalEvidence.Logs(abandoned, true, host));
    }

    boolean mayExist() {
        return mayExist;
    }

    KeptJournals kept() {
        return kept;
    }

    /**
     * Deletes the journals that no log needs. Blocks.
     *
     * @param isInUse whether an open log may still use the journal of this name
     */
    synchronized void deleteUnneeded(Predicate<String> isInUse, long host, boolean doAllServe) {
        if (isClosed) {
            return;
        }
        try {
            List<String> names = new ArrayList<>(reader.closedFiles());
            names.removeIf(isInUse);
            logs.keySet().retainAll(names);
            mayExist = !names.isEmpty();
            JournalEvidence evidence =
                    new JournalEvidence(names.isEmpty() ? List.of() : storage.replicaDirectories(), host, doAllServe);
            List<String> unknown = new ArrayList<>();
            for (String name : names) {
                JournalEvidence.Verdict verdict = judge(name, evidence);
                if (verdict == JournalEvidence.Verdict.UNNEEDED) {
                    disk.delete(name);
                } else if (verdict == JournalEvidence.Verdict.UNKNOWN) {
                    unknown.add(disk.locate(name));
                }
            }
            JournalSyncRecorder.deleteOrphans(disk);
            kept = new KeptJournals(List.copyOf(unknown), doAllServe);
        } catch (IOException | DirectoryIteratorException failure) {
            mayExist = true;
            LOG.info("Old journals stay in {} for now: {}", disk.locate(""), failure.toString());
        }
        reader.forgetScans();
    }

    private JournalEvidence.Verdict judge(String name, JournalEvidence evidence) {
        if (name.endsWith(AtomicFile.TEMPORARY)) {
            return JournalEvidence.Verdict.UNNEEDED;
        }
        try {
            return awaitsOriginal(name, evidence)
                    ? JournalEvidence.Verdict.UNKNOWN
                    : evidence.judge(name, logsOf(name));
        } catch (IOException failure) {
            LOG.info("{} stays for now: {}", disk.locate(name), failure.toString());
            return JournalEvidence.Verdict.UNKNOWN;
        }
    }

    /**
     * Whether a journal must stay for a directory that an old copy has replaced. Such a copy can be recognised only
     * during its first starts, so an empty file remembers each log that the copy lacks.
     */
    private boolean awaitsOriginal(String name, JournalEvidence evidence) throws IOException {
        List<String> files = disk.list("");
        boolean awaits = false;
        for (long log : logsOf(name).numbers()) {
            String note = "awaited-" + HexFormat.of().toHexDigits(log);
            if (files.contains(note) && evidence.isReplayed(log)) {
                disk.delete(note);
            } else if (files.contains(note)) {
                awaits = true;
            } else if (evidence.isReplacedByOldCopy(log)) {
                disk.open(note, true).close();
                disk.forceDirectory("");
                awaits = true;
            }
        }
        return awaits;
    }

    private JournalEvidence.Logs logsOf(String name) throws IOException {
        JournalEvidence.Logs known = logs.get(name);
        if (known != null) {
            return known;
        }
        JournalScan scan = reader.scan(name);

        known = new JournalEvidence.Logs(scan.logs(), scan.namesAllLogs(storage.journalBytes()), scan.host());
        logs.put(name, known);
        return known;
    }

    /** Deletes nothing from now on, because another process may use the directory. */
    synchronized void close() {
        isClosed = true;
    }
}
