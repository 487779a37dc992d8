package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One copy of a state: a {@link ChecksummedBlock} of slot u32, sequence i64 (odd in the second pair), incarnation,
 * superseded u8, term i64, votedFor (empty for none), count u16, (node, incarnation) each. An incarnation is three i64:
 * the random number, the start and the previous start.
 *
 * @param number of the slot in the file, from 0
 * @param sequence counts the states
 * @param isSuperseded whether the other members know a later copy of this data
 */
public record HardStateSlot(int number, long sequence, Incarnation incarnation, boolean isSuperseded, HardState state) {

    public static final int BYTES = 4096;
    static final int PAIR = 2;

    private static final long MAGIC = 0x3153_4448_4641_5246L;

    HardStateSlot in(int otherNumber) {
        return new HardStateSlot(otherNumber, sequence, incarnation, isSuperseded, state);
    }

    /** A new state, for the first slot of its pair. In a new era, nobody knows a later copy of this data. */
    HardStateSlot next(HardState newState) {
        boolean isSameEra = Era.of(newState.term()).equals(Era.of(state.term()));
        return next(incarnation, isSuperseded && isSameEra, newState);
    }

    HardStateSlot opened(long random) {
        return next(incarnation.opened(random), isSuperseded, state);
    }

    HardStateSlot superseded() {
        return next(incarnation, true, state);
    }

    private HardStateSlot next(Incarnation newIncarnation, boolean willBeSuperseded, HardState newState) {
        long newSequence = sequence + 1;
        int first = (int) (newSequence % PAIR) * PAIR;
        return new HardStateSlot(first, newSequence, newIncarnation, willBeSuperseded, newState);
    }

    /** The position in the file. */
    long offset() {
        return (long) number * BYTES;
    }

    /** Fails if the bytes of the slot are damaged, or of another format version. */
    public static HardStateSlot decode(ByteBuffer bytes, int number, String path) {
        long offset = (long) number * BYTES;
        ByteBuffer body = ChecksummedBlock.body(bytes, MAGIC, path, offset);
        try {
            int storedNumber = body.getInt();
            long sequence = body.getLong();
            if (storedNumber != number || sequence < 0 || sequence % PAIR != number / PAIR) {
                throw StorageErrors.corrupt(
                        path, offset, "slot " + storedNumber + ", sequence " + sequence + " does not belong here");
            }
            Incarnation incarnation = incarnation(body);
            boolean isSuperseded = body.get() != 0;
            long term = body.getLong();
            String votedFor = ChecksummedBlock.text(body);
            SortedMap<NodeId, Incarnation> known = new TreeMap<>();
            for (int count = Short.toUnsignedInt(body.getShort()); count > 0; count--) {
                known.put(NodeId.of(ChecksummedBlock.text(body)), incarnation(body));
            }
            HardState state = new HardState(term, votedFor.isEmpty() ? null : NodeId.of(votedFor), known);
            return new HardStateSlot(number, sequence, incarnation, isSuperseded, state);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw StorageErrors.corrupt(
                    path, offset, "its content is invalid, though its checksum matches: " + e.getMessage());
        }
    }

    private static Incarnation incarnation(ByteBuffer body) {
        return new Incarnation(body.getLong(), body.getLong(), body.getLong());
    }

    private static void put(ByteBuffer body, Incarnation incarnation) {
        body.putLong(incarnation.drawn()).putLong(incarnation.start()).putLong(incarnation.previous());
    }

    ByteBuffer encode(String path) {
        NodeId votedFor = state.votedFor();
        int largest = 128 + 1024 + state.incarnations().size() * (2 + 64 + 24);
        ByteBuffer buffer = ChecksummedBlock.start(Math.max(largest, BYTES));
        buffer.putInt(number).putLong(sequence);
        put(buffer, incarnation);
        buffer.put((byte) (isSuperseded ? 1 : 0)).putLong(state.term());
        ChecksummedBlock.putText(buffer, votedFor == null ? "" : votedFor.value());
        buffer.putShort((short) state.incarnations().size());
        state.incarnations().forEach((node, known) -> {
            ChecksummedBlock.putText(buffer, node.value());
            put(buffer, known);
        });
        if (buffer.position() > BYTES) {
            throw new StorageException(
                    Reason.IO,
                    path + " has " + BYTES + " bytes for term, vote and members met, but "
                            + state.incarnations().size() + " members take " + buffer.position()
                            + ". Use shorter names, or start a new cluster",
                    null);
        }
        return ByteBuffer.allocate(BYTES)
                .put(ChecksummedBlock.finish(buffer, MAGIC))
                .clear();
    }
}
