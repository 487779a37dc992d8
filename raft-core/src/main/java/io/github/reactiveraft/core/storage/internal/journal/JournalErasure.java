package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of an erasure that lies outside the replicas' directories. The host deletes the journals. All calls block.
 */
public final class JournalErasure {

    private final HostJournal journal;
    private final JournalDirectories storage;
    private List<String> earlier = List.of();

    JournalErasure(HostJournal journal, JournalDirectories storage) {
        this.journal = journal;
        this.storage = storage;
    }

    /** Has all logs leave the present journal. Those that stay busy get a new one. */
    public void retire() throws IOException {
        journal.retire();
        earlier = journal.reader().closedFiles();
    }

    /** Describes the journals from before {@link #retire} that are still there. The others are durably gone. */
    public List<String> remaining() throws IOException {
        Disk disk = storage.journalDirectory();
        List<String> names = disk.list("");
        // The sync is needed even if the journal was deleted before the erasure: a power cut could bring it back.
        disk.forceDirectory("");
        List<String> kept = earlier.stream().filter(names::contains).toList();
        if (!kept.isEmpty()) {
            journal.awaitCleanup();
        }
        return kept.stream()
                .map(name -> disk.locate(name)
                        + " is kept for a replica that may need it: see 'raft diagnose', and erase again later")
                .toList();
    }

    /** Describes the other directories of a group on this host: imported, set aside, or not yet deleted. */
    public List<String> otherDirectories(Disk own, String group) {
        List<String> found = new ArrayList<>();
        try {
            for (Disk other : storage.replicaDirectories()) {
                if (!other.locate("").equals(own.locate("")) && mayBelongTo(other, group)) {
                    found.add(other.locate("") + " is another directory of this group: delete it if nothing needs it");
                }
            }
        } catch (IOException | DirectoryIteratorException failure) {
            found.add("The other directories of the host cannot be listed (" + failure + "): fix that");
        }
        return found;
    }

    private static boolean mayBelongTo(Disk directory, String group) {
        try {
            return IdentityFile.read(directory).owner().group().equals(group);
        } catch (IOException | StorageException unreadable) {
            // An interrupted deletion or restore may leave no identity file. Then the directory's name decides.
            String path = directory.locate("");
            String name = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
            return name.startsWith(group);
        }
    }
}
