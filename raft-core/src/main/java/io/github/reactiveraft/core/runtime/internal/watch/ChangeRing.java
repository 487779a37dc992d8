package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The newest changes of a replica, up to a number of bytes: what watchers can still get. It keeps or drops the changes
 * of one command together, so it is complete from some index on. Those of the newest command always stay. Each change
 * has a place, counted from the start of the node, so a watcher needs to store only a number. On the loop only.
 */
public final class ChangeRing<R> {

    /** Roughly what a change takes beside its value. Without it, changes that encode to nothing would stay for ever. */
    static final int OVERHEAD = 64;

    /** Counted for a value that the codec cannot encode. */
    static final int UNKNOWN_BYTES = 1_024;

    /** A shorter row of empty slots at the front is not worth a move of the others. */
    private static final int MIN_GAP = 64;

    private final Codec<R> codec;
    private final int ownMaxBytes;
    private int maxBytes;
    /** Dropped changes are null until the front is removed. */
    private final List<@Nullable Kept<R>> slots = new ArrayList<>();

    private long placeOfFirstSlot;
    private long firstPlace;
    private long availableFrom;
    /** The latest dropped change, or the last entry of a snapshot that came later; null if neither is known. */
    private @Nullable WatchPosition lastDropped;

    private long lastIndex;
    private long bytes;
    private long addedBytes;

    private record Kept<R>(Change<R> change, long bytes) {}

    /** @param index of the state that the replica starts with */
    public ChangeRing(Codec<R> codec, int maxBytes, long index) {
        this.codec = codec;
        this.ownMaxBytes = maxBytes;
        this.maxBytes = maxBytes;
        this.lastIndex = index;
        this.availableFrom = index + 1;
    }

    /** The lowest index from which all changes are here or yet to come. */
    long availableFrom() {
        return availableFrom;
    }

    /** The index of the state that the replica has reached. */
    long lastIndex() {
        return lastIndex;
    }

    /** The entry before {@link #availableFrom}, if it is known. */
    @Nullable
    WatchPosition lastDropped() {
        return lastDropped;
    }

    long bytes() {
        return bytes;
    }

    int maxBytes() {
        return maxBytes;
    }

    /** Of all changes so far, dropped or not. */
    long addedBytes() {
        return addedBytes;
    }

    /** The place of the oldest change that is still here; {@link #endPlace} if there is none. */
    long firstPlace() {
        return firstPlace;
    }

    /** The place of the next change. */
    long endPlace() {
        return placeOfFirstSlot + slots.size();
    }

    Change<R> at(long place) {
        return kept(place).change;
    }

    private Kept<R> kept(long place) {
        return Objects.requireNonNull(slots.get((int) (place - placeOfFirstSlot)));
    }

    /** The place of the first change with this index or a later one; the end if there is none yet. */
    long placeOf(long index) {
        return placeAfter(change -> change.index() < index);
    }

    /** The place of the first change that is not among these, which must be the oldest ones. */
    long placeAfter(Predicate<WatchPosition> isEarlier) {
        long low = firstPlace;
        long high = endPlace();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (isEarlier.test(at(middle).position())) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Whether a change that a watcher has seen is not from this log, as another entry has its index, or none. Of the
     * dropped changes, only the latest can be compared.
     */
    boolean contradicts(WatchPosition seen) {
        if (seen.index() < availableFrom) {
            return lastDropped != null && lastDropped.index() == seen.index() && !isSameEntry(lastDropped, seen);
        }
        long place = placeOf(seen.index()) + Math.max(0, seen.count() - 1);
        return place >= endPlace() || !isSameEntry(at(place).position(), seen);
    }

    private static boolean isSameEntry(WatchPosition one, WatchPosition other) {
        return one.index() == other.index() && one.term() == other.term() && one.timestamp() == other.timestamp();
    }

    /**
     * An entry was applied, and emitted these changes. Drops the oldest ones if they take too much room.
     *
     * @param topicBytes what their topics take elsewhere, until the changes are dropped
     */
    void add(long index, List<Change<R>> changes, long topicBytes) {
        lastIndex = index;
        long uncounted = topicBytes;
        for (Change<R> change : changes) {
            long size = OVERHEAD + encodedBytes(change.value()) + uncounted;
            uncounted = 0;
            addedBytes += size;
            slots.add(new Kept<>(change, size));
            bytes += size;
        }
        trim();
    }

    /** Keeps no more than this share of a host's memory, nor more than its own limit. */
    void limit(int share) {
        maxBytes = Math.min(ownMaxBytes, share);
        trim();
    }

    void dropExcess() {
        while (bytes > maxBytes) {
            dropOldest();
        }
    }

    /** Drops the changes up to an index, also those of the newest command. */
    void dropUpTo(long index) {
        while (firstPlace < endPlace() && at(firstPlace).index() <= index) {
            dropOldest();
        }
    }

    private void trim() {
        while (bytes > maxBytes && at(firstPlace).index() < at(endPlace() - 1).index()) {
            dropOldest();
        }
    }

    private long encodedBytes(R value) {
        try {
            return codec.encodedLength(value);
        } catch (Throwable unencodable) {
            // A watcher on this node needs no encoding; a remote one gets the error itself.
            return UNKNOWN_BYTES;
        }
    }

    private void dropOldest() {
        lastDropped = at(firstPlace).position();
        long dropped = at(firstPlace).index();
        while (firstPlace < endPlace() && at(firstPlace).index() == dropped) {
            bytes -= kept(firstPlace).bytes;
            slots.set((int) (firstPlace - placeOfFirstSlot), null);
            firstPlace++;
        }
        availableFrom = dropped + 1;
        int gap = (int) (firstPlace - placeOfFirstSlot);
        if (gap >= MIN_GAP && gap > slots.size() / 2) {
            slots.subList(0, gap).clear();
            placeOfFirstSlot = firstPlace;
        }
    }

    /**
     * A snapshot replaced the state, so the changes before this index were never here. This takes one place, which no
     * watcher has seen: so each one notices the jump.
     */
    void jump(long index) {
        firstPlace = endPlace() + 1;
        placeOfFirstSlot = firstPlace;
        slots.clear();
        bytes = 0;
        lastIndex = index;
        availableFrom = index + 1;
        lastDropped = null;
    }

    /** Lets a position at the very end of a snapshot be compared, from which a watch could continue without a gap. */
    void beginsAfter(SnapshotMeta snapshot) {
        if (snapshot.index() > 0 && snapshot.index() == availableFrom - 1) {
            lastDropped = new WatchPosition(
                    snapshot.index(), 1, 1, snapshot.lastIncluded().term(), snapshot.timestamp());
        }
    }
}
