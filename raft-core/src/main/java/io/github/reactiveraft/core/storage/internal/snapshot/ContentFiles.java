package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.ManifestEntry;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.SystemDisk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that snapshots list. Each is named after its content, so snapshots share it, and it gets that name only
 * when it is complete and synced. No file stays open between two calls.
 */
final class ContentFiles {

    /** While this file is there, a start reads all content. */
    static final String CHECK_MARKER = "check-content";

    /** Begins the name of content that waits for its deletion. */
    static final String DELETED = "deleted-";

    private static final Logger LOG = LoggerFactory.getLogger(ContentFiles.class);
    private static final Pattern NAME = Pattern.compile("content-([0-9a-f]{64})\\.(data|part)");

    private final Disk disk;
    private long deletedCount;

    ContentFiles(Disk disk) {
        this.disk = disk;
    }

    static String name(ManifestEntry file) {
        return "content-" + file.hash() + ".data";
    }

    /** The name while it is received, which survives a restart. */
    static String partialName(ManifestEntry file) {
        return "content-" + file.hash() + ".part";
    }

    /** The name while it is taken from this node's own store. */
    static String ownName(ManifestEntry file) {
        return "content-" + file.hash() + AtomicFile.TEMPORARY;
    }

    Disk disk() {
        return disk;
    }

    /** Empty unless the disk is a real directory. A wrapper around one may change the bytes, so it gets no links. */
    Optional<Path> path(String name) {
        return disk instanceof SystemDisk ? Optional.of(Path.of(disk.locate(name))) : Optional.empty();
    }

    boolean has(ManifestEntry file) throws IOException {
        return size(name(file)) == file.byteCount();
    }

    /** Filling the disk again and again would also stop the store, and whatever else uses that disk. */
    void requireSpace(long byteCount) {
        File directory = path("").map(Path::toFile).orElse(null);
        // Some file systems tell no sizes.
        if (directory != null && directory.getTotalSpace() > 0 && directory.getUsableSpace() < byteCount) {
            throw new StorageException(
                    StorageException.Reason.FULL,
                    "A snapshot needs another " + (byteCount >> 20) + " MiB in " + directory + ", where "
                            + (directory.getUsableSpace() >> 20)
                            + " MiB are free. Free some space or enlarge the disk; nothing is lost",
                    null);
        }
    }

    /** The length of a file, or -1 if it is missing. */
    long size(String name) throws IOException {
        try (DiskFile open = disk.open(name, false)) {
            return open.size();
        } catch (NoSuchFileException missing) {
            return -1;
        }
    }

    /** Fails with the reason {@code CORRUPT} unless the file is there and has its length. */
    void require(ManifestEntry file) throws IOException {
        long size = size(name(file));
        if (size != file.byteCount()) {
            throw damaged(file, size < 0 ? "is missing" : "has " + size + " bytes instead of " + file.byteCount());
        }
    }

    /** Reads and checks a block. */
    byte[] block(ManifestEntry file, int block) throws IOException {
        long position = (long) block * ManifestEntry.BLOCK_BYTES;
        ByteBuffer bytes = ByteBuffer.allocate(ManifestEntry.blockBytes(file.byteCount(), block));
        read(file, position, bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes.array());
        if (!file.matches(block, crc)) {
            throw damaged(file, "is damaged in the block at byte " + position);
        }
        return bytes.array();
    }

    /** Fills the target, unchecked. */
    void read(ManifestEntry file, long position, ByteBuffer target) throws IOException {
        try (DiskFile open = disk.open(name(file), false)) {
            open.read(position, target);
        } catch (NoSuchFileException missing) {
            throw damaged(file, "is missing");
        }
        if (target.hasRemaining()) {
            throw damaged(file, "is cut off");
        }
    }

    private StorageException damaged(ManifestEntry file, String what) {
        return StorageErrors.content(disk.locate(name(file)), file.name(), what);
    }

    void checkAtNextStart() {
        try {
            disk.open(CHECK_MARKER, true).close();
            disk.forceDirectory("");
        } catch (IOException e) {
            LOG.warn(
                    "{} could not be created, so the next start does not look for damage",
                    disk.locate(CHECK_MARKER),
                    e);
        }
    }

    static List<String> unused(Set<String> hashes, List<String> names) {
        return names.stream()
                .filter(name -> {
                    Matcher content = NAME.matcher(name);
                    return content.matches() && !hashes.contains(content.group(1));
                })
                .toList();
    }

    /**
     * Deletes all content but that with these hashes. Deleting takes long, so it is done in the background, under
     * another name: a snapshot may bring the same content again meanwhile.
     */
    void retain(Set<String> hashes, Consumer<String> deleteLater) throws IOException {
        List<String> unused = unused(hashes, disk.list(""));
        if (!unused.isEmpty()) {
            // Otherwise a power cut could bring a deleted snapshot back without its files, which looks like damage.
            disk.forceDirectory("");
        }
        for (String name : unused) {
            String deleted = DELETED + ++deletedCount + AtomicFile.TEMPORARY;
            disk.rename(name, deleted);
            deleteLater.accept(deleted);
        }
    }
}
