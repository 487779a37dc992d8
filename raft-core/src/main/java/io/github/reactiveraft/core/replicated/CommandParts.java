package io.github.reactiveraft.core.replicated;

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

    private final List<Bytes> parts = new ArrayList<>();
    private volatile boolean isUnfinished;

    CommandParts() {}

    /** How many entries come before the last one. */
    public static int countBeforeLast(int byteCount, int entryBytes) {
        return Math.max(0, byteCount - 1) / Math.max(MIN_BYTES, entryBytes);
    }

    /** The entries for a command with another payload. */
    public static List<Proposal> of(Proposal command, Bytes payload, int entryBytes) {
        int partBytes = Math.max(MIN_BYTES, entryBytes);
        int count = countBeforeLast(payload.length(), entryBytes);
        List<Proposal> entries = new ArrayList<>(count + 1);
        for (int part = 0; part < count; part++) {
            entries.add(new Proposal(EntryType.NOOP, 0, 0, payload.slice(part * partBytes, partBytes)));
        }
        Bytes last = payload.slice(count * partBytes, payload.length() - count * partBytes);
        entries.add(new Proposal(EntryType.COMMAND, command.session(), command.sequence(), last));
        return entries;
    }

    /** Keeps the entry, and returns true, if it is a part. */
    boolean add(EntryBatch batch, long index) {
        if (batch.type(index) != EntryType.NOOP || batch.payload(index).remaining() < MIN_BYTES) {
            return false;
        }
        // A view would keep all that was read from the disk together with it.
        parts.add(Bytes.copyOf(batch.payload(index)));
        isUnfinished = true;
        return true;
    }

    /** The whole payload of the command whose entry has this one. */
    ByteBuffer endingWith(ByteBuffer last) {
        if (parts.isEmpty()) {
            return last;
        }
        ByteBuffer whole =
                ByteBuffer.allocate(parts.stream().mapToInt(Bytes::length).sum() + last.remaining());
        parts.forEach(part -> part.copyTo(whole));
        parts.clear();
        return whole.put(last).flip();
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
