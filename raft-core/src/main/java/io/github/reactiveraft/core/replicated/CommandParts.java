package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes that do not fit into one entry. No-ops carry their first parts, and the command's own entry the last one. A
 * leader appends them together, so any other entry after a part means that the rest is lost.
 */
public final class CommandParts {

    /** Parts are longer than the payload of a {@link VersionEntry}. */
    private static final int MIN_BYTES = Integer.BYTES + 1;

    private final List<byte[]> parts = new ArrayList<>();
    private volatile boolean isUnfinished;

    CommandParts() {}

    /** How many entries come before the last one. */
    public static int countBeforeLast(int byteCount, int entryBytes) {
        return Math.max(0, byteCount - 1) / Math.max(MIN_BYTES, entryBytes);
    }

    /** The entries for a command with another payload, which is copied. */
    public static List<Proposal> of(Proposal command, List<ByteBuffer> payload, int entryBytes) {
        int partBytes = Math.max(MIN_BYTES, entryBytes);
        int left = 0;
        for (ByteBuffer buffer : payload) {
            left += buffer.remaining();
        }
        List<Proposal> entries = new ArrayList<>(countBeforeLast(left, entryBytes) + 1);
        ByteBuffer part = ByteBuffer.allocate(Math.min(left, partBytes));
        for (ByteBuffer buffer : payload) {
            int from = buffer.position();
            while (from < buffer.limit()) {
                if (!part.hasRemaining()) {
                    entries.add(new Proposal(EntryType.NOOP, 0, 0, Bytes.of(part.array())));
                    part = ByteBuffer.allocate(Math.min(left, partBytes));
                }
                int count = Math.min(part.remaining(), buffer.limit() - from);
                part.put(buffer.slice(from, count));
                from += count;
                left -= count;
            }
        }
        entries.add(new Proposal(EntryType.COMMAND, command.session(), command.sequence(), Bytes.of(part.array())));
        return entries;
    }

    /** Keeps the entry, and returns true, if it is a part. */
    boolean add(EntryBatch batch, long index) {
        if (batch.type(index) != EntryType.NOOP || batch.payload(index).remaining() < MIN_BYTES) {
            return false;
        }
        // A view would keep all that was read from the disk together with it.
        parts.add(Codec.bytes().decode(batch.payload(index)));
        isUnfinished = true;
        return true;
    }

    /** Decodes the command whose own entry has this payload. */
    <C> C decode(ByteBuffer last, Codec<C> codec) {
        if (parts.isEmpty()) {
            return codec.decode(last);
        }
        List<byte[]> all = new ArrayList<>(parts);
        all.add(Codec.bytes().decode(last));
        parts.clear();
        return codec.decodeParts(all);
    }

    void clear() {
        if (isUnfinished) {
            parts.clear();
            isUnfinished = false;
        }
    }

    /** From any thread. */
    boolean isUnfinished() {
        return isUnfinished;
    }
}
