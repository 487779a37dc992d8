package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogCopy;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.catalog.RecoveredGroups;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets a cluster of hosts go on from the directory of one stopped host, after the catalog has lost its majority for
 * good. The catalog is recovered last, so nothing is replaced after an interruption, and the recovery can be repeated.
 * Its methods block.
 */
public final class HostRecovery {

    private final Path root;
    private final Disk groups;
    private final LostMajority catalog;
    private final List<GroupId> recoverable = new ArrayList<>();
    private final List<String> untouched = new ArrayList<>();
    private final SortedMap<String, String> lost = new TreeMap<>();
    private final SortedMap<String, LostEnd> lostEnds = new TreeMap<>();
    private final List<GroupId> unlisted;

    /** Reads the directory, and changes nothing. Throws {@link StorageException} if it is in use or damaged. */
    public HostRecovery(Path root) throws IOException {
        this.root = root;
        this.catalog = LostMajority.upToDamage(List.of(RaftStorage.in(AdoptedFiles.catalogIn(root))));
        if (!IdentityFile.read(Disk.in(root)).owner().group().equals(HostAdmin.CATALOG_GROUP)) {
            throw new IllegalArgumentException(root + " is the directory of a single group: use unsafe-recover");
        }
        this.groups = Disk.in(root.resolve("groups"));
        RecoveredGroups earlier = RecoveredGroups.read(groups);
        List<GroupId> begun = earlier.catalog().equals(catalogId()) ? earlier.groups() : List.of();
        Catalog copy = new CatalogCopy(groups).read();
        if (copy.version() == 0) {
            throw new IllegalArgumentException(
                    root + " has no readable list of its groups: use another host's directory, or restore a backup");
        }
        copy.groups().values().stream().filter(group -> !group.isDeleted()).forEach(group -> examine(group, begun));
        try (Stream<Path> all = Files.list(root.resolve("groups"))) {
            this.unlisted = all.sorted()
                    .flatMap(path -> GroupId.tryParse(String.valueOf(path.getFileName())).stream())
                    .filter(id -> !copy.hasHad(id))
                    .toList();
        }
    }

    private Optional<ClusterId> catalogId() {
        return catalog.clusterIdentity().map(ClusterIdentity::id);
    }

    private void examine(CatalogGroup group, List<GroupId> begun) {
        GroupId id = group.id();
        if (begun.contains(id) && !Files.exists(inPlace(id)) && Files.exists(imported(id))) {
            examine(id, imported(id));
        } else if (!Files.exists(inPlace(id))) {
            lost.put(id.name(), "its replicas are on " + group.assignment().holders());
        } else if (Files.exists(imported(id))) {
            throw new IllegalArgumentException(imported(id) + " is in the way: move it out of the host's directory");
        } else {
            examine(id, inPlace(id));
        }
    }

    private void examine(GroupId id, Path directory) {
        try {
            LostMajority replica = LostMajority.upToDamage(List.of(RaftStorage.in(directory)));
            replica.lostEnds().forEach(end -> lostEnds.put(id.name(), end));
            if (replica.isMajorityLeft()) {
                untouched.add(id.name());
            } else {
                recoverable.add(id);
            }
        } catch (StorageException unusable) {
            lost.put(id.name(), String.valueOf(unusable.getMessage()));
        }
    }

    private Path inPlace(GroupId group) {
        return root.resolve("groups").resolve(group.toString());
    }

    private Path imported(GroupId group) {
        return root.resolve("import").resolve(group.name());
    }

    public LostMajority catalog() {
        return catalog;
    }

    /** The groups that go on from their replica here, which may lack acknowledged commands. */
    public List<String> recoverable() {
        return recoverable.stream().map(GroupId::name).toList();
    }

    /** Those of the {@link #recoverable} groups whose log here is damaged. */
    public SortedMap<String, LostEnd> lostEnds() {
        return Collections.unmodifiableSortedMap(lostEnds);
    }

    /** The directories in {@code groups} that the copy of the catalog has never heard of. They are not touched. */
    public List<GroupId> unlisted() {
        return unlisted;
    }

    /** Those whose only voter is here, so that they lose nothing. */
    public List<String> untouched() {
        return List.copyOf(untouched);
    }

    /** Those that have no usable replica here, with the reason. */
    public SortedMap<String, String> lost() {
        return Collections.unmodifiableSortedMap(lost);
    }

    /** Takes effect at the next start of the host. Throws {@link IllegalStateException} if a majority is left. */
    public void unsafeRecover() throws IOException {
        if (catalog.isMajorityLeft()) {
            throw new IllegalStateException("A majority is left: start its hosts");
        }
        new RecoveredGroups(catalogId(), recoverable).write(groups);
        Disk imports = Disk.in(root.resolve("import"));
        imports.createDirectories("");
        for (GroupId id : recoverable) {
            if (Files.exists(inPlace(id))) {
                Files.move(inPlace(id), imported(id), StandardCopyOption.ATOMIC_MOVE);
                imports.forceDirectory("");
                groups.forceDirectory("");
            }
            LostMajority replica = LostMajority.upToDamage(List.of(RaftStorage.in(imported(id))));
            if (!replica.isChosen()) {
                replica.unsafeRecover();
            }
        }
        catalog.unsafeRecover();
    }
}
