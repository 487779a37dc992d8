package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.host.internal.AdoptedFiles;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code import} directory of a running host, locked against other restores. A backup is unpacked into
 * {@code GROUP.partial}, and renamed to {@code GROUP} when it is whole. The file {@code GROUP.receipt} has the backup's
 * checksum and the new cluster id, by which a repeated restore tells its own work from other data.
 */
final class ImportDirectory implements Closeable {

    private static final String RECEIPT = ".receipt";

    private final Path directory;
    private final Disk disk;
    private final FileOwner owner;
    private final Closeable lock;

    /** Fails unless the directory belongs to a host of the cluster with this id. */
    ImportDirectory(Path root, @Nullable String clusterId) throws IOException {
        if (idIn(AdoptedFiles.catalogIn(root))
                .filter(id -> id.toString().equals(clusterId))
                .isEmpty()) {
            throw new IllegalArgumentException(
                    root
                            + " is not the directory of one of these hosts: run this on a host's machine, and check --directory and --seeds");
        }
        requireSameUser(root);
        owner = IdentityFile.read(Disk.in(root)).owner();
        directory = root.resolve("import");
        disk = Disk.in(directory);
        disk.createDirectories("");
        lock = disk.lock("restore.lock")
                .orElseThrow(() -> new IllegalArgumentException(
                        "Another restore uses " + directory + ": wait until it has ended"));
    }

    NodeId host() {
        return NodeId.of(owner.node());
    }

    /** Whether the group was created from this backup in this directory, or is being created from it. */
    boolean isSourceOf(GroupStatus group, Backup backup) throws IOException {
        List<String> receipt = receipt(group.id().name());
        return receipt.contains(backup.checksum())
                && group.clusterId().map(id -> receipt.contains(id.toString())).orElseGet(() -> isImporting(group));
    }

    /** Whether the group does not serve yet, and takes its state from this host. */
    boolean isImporting(GroupStatus group) {
        return group.clusterId().isEmpty() && group.spec().importHost().equals(Optional.of(host()));
    }

    boolean has(String group) {
        return Files.exists(directory.resolve(group));
    }

    /** Fails unless this host's replica of the group was put here and recovered by force. */
    void requireRecovered(String group) throws IOException {
        Path replica = directory.resolve(group);
        FileOwner found = Files.exists(replica.resolve(ForcedRecoveryFile.NAME))
                ? IdentityFile.read(Disk.in(replica)).owner()
                : null;
        if (found == null || !found.group().equals(group) || !found.node().equals(owner.node())) {
            throw new IllegalArgumentException(replica + " is not this host's replica of " + group
                    + " after 'raft log unsafe-recover': put that there, or name a backup");
        }
        // A move onto the directory of an earlier attempt puts the replica inside it, where it would be passed over.
        try (Stream<Path> children = Files.list(replica)) {
            children.filter(child -> Files.exists(child.resolve(IdentityFile.NAME)))
                    .findAny()
                    .ifPresent(inner -> {
                        throw new IllegalArgumentException(
                                replica + " has another replica inside it, " + inner.getFileName()
                                        + ", and either may be the right one: move that one beside it, run 'raft log unsafe-recover' on each, and"
                                        + " use the one whose last entry has the higher term, or else the higher index. Keep both");
                    });
        }
    }

    /** Replaces what an earlier restore has left, whose indexes may no longer be above those that clients have seen. */
    void unpack(String group, Backup backup, boolean isPaused, BackupProgress progress) throws IOException {
        String partial = group + ".partial";
        Path whole = directory.resolve(group);
        delete(partial);
        if (Files.exists(whole)) {
            if (idIn(whole)
                    .map(ClusterId::toString)
                    .filter(receipt(group)::contains)
                    .isEmpty()) {
                throw new IllegalArgumentException(whole + " was not made by this command: move it away first");
            }
            disk.rename(group, partial);
            delete(partial);
        }
        Backup renamed = backup.forCluster(owner.cluster(), group);
        Members alone = Members.of(owner.node());
        ClusterIdentity restored = isPaused
                ? Backups.restorePaused(renamed, host(), alone, directory.resolve(partial), progress)
                : Backups.restore(renamed, host(), alone, directory.resolve(partial), progress);
        ByteBuffer receipt = StandardCharsets.UTF_8.encode(backup.checksum() + "\n" + restored.id() + "\n");
        AtomicFile.create(disk, group + RECEIPT, receipt, receipt.remaining());
        disk.forceDirectory("");
        disk.rename(partial, group);
        disk.forceDirectory("");
    }

    /** Deletes what {@link #unpack} has left of a group that was refused. */
    void discard(String group) throws IOException {
        delete(group);
        delete(group + RECEIPT);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }

    private static Optional<ClusterId> idIn(Path node) {
        return Files.isDirectory(node)
                ? RaftStorage.in(node).clusterIdentity().map(ClusterIdentity::id)
                : Optional.empty();
    }

    /** The host could not use files that root has made. */
    private static void requireSameUser(Path root) throws IOException {
        Principal user = Files.getOwner(root.resolve(IdentityFile.NAME));
        Path probe = Files.createTempFile(root.resolve("groups"), "owner", null);
        try {
            if (!Files.getOwner(probe).equals(user)) {
                throw new IllegalArgumentException(
                        "The host's files belong to " + user.getName() + ": run this as that user");
            }
        } finally {
            Files.delete(probe);
        }
    }

    private List<String> receipt(String group) throws IOException {
        Path file = directory.resolve(group + RECEIPT);
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private void delete(String name) throws IOException {
        if (Files.exists(directory.resolve(name))) {
            try (Stream<Path> all = Files.walk(directory.resolve(name))) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
