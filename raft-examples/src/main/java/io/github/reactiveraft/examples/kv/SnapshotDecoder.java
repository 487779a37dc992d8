package io.github.reactiveraft.examples.kv;

import java.nio.ByteBuffer;

/** Decodes a snapshot from chunks of any length. Holds the items so far and the bytes of at most one more. */
final class SnapshotDecoder {

    private final KvStore store = new KvStore();
    private ByteBuffer buffer = ByteBuffer.allocate(SnapshotEncoder.HEADER_BYTES);
    private Part part = Part.HEADER;
    private long missingCount;

    private enum Part {
        HEADER,
        LENGTH,
        ITEM
    }

    /** Copies the bytes, because the chunk's buffer is reused. */
    SnapshotDecoder add(ByteBuffer chunk) {
        while (chunk.hasRemaining()) {
            int count = Math.min(buffer.remaining(), chunk.remaining());
            buffer.put(chunk.slice(chunk.position(), count));
            chunk.position(chunk.position() + count);
            if (!buffer.hasRemaining()) {
                decode(part, buffer.flip());
            }
        }
        return this;
    }

    private void decode(Part complete, ByteBuffer bytes) {
        switch (complete) {
            case HEADER -> decodeHeader(bytes);
            case LENGTH -> expect(Part.ITEM, checkedLength(bytes.getInt()));
            case ITEM -> addItem(Item.decoded(bytes));
        }
    }

    private void decodeHeader(ByteBuffer bytes) {
        byte format = bytes.get();
        if (format != SnapshotEncoder.FORMAT) {
            throw new IllegalArgumentException("This release does not know snapshot format " + format);
        }
        missingCount = bytes.getLong();
        expect(Part.LENGTH, Integer.BYTES);
    }

    private void addItem(Item item) {
        if (missingCount == 0 || store.find(item.key()).isPresent()) {
            throw new IllegalArgumentException("A repeated item, or more items than the header says");
        }
        store.put(item);
        missingCount--;
        expect(Part.LENGTH, Integer.BYTES);
    }

    private void expect(Part next, int length) {
        part = next;
        buffer = ByteBuffer.allocate(length);
    }

    private static int checkedLength(int length) {
        if (length < 1 || length > Item.MAX_BYTES) {
            throw new IllegalArgumentException("An item takes 1 to " + Item.MAX_BYTES + " bytes, not " + length);
        }
        return length;
    }

    /** The complete state; throws if the snapshot is incomplete. */
    KvStore store() {
        boolean isBetweenItems = part == Part.LENGTH && buffer.position() == 0;
        if (!isBetweenItems || missingCount != 0) {
            throw new IllegalArgumentException("The snapshot is incomplete: " + missingCount + " items are missing");
        }
        return store;
    }
}
