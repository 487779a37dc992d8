package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The file that names the owner of a directory. It is created last, so a directory without it holds no data yet. A
 * {@link ChecksummedBlock} of owner, count u16 and names of the initial voters, and the {@link ClusterIdentity} if the
 * node is bound to one.
 *
 * <p>Its version is that of the whole directory. It is raised before anything is written that an earlier release would
 * take for damage: to 2 for changed members, to 3 for a cluster id, and to 4 for a journal.
 *
 * @param version the format version
 * @param initialMembers the initial members; {@link Membership#NONE} for a node that was started to join a cluster
 * @param cluster null until the node is bound to a cluster
 */
public record IdentityFile(
        int version,
        FileOwner owner,
        Membership initialMembers,
        @Nullable ClusterIdentity cluster) {

    public static final String NAME = "identity";

    /** The format version of a directory with its initial members and no cluster id. */
    public static final int PLAIN = 1;

    /** The format version in which entries and snapshots may change the members. */
    public static final int CHANGED_MEMBERS = 2;

    /** The format version in which this file, entries and snapshots may have a cluster id. */
    public static final int CLUSTER_ID = 3;

    /** The format version in which the last entries may be in the journal of a host. */
    public static final int JOURNAL = 4;

    private static final long MAGIC = 0x3144_4954_4641_5246L;
    private static final int MAX_BYTES = 256 * 1024;

    /** The file of a new directory. */
    public IdentityFile(FileOwner owner, Membership initialMembers) {
        this(initialMembers.equals(Membership.NONE) ? CHANGED_MEMBERS : PLAIN, owner, initialMembers, null);
    }

    /** The same file, with this format version unless it has a later one. */
    public IdentityFile atLeast(int needed) {
        return new IdentityFile(Math.max(version, needed), owner, initialMembers, cluster);
    }

    /** The same file for data that belongs to this cluster. */
    public IdentityFile boundTo(ClusterIdentity identity) {
        return new IdentityFile(Math.max(version, CLUSTER_ID), owner, initialMembers, identity);
    }

    /** The same file with other initial members. */
    public IdentityFile withInitialMembers(Membership others) {
        return new IdentityFile(owner, others).atLeast(version);
    }

    public void create(Disk disk) throws IOException {
        ByteBuffer buffer = ChecksummedBlock.start(MAX_BYTES);
        owner.write(buffer);
        buffer.putShort((short) initialMembers.voters().size());
        initialMembers.voters().forEach(voter -> ChecksummedBlock.putText(buffer, voter.value()));
        if (cluster != null) {
            cluster.writeTo(buffer);
        }
        ByteBuffer content = ChecksummedBlock.finish(buffer, MAGIC, version);
        AtomicFile.create(disk, NAME, content, content.limit());
    }

    public static IdentityFile read(Disk disk) throws IOException {
        String path = disk.locate(NAME);
        ByteBuffer content = AtomicFile.read(disk, NAME, MAX_BYTES);
        ByteBuffer body = ChecksummedBlock.body(content, MAGIC, path, 0, JOURNAL);
        try {
            FileOwner owner = FileOwner.read(body);
            SortedSet<NodeId> voters = new TreeSet<>();
            for (int count = Short.toUnsignedInt(body.getShort()); count > 0; count--) {
                voters.add(NodeId.of(ChecksummedBlock.text(body)));
            }
            int version = ChecksummedBlock.version(content);
            ClusterIdentity cluster =
                    version >= CLUSTER_ID && body.hasRemaining() ? ClusterIdentity.readFrom(body) : null;
            ChecksummedBlock.requireEnd(body);
            boolean isToJoin = version >= CHANGED_MEMBERS && voters.isEmpty();
            return new IdentityFile(version, owner, isToJoin ? Membership.NONE : new Membership(voters), cluster);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw StorageErrors.corrupt(
                    path,
                    ChecksummedBlock.OVERHEAD,
                    "its content is invalid, though its checksum matches: " + e.getMessage());
        }
    }

    /** Fails unless the directory was created for this node. The initial members in its settings may have changed. */
    public void requireSame(StorageIdentity asked, String directory) {
        FileOwner asking = FileOwner.of(asked, owner.incarnation());
        if (!owner.equals(asking)
                && owner.group().equals(HostAdmin.CATALOG_GROUP)
                && !asking.group().equals(owner.group())) {
            throw FailureReason.DIRECTORY_OF_HOST.attachTo(
                    StorageErrors.identity(directory + " belongs to a host (group " + owner.group()
                            + "), so no single node can use it: start a host on it"));
        }
        if (!owner.equals(asking)) {
            throw StorageErrors.identity(directory + " belongs to " + owner + ", but was opened for " + asking
                    + ". Give this node its own directory, or correct its settings");
        }
    }
}
