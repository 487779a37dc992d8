package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalReplay;
import io.github.reactiveraft.core.storage.internal.journal.ReplayedFile;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.snapshot.FoundSnapshots;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The open files of a directory, whose owner was checked, but not their content.
 *
 * @param names all files, as they were before the recovery
 * @param segments in order, at least one; new ones are added at the end, and obsolete ones removed at the start
 */
record OpenDirectoryFiles(
        IdentityFile identity,
        HardStateFile state,
        FoundSnapshots snapshots,
        List<String> names,
        List<Segment> segments)
        implements Closeable {

    /** Opens the files without changing them. */
    static OpenDirectoryFiles open(Disk disk, List<String> names, StorageIdentity asked) throws IOException {
        IdentityFile identity = IdentityFile.read(disk);
        identity.requireSame(asked, disk.locate(""));
        if (!names.contains(HardStateFile.NAME)) {
            throw StorageErrors.corrupt(disk.locate(HardStateFile.NAME), 0, "it is missing");
        }
        HardStateFile state = HardStateFile.open(disk, identity.owner());
        List<Segment> segments = new ArrayList<>();
        boolean opened = false;
        try {
            FoundSnapshots snapshots = FoundSnapshots.in(disk, names, identity.owner());
            OpenDirectoryFiles files = new OpenDirectoryFiles(identity, state, snapshots, names, segments);
            files.openSegments(disk);
            opened = true;
            return files;
        } finally {
            if (!opened) {
                close(state, segments);
            }
        }
    }

    private void openSegments(Disk disk) throws IOException {
        List<String> found = Segment.inOrder(names);
        for (String name : found) {
            Segment segment = Segment.open(disk, name, identity.owner());
            segments.add(segment);
            if (segments.size() > 1 && segment.header().number() == Segment.number(found.get(segments.size() - 2))) {
                throw StorageErrors.duplicateSegment(segment.path());
            }
        }
        if (segments.isEmpty()) {
            throw StorageErrors.corrupt(disk.locate(""), 0, "the log is missing");
        }
    }

    /** The number of segments at the start that have only entries up to this index. */
    int unneededCount(long index) {
        int count = segments.size() - 1;
        while (count > 0 && segments.get(count).header().firstIndex() - 1 > index) {
            count--;
        }
        return count;
    }

    /** Removes and closes segments at the start. Their files, once deleted, may reappear after a power cut. */
    List<Segment> release(int count) throws IOException {
        List<Segment> gone = List.copyOf(segments.subList(0, count));
        segments.subList(0, count).clear();
        for (Segment segment : gone) {
            segment.close();
        }
        return gone;
    }

    /** From now on, the last segment reads as it is with the frames from its journal. */
    ReplayedFile reopenLast(Disk disk, JournalReplay replay) throws IOException {
        Segment last = segments.remove(segments.size() - 1);
        last.close();
        ReplayedFile file = replay.open(disk, last.name());
        segments.add(Segment.open(disk, last.name(), identity.owner(), file));
        return file;
    }

    Segment lastSegment() {
        return segments.get(segments.size() - 1);
    }

    @Override
    public void close() throws IOException {
        close(state, segments);
    }

    private static void close(HardStateFile state, List<Segment> segments) throws IOException {
        try (state) {
            for (Segment segment : segments) {
                segment.close();
            }
        }
    }
}
