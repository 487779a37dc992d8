package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.MalformedEntriesException;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads the log, and verifies all checksums each time. */
public final class LogReader {

    private static final int CHUNK_BYTES = 64 * 1024;

    private final SegmentReadBuffer buffer;
    private final int entryBytes;

    public LogReader(Segment any, int entryBytes) {
        this.buffer = new SegmentReadBuffer(any, CHUNK_BYTES);
        this.entryBytes = entryBytes;
    }

    public void releaseBuffer() {
        buffer.release();
    }

    /** Reads entries from an index on: whole frames while they fit, but at least one entry. */
    public EntryBatch read(LogIndex log, long fromIndex, int maxBytes) throws IOException {
        List<EntryBatch> parts = new ArrayList<>();
        long next = fromIndex;
        int left = maxBytes;
        while (next <= log.lastIndex() && (parts.isEmpty() || left > 0)) {
            FrameRun extent = log.extentOf(next);
            EntryBatch part = read(extent, next, left, parts.isEmpty());
            if (part.isEmpty()) {
                break;
            }
            parts.add(part);
            left = Math.max(0, left - part.byteCount());
            next = part.lastIndex() + 1;
            if (next <= extent.lastIndex()) {
                break;
            }
        }
        return EntryBatch.join(parts);
    }

    /** Like {@link #read(LogIndex, long, int)}, within one extent. */
    public EntryBatch read(FrameRun extent, long fromIndex, int maxBytes) throws IOException {
        return read(extent, fromIndex, maxBytes, true);
    }

    private EntryBatch read(FrameRun extent, long fromIndex, int maxBytes, boolean atLeastOne) throws IOException {
        List<EntryBatch> parts = new ArrayList<>();
        long next = fromIndex;
        int left = maxBytes;
        // The file may have been written since the last call, so old buffer contents are invalid.
        buffer.reset(extent.segment());
        extent.segment().file().reportTransientFailures();
        long position = extent.positionBefore(next);
        while (next <= extent.lastIndex()) {
            Frame frame = frameAt(position);
            position = frame.end();
            if (frame.lastIndex() < next) {
                continue;
            }
            if ((!atLeastOne || !parts.isEmpty()) && frame.payloadBytes() > left) {
                break;
            }
            EntryBatch live = decode(frame).from(next).upTo(extent.lastIndex());
            EntryBatch part = live.limit(Integer.MAX_VALUE, left);
            parts.add(part);
            left = Math.max(0, left - part.byteCount());
            next = part.lastIndex() + 1;
            if (part.count() < live.count()) {
                break;
            }
        }
        return EntryBatch.join(parts);
    }

    private Frame frameAt(long position) throws IOException {
        Segment segment = buffer.segment();
        if (segment.size() - position >= Frame.OVERHEAD) {
            int at = buffer.at(position, Frame.OVERHEAD);
            Frame frame = Frame.read(buffer.bytes(), at, segment, position);
            if (frame != null) {
                return frame;
            }
        }
        throw StorageErrors.corrupt(segment.path(), position, "the frame that was written here is missing");
    }

    private EntryBatch decode(Frame frame) throws IOException {
        int at = buffer.at(frame.position() + Frame.OVERHEAD, frame.payloadBytes());
        byte[] payload = Arrays.copyOfRange(buffer.bytes(), at, at + frame.payloadBytes());
        CRC32C crc = new CRC32C();
        crc.update(payload);
        if ((int) crc.getValue() != frame.payloadChecksum()) {
            throw corrupt(frame, "the entries do not match their checksum");
        }
        try {
            EntryBatch entries = EntryBatch.decode(payload, 0, payload.length, entryBytes);
            if (entries.firstIndex() != frame.index() || entries.count() != frame.entryCount()) {
                throw corrupt(frame, entries + " instead of " + frame.entryCount() + " from index " + frame.index());
            }
            return entries;
        } catch (MalformedEntriesException e) {
            throw corrupt(frame, String.valueOf(e.getMessage()));
        }
    }

    private RuntimeException corrupt(Frame frame, String what) {
        return StorageErrors.corrupt(buffer.segment().path(), frame.position(), what);
    }
}
