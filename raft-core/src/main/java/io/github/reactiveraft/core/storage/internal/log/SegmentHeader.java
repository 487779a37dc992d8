package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The header of a segment: a {@link ChecksummedBlock} of number, firstIndex, previousTerm, fileBytes (i64 each), flags
 * (u32: 1 if a new log starts here, plus 2 if the file is reused) and owner.
 *
 * @param number counts the segments, from 1, without gaps
 * @param firstIndex the next index of the log when the segment was created
 * @param previousTerm the term of the entry before that, 0 for none
 * @param fileBytes the length of the file
 * @param isNewLog whether a new log starts here, behind a snapshot that ends with the entry before; earlier segments
 *     are obsolete
 * @param isReused whether the file was another segment before, and still has its bytes instead of zeros
 */
public record SegmentHeader(
        long number,
        long firstIndex,
        long previousTerm,
        long fileBytes,
        boolean isNewLog,
        FileOwner owner,
        boolean isReused) {

    /** The maximum length of a header: it has three names of at most 1 KiB. */
    static final int MAX_BYTES = 4096;

    /** The page size: the page cache must read a page before a part of it can be written. */
    private static final int PAGE_BYTES = 4096;

    /** The maximum number of zeros behind the last frame, see {@link #blankEnd}. */
    static final int MAX_BLANK_BYTES = 2 * Frame.OVERHEAD + PAGE_BYTES - 1;

    private static final long MAGIC = 0x3147_4553_4641_5246L;
    private static final int NEW_LOG = 1;
    private static final int REUSED = 2;

    /** A header for a new file, which is full of zeros. */
    public SegmentHeader(
            long number, long firstIndex, long previousTerm, long fileBytes, boolean isNewLog, FileOwner owner) {
        this(number, firstIndex, previousTerm, fileBytes, isNewLog, owner, false);
    }

    public static SegmentHeader decode(ByteBuffer bytes, String path) {
        ByteBuffer body = ChecksummedBlock.body(bytes, MAGIC, path, 0);
        try {
            long number = body.getLong();
            long firstIndex = body.getLong();
            long previousTerm = body.getLong();
            long fileBytes = body.getLong();
            int flags = flags(body.getInt());
            SegmentHeader header = new SegmentHeader(
                    number,
                    firstIndex,
                    previousTerm,
                    fileBytes,
                    (flags & NEW_LOG) != 0,
                    FileOwner.read(body),
                    (flags & REUSED) != 0);
            // Throws if there can be no such entry.
            header.before();
            ChecksummedBlock.requireEnd(body);
            return header;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw StorageErrors.corrupt(
                    path, ChecksummedBlock.OVERHEAD, "its content is invalid, though its checksum matches");
        }
    }

    public EntryId before() {
        return new EntryId(previousTerm, firstIndex - 1);
    }

    /** The first segment of a new log behind a snapshot; this is the last segment of the old log. */
    public SegmentHeader newLogBehind(EntryId last, long bytes) {
        return new SegmentHeader(number + 1, last.index() + 1, last.term(), bytes, true, owner);
    }

    /** The same header, for a file that has lost its end. */
    SegmentHeader cutTo(long bytes) {
        return new SegmentHeader(number, firstIndex, previousTerm, bytes, isNewLog, owner, isReused);
    }

    SegmentHeader reused() {
        return new SegmentHeader(number, firstIndex, previousTerm, fileBytes, isNewLog, owner, true);
    }

    public ByteBuffer encode() {
        ByteBuffer buffer = ChecksummedBlock.start(MAX_BYTES - ChecksummedBlock.OVERHEAD);
        buffer.putLong(number).putLong(firstIndex).putLong(previousTerm).putLong(fileBytes);
        buffer.putInt((isNewLog ? NEW_LOG : 0) + (isReused ? REUSED : 0));
        owner.write(buffer);
        return ChecksummedBlock.finish(buffer, MAGIC);
    }

    /** The header's length; frames start right behind it. */
    int byteCount() {
        return encode().limit();
    }

    /**
     * The end of the zeros behind the last frame. In a new file all bytes behind it are zeros already. In a reused
     * file, zeros must mark the end of the log. They are as long as two frame headers, because one may be overwritten
     * by a {@link Frame#SYNCED} frame. They extend to the end of the page, so that the page cache need not read it
     * first.
     */
    public long blankEnd(long position) {
        long heads = position + 2 * Frame.OVERHEAD;
        return isReused ? Math.min(fileBytes, heads + Math.floorMod(-heads, PAGE_BYTES)) : position;
    }

    private static int flags(int flags) {
        if (flags < 0 || flags > NEW_LOG + REUSED) {
            throw new IllegalArgumentException("Unknown flags " + flags);
        }
        return flags;
    }
}
