package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.core.storage.SystemDisk;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalStorage;
import io.github.reactiveraft.core.storage.internal.log.SegmentSizes;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a host in a directory. The catalog's files are at its top, unless that was a single node's; see
 * {@link AdoptedFiles}. Each replica has an ordinary directory in {@code groups}.
 */
public final class HostDirectory implements JournalStorage {
    private static final String DELETED = ".deleted";
    private static final String OF_FILE_SYSTEM = "lost+found";
    private static final StorageSettings SEGMENTS = new StorageSettings(8 << 20);
    private static final int JOURNAL_BYTES = 8 << 20;

    private final Path root;
    private final Path catalog;
    private final Path groups;
    private final Executor background;
    private final Executor records;

    /** @param isOfNode whether the files of a single node are still at the top */
    public HostDirectory(Path root, boolean isOfNode, Executor background, Executor records) {
        this.records = records;
        this.root = root.toAbsolutePath();
        this.catalog = isOfNode ? this.root.resolve(HostAdmin.CATALOG_GROUP) : AdoptedFiles.catalogIn(this.root);
        this.groups = this.root.resolve("groups");
        this.background = background;
    }

    @Override
    public LogStorage catalogLog() {
        return logIn(catalog, null);
    }

    @Override
    public Disk catalogCopy() {
        return new SystemDisk(groups, background);
    }

    @Override
    public LogStorage log(GroupId group) {
        return logIn(groups.resolve(group.toString()), null);
    }

    @Override
    public LogStorage log(GroupId group, JournalAccess access) {
        return logIn(groups.resolve(group.toString()), access);
    }

    @Override
    public Disk journalDirectory() {
        return catalogCopy();
    }

    @Override
    public int journalBytes() {
        return JOURNAL_BYTES;
    }

    @Override
    public List<Disk> replicaDirectories() throws IOException {
        List<Disk> found = new ArrayList<>();
        // Directories move in this direction.
        for (Path parent : List.of(root.resolve("import"), groups)) {
            if (Files.isDirectory(parent)) {
                try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, Files::isDirectory)) {
                    all.forEach(directory -> found.add(new SystemDisk(directory, background)));
                }
            }
        }
        return found;
    }

    @Override
    public List<GroupDirectory> groupDirectories(Set<GroupId> known) throws IOException {
        List<GroupDirectory> found = new ArrayList<>();
        for (Disk directory : replicaDirectories()) {
            Path path = Path.of(directory.locate(""));
            String name = String.valueOf(path.getFileName());
            Optional<GroupId> id = GroupId.tryParse(name.replaceFirst(Pattern.quote(DELETED) + "$", ""))
                    .filter(any -> groups.equals(path.getParent()));
            if (id.filter(known::contains).isEmpty() && !name.equals(OF_FILE_SYSTEM) && !isEmpty(path)) {
                String group =
                        ownerOf(directory).or(() -> id.map(GroupId::name)).orElse("");
                found.add(new GroupDirectory(path.toString(), id, group));
            }
        }
        catalogCopy().forceDirectory("");
        return found;
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.findAny().isEmpty();
        } catch (NoSuchFileException deleted) {
            return true;
        }
    }

    private static Optional<String> ownerOf(Disk directory) {
        try {
            return Optional.of(IdentityFile.read(directory).owner().group());
        } catch (IOException | StorageException unreadable) {
            return Optional.empty();
        }
    }

    private LogStorage logIn(Path directory, @Nullable JournalAccess access) {
        return new FileLogStorage(
                new SystemDisk(directory, background), SegmentSizes.of(SEGMENTS.segmentBytes(), true), access, records);
    }

    /** Also completes the deletions that a crash has interrupted. */
    @Override
    public List<GroupId> groups() throws IOException {
        catalogCopy().createDirectories("");
        List<GroupId> found = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(groups)) {
            for (Path path : all) {
                String name = String.valueOf(path.getFileName());
                GroupId.tryParse(name).filter(id -> !isRenamed(path, id)).ifPresent(found::add);
                if (name.endsWith(DELETED)
                        && GroupId.tryParse(name.substring(0, name.length() - DELETED.length()))
                                .isPresent()) {
                    deleteTree(path);
                }
            }
        }
        return found;
    }

    /**
     * A directory that an operator has set aside under another name must not be taken for that of a deleted group. If
     * its owner cannot be read, the start of the replica reports that.
     */
    private boolean isRenamed(Path directory, GroupId id) {
        return !ownerOf(new SystemDisk(directory, background)).orElse(id.name()).equals(id.name());
    }

    @Override
    public void importGroup(GroupId group) throws IOException {
        Path source = root.resolve("import").resolve(group.name());
        Path target = groups.resolve(group.toString());
        if (Files.exists(target)) {
            return;
        }
        if (!Files.exists(source.resolve(ForcedRecoveryFile.NAME))
                && RaftStorage.in(source)
                        .clusterIdentity()
                        .filter(ClusterIdentity::isRestored)
                        .isEmpty()) {
            throw new IOException(source
                    + " holds neither a restored backup nor a replica that was recovered by force: put one there");
        }
        Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
        catalogCopy().forceDirectory("");
    }

    @Override
    public void delete(GroupId group) throws IOException {
        Path directory = groups.resolve(group.toString());
        Path deleted = groups.resolve(group + DELETED);
        deleteTree(deleted);
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.move(directory, deleted, StandardCopyOption.ATOMIC_MOVE);
            catalogCopy().forceDirectory("");
            deleteTree(deleted);
        }
    }

    static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
