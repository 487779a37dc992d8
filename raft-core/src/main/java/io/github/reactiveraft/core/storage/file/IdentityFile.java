package io.github.reactiveraft.core.storage.file;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The file that names the owner of a directory. It is created last, so a directory without it holds no data yet. A
 * {@link ChecksummedBlock} of owner, count u16 and names of the founding voters.
 *
 * <p>Releases that read only format version 1 do not know entries and snapshots with changed members, and would take
 * them for damage. So before the first one is written, the file is replaced by one of version 2, see {@link #changed}.
 * A node that was started to join a cluster has version 2 from the beginning, and no founding voters.
 *
 * @param version the format version
 */
public record IdentityFile(int version, OwnerStamp owner, Membership founders) {

    public static final String NAME = "identity";

    private static final long MAGIC = 0x3144_4954_4641_5246L;
    private static final int MAX_BYTES = 256 * 1024;
    private static final int UNCHANGED = 1;
    private static final int CHANGED = 2;

    /** The identity of a directory in which no entry or snapshot has changed the members. */
    public IdentityFile(OwnerStamp owner, Membership founders) {
        this(founders.equals(Membership.NONE) ? CHANGED : UNCHANGED, owner, founders);
    }

    /** Whether entries and snapshots may have changed the members. */
    public boolean isChanged() {
        return version >= CHANGED;
    }

    /** The same identity for a directory in which entries and snapshots may have changed the members. */
    public IdentityFile changed() {
        return new IdentityFile(CHANGED, owner, founders);
    }

    public void create(Disk disk) throws IOException {
        ByteBuffer buffer = ChecksummedBlock.start(MAX_BYTES);
        owner.write(buffer);
        buffer.putShort((short) founders.voters().size());
        founders.voters().forEach(voter -> ChecksummedBlock.putText(buffer, voter.value()));
        ByteBuffer content = ChecksummedBlock.finish(buffer, MAGIC, version);
        AtomicFile.create(disk, NAME, content, content.limit());
    }

    public static IdentityFile read(Disk disk) throws IOException {
        String path = disk.locate(NAME);
        ByteBuffer content = AtomicFile.read(disk, NAME, MAX_BYTES);
        ByteBuffer body = ChecksummedBlock.body(content, MAGIC, path, 0, CHANGED);
        try {
            OwnerStamp owner = OwnerStamp.read(body);
            SortedSet<NodeId> voters = new TreeSet<>();
            for (int count = Short.toUnsignedInt(body.getShort()); count > 0; count--) {
                voters.add(NodeId.of(ChecksummedBlock.text(body)));
            }
            ChecksummedBlock.requireEnd(body);
            int version = ChecksummedBlock.version(content);
            boolean isToJoin = version >= CHANGED && voters.isEmpty();
            return new IdentityFile(version, owner, isToJoin ? Membership.NONE : new Membership(voters));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw StorageErrors.corrupt(
                    path,
                    ChecksummedBlock.OVERHEAD,
                    "its content is invalid, though its checksum matches: " + e.getMessage());
        }
    }

    /** Fails unless the directory was created for this node with these founding members. */
    public void requireSame(StorageIdentity asked, String directory) {
        OwnerStamp asking = OwnerStamp.of(asked, owner.incarnation());
        if (!owner.equals(asking)) {
            throw StorageErrors.identity(directory + " belongs to " + owner + ", but was opened for " + asking
                    + ". Give this node its own directory, or correct its settings");
        }
        if (founders.equals(Membership.NONE) && !founders.equals(asked.founders())) {
            throw StorageErrors.identity(
                    directory + " belongs to a node that joined its cluster, but was opened with the"
                            + " founding members " + asked.founders().voters()
                            + ". Start the node as one that joins again, or start a new cluster in new directories");
        }
        // A founder may be set to join, so that it founds nothing anew if it loses this directory.
        if (!founders.equals(asked.founders()) && !asked.founders().equals(Membership.NONE)) {
            throw StorageErrors.identity(directory + " was founded with the members " + founders.voters()
                    + ", but was opened with " + asked.founders().voters()
                    + ". Founding members are fixed at the first start: set " + founders.voters()
                    + " again, or start a new cluster in new directories");
        }
    }
}
