package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupReader;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.HostStorage;
import io.github.reactiveraft.core.storage.internal.journal.JournalAccess;
import io.github.reactiveraft.core.storage.internal.journal.JournalStorage;
import io.github.reactiveraft.test.disk.CrashDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * The data directory of a simulated host. The catalog, which is the Raft group that records the cluster's hosts and
 * groups, has its own disk. So do the local copy of the catalog, the journal and each group.
 */
public final class SimHostDirectory {
    private final SimHosts cluster;
    private final NodeId host;
    private final String clusterName;
    private final LongConsumer onWrite;
    private final SimDisk catalog;
    private final SimDisk copy;
    private final SimDisk journal;
    private final Map<GroupId, SimDisk> groups = new LinkedHashMap<>();
    private final Map<String, Import> imports = new TreeMap<>();
    private boolean isFull;

    /** The journal is small, so that it wraps around often, but its blocks are still whole sectors. */
    int journalBytes = 64 * 1024;

    private record Import(CrashDisk files, ClusterId id) {}

    SimHostDirectory(SimHosts cluster, NodeId host, String clusterName, LongConsumer onWrite) {
        this.onWrite = onWrite;
        this.clusterName = clusterName;
        this.cluster = cluster;
        this.host = host;
        this.catalog = newDisk("catalog");
        this.copy = newDisk("copy");
        this.journal = newDisk("journal");
    }

    private SimDisk newDisk(String name) {
        SimDisk disk = cluster.newDisk(host + " " + name);
        disk.onWrite(onWrite);
        return disk;
    }

    /** The disk with the catalog's log. */
    public SimDisk catalog() {
        return catalog;
    }

    /**
     * The disk with the local copy of the catalog, from which the host starts its replicas while the catalog has no
     * leader.
     */
    public SimDisk catalogCopy() {
        return copy;
    }

    /** The groups that have a directory now. */
    public List<GroupId> groups() {
        return List.copyOf(groups.keySet());
    }

    /** The directory of a group, which is created if it is missing. */
    public SimDisk group(GroupId id) {
        return groups.computeIfAbsent(id, absent -> {
            SimDisk disk = newDisk(id.toString());
            disk.disk().full(isFull);
            return disk;
        });
    }

    /** The disks of the catalog, of its copy, of the journal and of all groups. */
    public List<SimDisk> disks() {
        return Stream.concat(Stream.of(catalog, copy, journal), groups.values().stream())
                .toList();
    }

    /** Makes all disks full if the argument is true, and makes space available again if it is false. */
    public void full(boolean enabled) {
        isFull = enabled;
        disks().forEach(disk -> disk.disk().full(enabled));
    }

    /**
     * Unpacks a backup as {@code raft groups restore} does. Then create the group with a spec that names this host in
     * {@link GroupSpec#withImportFrom}.
     *
     * @param group one of {@link GroupSpec#groupNames}
     * @param backup the bytes of {@link RaftAdmin#takeBackup()}
     */
    public void restore(String group, ByteBuffer backup) {
        byte[] file = new byte[backup.remaining()];
        backup.duplicate().get(file);
        Backup verified;
        try {
            verified = new BackupReader(Path.of(group), new ByteArrayInputStream(file))
                    .read(file.length, chunk -> {}, BackupProgress.NONE);
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
        Simulation simulation = cluster.simulation();
        Instant now = Instant.ofEpochMilli(SimClock.WALL_CLOCK_ORIGIN).plus(simulation.elapsed());
        CrashDisk files = new CrashDisk();
        ClusterId id = BackupRestorer.onOneNode(
                        verified.forCluster(clusterName, group),
                        host,
                        Members.of(host.value()),
                        now,
                        simulation.random("restore of " + group + " at " + now))
                .into(files, new ByteArrayInputStream(file), BackupProgress.NONE)
                .id();
        imports.put(group, new Import(files, id));
    }

    /** Deletes all data of the host. Call this only while the host is down. */
    public void wipe() {
        groups().forEach(this::wipe);
        imports.clear();
        catalog.replace();
        copy.replace();
        journal.replace();
        isFull = false;
        cluster.catalog().onRemoved(host);
    }

    /** Deletes the directory of a group, if there is one. Call this only while its replica is not running. */
    public void wipe(GroupId id) {
        if (groups.remove(id) != null) {
            cluster.group(id).onRemoved(host);
        }
    }

    /** Returns the disk with the journal, through which the busy groups of the host share their syncs. */
    public SimDisk journal() {
        return journal;
    }

    HostStorage storage() {
        return new Storage();
    }

    private final class Storage implements JournalStorage {

        @Override
        public Disk journalDirectory() {
            return journal.disk();
        }

        @Override
        public int journalBytes() {
            return journalBytes;
        }

        @Override
        public List<Disk> replicaDirectories() {
            return groups.values().stream().<Disk>map(SimDisk::disk).toList();
        }

        @Override
        public List<GroupDirectory> groupDirectories(Set<GroupId> known) {
            return Stream.concat(
                            groups.keySet().stream()
                                    .filter(id -> !known.contains(id))
                                    .map(id -> new GroupDirectory("groups/" + id, Optional.of(id), id.name())),
                            imports.keySet().stream()
                                    .map(name -> new GroupDirectory("import/" + name, Optional.empty(), name)))
                    .toList();
        }

        @Override
        public LogStorage log(GroupId id, JournalAccess access) {
            return cluster.group(id).storage(host, group(id).journaledStorage(access));
        }

        @Override
        public LogStorage catalogLog() {
            return cluster.catalog().storage(host, catalog.growingStorage());
        }

        @Override
        public Disk catalogCopy() {
            return copy.disk();
        }

        @Override
        public List<GroupId> groups() {
            return SimHostDirectory.this.groups();
        }

        @Override
        public LogStorage log(GroupId id) {
            return cluster.group(id).storage(host, group(id).growingStorage());
        }

        @Override
        public void importGroup(GroupId id) throws IOException {
            if (groups.containsKey(id)) {
                return;
            }
            Import restored = imports.remove(id.name());
            if (restored == null) {
                throw new IOException("A simulated host has no restored backup of " + id.name());
            }
            restored.files().full(isFull);
            group(id).replaceBy(restored.files());
            cluster.group(id).onImported(restored.id());
        }

        @Override
        public void delete(GroupId id) {
            if (groups.containsKey(id)) {
                cluster.listener().onDeleting(host, id);
                wipe(id);
            }
        }
    }
}
