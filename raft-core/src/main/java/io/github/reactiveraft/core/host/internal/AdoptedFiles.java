package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Moves the files of a single node from the top of a directory to those of a group. The catalog of such a host is in
 * {@code _hosts}, because it has to run while a node can still start from the top. The methods block.
 */
public final class AdoptedFiles {

    private static final String UNFINISHED = ".adopting";

    /** Other files stay, because the directory of a group is deleted when its replica moves away. */
    private static final Pattern OF_NODE = Pattern.compile(
            "state|state-digest|last-sync|doubt|diverged|recovery|check-content|store\\.tmp|(segment|spare|snapshot|content)-.*");

    private AdoptedFiles() {}

    /** Where the files of the catalog's replica are; for a single node, where its own are. */
    public static Path catalogIn(Path root) {
        Path own = root.resolve(HostAdmin.CATALOG_GROUP);
        return Files.isDirectory(own) && !Files.exists(root.resolve("state")) ? own : root;
    }

    /** The owner that the top of the directory names; empty for a new directory. */
    public static Optional<IdentityFile> identityIn(Path root) throws IOException {
        return Files.exists(root.resolve(IdentityFile.NAME))
                ? Optional.of(IdentityFile.read(Disk.in(root)))
                : Optional.empty();
    }

    static Optional<IdentityFile> identityOfNode(Path root) throws IOException {
        return identityIn(root).filter(identity -> !identity.owner().group().equals(HostAdmin.CATALOG_GROUP));
    }

    /** An earlier attempt with other members would wait for those. The node has run since, so it was not adopted. */
    static void dropOutdatedCatalog(StoredNode node) throws IOException {
        Path catalog = node.directory().resolve(HostAdmin.CATALOG_GROUP);
        if (identityIn(catalog)
                .filter(identity -> !identity.initialMembers().voters().equals(node.hosts()))
                .isPresent()) {
            Path outdated = node.directory().resolve(KindFinder.SCRATCH);
            HostDirectory.deleteTree(outdated);
            Files.move(catalog, outdated, StandardCopyOption.ATOMIC_MOVE);
            HostDirectory.deleteTree(outdated);
        }
    }

    /** Replacing the identity at the top decides: no node starts afterwards, and the next host completes the move. */
    static void move(StoredNode node, GroupId group) throws IOException {
        Disk top = Disk.in(node.directory());
        Closeable lock = top.lock("lock").orElseThrow(() -> StorageErrors.inUse(top.locate("")));
        try (lock) {
            IdentityFile identity = IdentityFile.read(top);
            top.createDirectories("groups");
            Path groups = node.directory().resolve("groups");
            for (String name : namesIn(groups)) {
                // An earlier attempt that was never decided has only an identity, and must not get the files.
                if (name.endsWith(UNFINISHED)) {
                    HostDirectory.deleteTree(groups.resolve(name));
                }
            }
            Disk target = Disk.in(groups.resolve(group + UNFINISHED));
            target.createDirectories("");
            new IdentityFile(
                            identity.version(),
                            identity.owner().withGroup(group.name()),
                            identity.initialMembers(),
                            identity.cluster())
                    .create(target);
            target.forceDirectory("");
            Disk.in(groups).forceDirectory("");
            new IdentityFile(identity.owner().withGroup(HostAdmin.CATALOG_GROUP), Membership.NONE).create(top);
            top.forceDirectory("");
        }
        complete(node.directory());
    }

    /** Does nothing unless a move was decided, and has not ended. */
    static void complete(Path root) throws IOException {
        Path groups = root.resolve("groups");
        if (!Files.isDirectory(groups) || identityOfNode(root).isPresent()) {
            return;
        }
        for (String name : namesIn(groups)) {
            if (name.endsWith(UNFINISHED)) {
                for (String file : namesIn(root)) {
                    if (OF_NODE.matcher(file).matches()) {
                        Files.move(
                                root.resolve(file), groups.resolve(name).resolve(file), StandardCopyOption.ATOMIC_MOVE);
                    }
                }
                Disk.in(groups.resolve(name)).forceDirectory("");
                Disk.in(root).forceDirectory("");
                Files.move(
                        groups.resolve(name),
                        groups.resolve(name.replace(UNFINISHED, "")),
                        StandardCopyOption.ATOMIC_MOVE);
                Disk.in(groups).forceDirectory("");
            }
        }
    }

    private static List<String> namesIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.map(path -> String.valueOf(path.getFileName())).toList();
        }
    }
}
