package io.github.reactiveraft.core.storage.internal.snapshot;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The header of a snapshot image: a {@link ChecksummedBlock} of term, index, timestamp (i64 each), cluster, group, and
 * the members. In format version 1, these are count u16 and names of the voters; version 2 has the bytes of a
 * {@link MembershipCodec}, and is only for what version 1 cannot say. The header names no node, so the image is the
 * same on every member.
 */
public record SnapshotHeader(String cluster, String group, SnapshotMeta meta) {

    public static final int MAX_BYTES = 256 * 1024;

    /** More than all fields but the members take. */
    private static final int FIELDS_BYTES = 4096;

    private static final long MAGIC = 0x3150_4E53_4641_5246L;
    private static final int PLAIN = 1;
    private static final int FULL = 2;

    public static SnapshotHeader read(DiskFile file, String path) throws IOException {
        ByteBuffer start = ByteBuffer.allocate((int) Math.min(MAX_BYTES, file.size()));
        file.read(0, start);
        ByteBuffer body = ChecksummedBlock.body(start.flip(), MAGIC, path, 0, FULL);
        try {
            EntryId last = new EntryId(body.getLong(), body.getLong());
            long timestamp = body.getLong();
            String cluster = ChecksummedBlock.text(body);
            String group = ChecksummedBlock.text(body);
            Membership members = ChecksummedBlock.version(start) == PLAIN ? plainMembers(body) : members(body);
            return new SnapshotHeader(cluster, group, new SnapshotMeta(last, timestamp, members));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw StorageErrors.corrupt(
                    path,
                    ChecksummedBlock.OVERHEAD,
                    "its content is invalid, though its checksum matches: " + e.getMessage());
        }
    }

    private static Membership plainMembers(ByteBuffer body) {
        SortedSet<NodeId> voters = new TreeSet<>();
        for (int count = Short.toUnsignedInt(body.getShort()); count > 0; count--) {
            voters.add(NodeId.of(ChecksummedBlock.text(body)));
        }
        ChecksummedBlock.requireEnd(body);
        return new Membership(voters);
    }

    /** Accepts only what {@link #encode} writes: the checksums of all records depend on these bytes. */
    private static Membership members(ByteBuffer body) {
        Membership members = MembershipCodec.decode(body);
        if (members.isPlain() || !MembershipCodec.encode(members).buffer().equals(body)) {
            throw new IllegalArgumentException("The members " + members + " are encoded in another way");
        }
        return members;
    }

    public ByteBuffer encode() {
        Membership members = meta.membership();
        ByteBuffer encoded = MembershipCodec.encode(members).buffer();
        ByteBuffer buffer = ChecksummedBlock.start(
                Math.min(MAX_BYTES - ChecksummedBlock.OVERHEAD, FIELDS_BYTES + encoded.remaining()));
        buffer.putLong(meta.lastIncluded().term()).putLong(meta.index()).putLong(meta.timestamp());
        ChecksummedBlock.putText(buffer, cluster);
        ChecksummedBlock.putText(buffer, group);
        if (!members.isPlain()) {
            buffer.put(encoded);
            return ChecksummedBlock.finish(buffer, MAGIC, FULL);
        }
        buffer.putShort((short) members.voters().size());
        members.voters().forEach(voter -> ChecksummedBlock.putText(buffer, voter.value()));
        return ChecksummedBlock.finish(buffer, MAGIC, PLAIN);
    }

    /** Refuses a snapshot of another cluster or group. */
    void requireSame(FileOwner owner, String path) {
        if (!cluster.equals(owner.cluster()) || !group.equals(owner.group())) {
            throw StorageErrors.identity(path + " is a snapshot of cluster " + cluster + ", group " + group
                    + ", but this directory belongs to " + owner
                    + ". It was moved here: put it back, and restore what was here before");
        }
    }
}
