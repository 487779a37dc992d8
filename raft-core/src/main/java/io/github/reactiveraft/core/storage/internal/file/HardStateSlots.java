package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The slots of a state file: each holds a state, or the reason why it cannot be read. */
public final class HardStateSlots {

    public static final int COUNT = 4;
    public static final int PAIR = HardStateSlot.PAIR;
    public static final int BYTES = COUNT * HardStateSlot.BYTES;

    private final String path;
    private final List<Slot> slots = new ArrayList<>();

    private record Slot(
            @Nullable HardStateSlot content, @Nullable StorageException error) {}

    /** Reads all complete slots of a file. */
    public HardStateSlots(ByteBuffer content, String path) {
        this.path = path;
        for (int number = 0; number < COUNT && (number + 1) * HardStateSlot.BYTES <= content.limit(); number++) {
            slots.add(read(content.slice(number * HardStateSlot.BYTES, HardStateSlot.BYTES), number));
        }
    }

    private Slot read(ByteBuffer bytes, int number) {
        try {
            return new Slot(HardStateSlot.decode(bytes, number, path), null);
        } catch (StorageException e) {
            return new Slot(null, e);
        }
    }

    /** Why a slot cannot be read; null if it can be, or is missing. */
    @Nullable
    public StorageException error(int number) {
        return number < slots.size() ? slots.get(number).error() : null;
    }

    /** The newest readable state, from the first slot that holds it; null if there is none. */
    @Nullable
    public HardStateSlot newest() {
        HardStateSlot newest = null;
        for (Slot slot : slots) {
            HardStateSlot content = slot.content();
            if (content != null && (newest == null || content.sequence() > newest.sequence())) {
                newest = content;
            }
        }
        return newest;
    }

    /** Whether the other slot of the pair holds an older state, because writing the pair was interrupted. */
    boolean isHalfWritten(HardStateSlot slot) {
        HardStateSlot other = slots.get(slot.number() ^ 1).content();
        return other != null && other.sequence() < slot.sequence();
    }

    /**
     * An error if both slots of a pair are unreadable, otherwise null. No power cut does that, and the pair may have
     * held the newest state.
     *
     * @param first slot of the pair
     */
    @Nullable
    public StorageException loss(int first) {
        if (isLost(first) && isLost(first + 1)) {
            return StorageErrors.corrupt(
                    path,
                    (long) first * HardStateSlot.BYTES,
                    "both copies of one state are lost, and it may have been the newest term and vote");
        }
        return null;
    }

    private boolean isLost(int number) {
        StorageException error = error(number);
        return error != null && error.reason() == Reason.CORRUPT;
    }
}
