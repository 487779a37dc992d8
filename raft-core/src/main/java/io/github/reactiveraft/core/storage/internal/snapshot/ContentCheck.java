package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of the snapshots that a start finds: their lengths, or after a failure of the node all their bytes.
 */
public final class ContentCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ContentCheck.class);

    private final ContentFiles contents;
    private final boolean isThorough;

    /** By name, so that a file that two snapshots share is read once. */
    private final SortedMap<String, Optional<StorageException>> results = new TreeMap<>();

    /** @param isThorough whether to read the files */
    public ContentCheck(Disk disk, boolean isThorough) {
        this.contents = new ContentFiles(disk);
        this.isThorough = isThorough;
    }

    /** Checks all files of a snapshot, and throws the first damage. Changes nothing. */
    public void require(SnapshotFile snapshot) throws IOException {
        Optional<StorageException> first = Optional.empty();
        for (ManifestEntry file : snapshot.files()) {
            Optional<StorageException> known = results.get(ContentFiles.name(file));
            Optional<StorageException> damage = known == null ? damage(file) : known;
            results.put(ContentFiles.name(file), damage);
            first = first.or(() -> damage);
        }
        if (first.isPresent()) {
            throw first.get();
        }
    }

    /** The check of a start that finds these files. */
    static ContentCheck ofStart(Disk disk, List<String> names) {
        boolean isThorough = names.contains(ContentFiles.CHECK_MARKER);
        if (isThorough) {
            LOG.info("Reading all files of the snapshots in {}, because the node has had a failure", disk.locate(""));
        }
        return new ContentCheck(disk, isThorough);
    }

    /** Those of these files that are content, but not of this snapshot. */
    public static List<String> unlisted(SnapshotFile snapshot, List<String> names) {
        return ContentFiles.unused(
                snapshot.files().stream().map(ManifestEntry::hash).collect(Collectors.toCollection(TreeSet::new)),
                names);
    }

    private Optional<StorageException> damage(ManifestEntry file) throws IOException {
        try {
            contents.require(file);
            for (int block = 0; isThorough && block < file.blockCount(); block++) {
                contents.block(file, block);
            }
            return Optional.empty();
        } catch (StorageException damage) {
            return Optional.of(damage);
        }
    }

    /** Renames damaged files, so that no later snapshot takes them for its own. */
    void putAside() throws IOException {
        Disk disk = contents.disk();
        for (Map.Entry<String, Optional<StorageException>> result : results.entrySet()) {
            if (result.getValue().isPresent() && contents.size(result.getKey()) >= 0) {
                disk.rename(result.getKey(), result.getKey() + ".damaged");
            }
        }
        if (isThorough) {
            disk.forceDirectory("");
            disk.delete(ContentFiles.CHECK_MARKER);
        }
    }
}
