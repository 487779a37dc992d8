package io.github.reactiveraft.test.contract;

import static io.github.reactiveraft.test.contract.LogStorageContract.append;
import static io.github.reactiveraft.test.contract.LogStorageContract.commands;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.MemoryStorage;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Helper methods for storage tests, which write, send and read snapshots as a node does. A snapshot is first written or
 * received, and then <em>adopted</em>, which makes it the storage's current snapshot.
 */
public final class SnapshotSteps {

    private SnapshotSteps() {}

    /** The description of a snapshot up to an entry, in a cluster of n1, n2 and n3. */
    public static SnapshotMeta meta(long term, long index) {
        return new SnapshotMeta(
                new EntryId(term, index), 1_000 * term + index, LogStorageContract.voters("n1", "n2", "n3"));
    }

    /** A random state of this length. Each seed gives a different one. */
    public static Bytes state(long seed, int length) {
        byte[] bytes = new byte[length];
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt();
        }
        return Bytes.of(bytes);
    }

    /** Writes a snapshot of the node's own state in chunks of this length, but does not adopt it yet. */
    public static void take(LogStorage storage, SnapshotMeta meta, Bytes state, int chunkBytes) {
        SnapshotWriter writer = storage.snapshots().create(meta);
        ByteBuffer rest = state.buffer();
        while (rest.hasRemaining()) {
            int length = Math.min(chunkBytes, rest.remaining());
            writer.write(rest.slice(rest.position(), length));
            rest.position(rest.position() + length);
        }
        writer.finish();
    }

    /** The image that another member of the cluster would send for a state. */
    public static Bytes image(StorageIdentity identity, SnapshotMeta meta, Bytes state) {
        MemoryStorage member = new MemoryStorage();
        member.open(identity);
        take(member, meta, state, 1_000);
        member.write(List.of(adopt(meta, meta.lastIncluded(), true)));
        try (OpenSnapshot snapshot = OpenSnapshot.of(member, meta)) {
            return snapshot.image();
        }
    }

    /**
     * Stores the bytes of another member's snapshot, in chunks of the given length. The snapshot does not replace any
     * of the log until a later write adopts it.
     */
    public static void receive(LogStorage storage, SnapshotMeta meta, Bytes image, int partBytes) {
        SnapshotReceiver receiver = storage.snapshots().receive(meta, image.length());
        while (receiver.offset() < image.length()) {
            receiver.write(part(image, receiver.offset(), partBytes));
        }
        receiver.finish();
    }

    /** Returns at most {@code maxBytes} bytes, starting at the offset. */
    public static Bytes part(Bytes bytes, long offset, int maxBytes) {
        int length = (int) Math.min(maxBytes, bytes.length() - offset);
        return Bytes.copyOf(bytes.buffer().slice((int) offset, length));
    }

    /** A write that only adopts a snapshot. */
    public static LogWrite adopt(SnapshotMeta meta, EntryId base, boolean isReset) {
        return new LogWrite(null, new SnapshotAdoption(meta, base, isReset), 0, EntryBatch.empty());
    }

    /** The state in an adopted snapshot. */
    public static Bytes stateIn(LogStorage storage, SnapshotMeta meta) {
        try (OpenSnapshot snapshot = OpenSnapshot.of(storage, meta)) {
            return snapshot.state();
        }
    }

    /** The image of an adopted snapshot. */
    public static Bytes imageIn(LogStorage storage, SnapshotMeta meta) {
        try (OpenSnapshot snapshot = OpenSnapshot.of(storage, meta)) {
            return snapshot.image();
        }
    }

    /** The rest of the state that a reader has not returned yet. */
    public static Bytes stateOf(SnapshotReader reader) {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        for (Bytes chunk = reader.next(); chunk.length() > 0; chunk = reader.next()) {
            byte[] bytes = new byte[chunk.length()];
            chunk.copyTo(bytes, 0);
            state.write(bytes, 0, bytes.length);
        }
        return Bytes.of(state.toByteArray());
    }

    private record OpenSnapshot(SnapshotReader reader) implements AutoCloseable {

        static OpenSnapshot of(LogStorage storage, SnapshotMeta meta) {
            return new OpenSnapshot(
                    storage.snapshots().open(meta.lastIncluded()).orElseThrow());
        }

        Bytes state() {
            return stateOf(reader);
        }

        Bytes image() {
            byte[] image = new byte[(int) reader.byteCount()];
            int offset = 0;
            for (Bytes part = reader.image(0, 1_000); part.length() > 0; part = reader.image(offset, 1_000)) {
                part.copyTo(image, offset);
                offset += part.length();
            }
            return Bytes.of(image);
        }

        @Override
        public void close() {
            reader.close();
        }
    }

    /** Compares what storages held without changed members. A storage need not know that there are none. */
    static void requireSame(Recovered expected, Recovered found) {
        boolean isKnown = found.memberships() != null;
        assertEquals(isKnown ? expected.withMemberships(Collections.emptySortedMap()) : expected, found);
    }

    /** An open storage with a log of one term, long enough for every snapshot of the contracts. */
    static LogStorage opened(StorageUnderTest test) {
        LogStorage storage = test.storage();
        if (storage.open(test.identity()).lastIndex() == 0) {
            storage.write(List.of(append(commands(1, 1, 50, 10))));
        }
        return storage;
    }

    static void takeAndAdopt(LogStorage storage, SnapshotMeta meta, Bytes state) {
        take(storage, meta, state, 777);
        storage.write(List.of(adopt(meta, meta.lastIncluded(), false)));
    }
}
