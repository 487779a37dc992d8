package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.MembershipCodec;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code recovery}: an operator has decided that the cluster goes on from this directory alone, because a
 * majority is lost for good. A {@link ChecksummedBlock} of owner, term and index of the last entry before, and the
 * first term of the new era (i64 each). In format version 2, the first membership of the new cluster follows.
 *
 * <p>Creating it is the decision, and takes effect as a whole or not at all. The next start carries it out. The file
 * stays, so that every later start and inspection can tell.
 *
 * @param last the last entry before the first gap of the log when it was decided; later ones are given up
 * @param term the first term of the new {@link Era}
 * @param membership the first one of the new cluster; null if the node is to be its only member
 */
public record ForcedRecoveryFile(
        FileOwner owner, EntryId last, long term, @Nullable Membership membership) {

    public static final String NAME = "recovery";

    private static final long MAGIC = 0x3152_4352_4641_5246L;
    private static final int MAX_BYTES = 256 * 1024;
    private static final int WITH_MEMBERS = 2;

    /** Null if there is no such file. */
    public static @Nullable ForcedRecoveryFile read(Disk disk, List<String> names, FileOwner owner) throws IOException {
        if (!names.contains(NAME)) {
            return null;
        }
        String path = disk.locate(NAME);
        ByteBuffer content = AtomicFile.read(disk, NAME, MAX_BYTES);
        ByteBuffer body = ChecksummedBlock.body(content, MAGIC, path, 0, WITH_MEMBERS);
        try {
            boolean hasMembers = ChecksummedBlock.version(content) == WITH_MEMBERS;
            ForcedRecoveryFile file = new ForcedRecoveryFile(
                    FileOwner.read(body),
                    new EntryId(body.getLong(), body.getLong()),
                    body.getLong(),
                    hasMembers ? MembershipCodec.decode(body) : null);
            if (!hasMembers) {
                ChecksummedBlock.requireEnd(body);
            }
            owner.requireSame(file.owner, path);
            return file;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw StorageErrors.corrupt(
                    path,
                    ChecksummedBlock.OVERHEAD,
                    "its content is invalid, though its checksum matches: " + e.getMessage());
        }
    }

    /** Whether a node that was in this term is about to become the only voter. */
    public static boolean isDue(Disk disk, FileOwner owner, long nodeTerm) throws IOException {
        ForcedRecoveryFile decision = read(disk, disk.list(""), owner);
        return decision != null && nodeTerm < decision.term;
    }

    /**
     * Whether a decision that is still due gives up all that a log lacks behind this entry. It does not cover damage
     * that has shortened the log since. A damaged file covers nothing, and {@link #read} reports it.
     *
     * @param last the last entry before the first gap, or that of the snapshot if it replaces the log
     */
    public static boolean givesUpAfter(Disk disk, FileOwner owner, long nodeTerm, EntryId last) throws IOException {
        try {
            ForcedRecoveryFile decision = read(disk, disk.list(""), owner);
            return decision != null && decision.isDue(nodeTerm, last.term()) && last.compareTo(decision.last) >= 0;
        } catch (StorageException reportedElsewhere) {
            return false;
        }
    }

    /**
     * The entry that a decision which is still due names, if the log no longer reaches it; else {@link EntryId#NONE}.
     */
    public static EntryId lostSinceDecision(Disk disk, FileOwner owner, long nodeTerm, EntryId last)
            throws IOException {
        try {
            ForcedRecoveryFile decision = read(disk, disk.list(""), owner);
            return decision != null && decision.isDue(nodeTerm, last.term()) && last.index() < decision.last.index()
                    ? decision.last
                    : EntryId.NONE;
        } catch (StorageException reportedElsewhere) {
            return EntryId.NONE;
        }
    }

    /** Replaces any earlier file, durably. */
    public void create(Disk disk) throws IOException {
        ByteBuffer buffer = ChecksummedBlock.start(MAX_BYTES);
        owner.write(buffer);
        buffer.putLong(last.term()).putLong(last.index()).putLong(term);
        ByteBuffer block = membership == null
                ? ChecksummedBlock.finish(buffer, MAGIC)
                : ChecksummedBlock.finish(
                        buffer.put(MembershipCodec.encode(membership).buffer()), MAGIC, WITH_MEMBERS);
        AtomicFile.create(disk, NAME, block, block.limit());
        disk.forceDirectory("");
    }

    /**
     * Whether it is still to be carried out. The node that does so writes the term first, and starts an election in a
     * later one as soon as it runs.
     *
     * @param nodeTerm the node's term
     * @param logTerm the term of the last entry of its log
     */
    public boolean isDue(long nodeTerm, long logTerm) {
        return nodeTerm < term || (nodeTerm == term && logTerm < term);
    }

    /** For people. */
    @Override
    public String toString() {
        return "a majority was lost for good, and the cluster went on from this directory alone, with what its log had"
                + " up to entry " + last.index() + " of term " + last.term();
    }
}
