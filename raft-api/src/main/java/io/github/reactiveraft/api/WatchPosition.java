package io.github.reactiveraft.api;

import java.util.function.LongFunction;
import reactor.core.publisher.Flux;

/**
 * The position right after a change, from which a watch can continue without a gap or a repetition, on any member and
 * in any process. Take it from {@link Change#position} and pass it to {@link RaftClient#watch(WatchPosition)};
 * {@link #toString} and {@link #parse} store it as text.
 *
 * <p>It identifies the log entry of the change, so another cluster can refuse it, even one of the same name.
 *
 * @param index the log index of the command that caused the change, from 1
 * @param count how many changes of that command come before this position
 * @param total how many changes that command emitted, 0 if unknown
 * @param term the term of the command's entry, 0 if unknown
 * @param timestamp its log time, in milliseconds since the epoch
 */
public record WatchPosition(long index, int count, int total, long term, long timestamp) {

    private static final int PARTS = 5;

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if one is violated
     */
    public WatchPosition {
        if (index < 1 || count < 0 || total < 0 || (total > 0 && count > total) || term < 0) {
            throw new IllegalArgumentException(
                    "Not a position in a log: " + text(index, count, total, term, timestamp));
        }
    }

    /** Returns the position before all changes of the command at an index. It is not tied to a cluster. */
    public static WatchPosition before(long index) {
        return new WatchPosition(index, 0, 0, 0, 0);
    }

    /** Returns the position after all changes of the command at an index. It is not tied to a cluster. */
    public static WatchPosition behind(long index) {
        return new WatchPosition(index, 1, 1, 0, 0);
    }

    /**
     * Reads the text of {@link #toString}.
     *
     * @throws IllegalArgumentException if it is not such a text
     */
    public static WatchPosition parse(String text) {
        String[] parts = text.split("\\.", PARTS + 1);
        try {
            if (parts.length == PARTS) {
                return new WatchPosition(
                        Long.parseLong(parts[0]),
                        Integer.parseInt(parts[1]),
                        Integer.parseInt(parts[2]),
                        Long.parseLong(parts[3]),
                        Long.parseLong(parts[4]));
            }
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException("Not a position in a log: '" + text + "'", malformed);
        }
        throw new IllegalArgumentException("Not a position in a log: '" + text + "'");
    }

    /** Whether this position is known to be after the last change of its command. */
    public boolean isWhole() {
        return total > 0 && count == total;
    }

    /**
     * Whether this position has the term of its log entry, which lets a replica detect a position of another cluster.
     */
    public boolean isOfKnownLog() {
        return term > 0;
    }

    /** Returns the index of the first log entry that a watch has to read in order to resume from this position. */
    public long nextIndex() {
        return isWhole() && index < Long.MAX_VALUE ? index + 1 : index;
    }

    /**
     * Resumes a watch after this position, given a function that can only start a watch at an index. Changes at that
     * index that come before this position are skipped.
     */
    public <T> Flux<T> resume(LongFunction<Flux<T>> watchFrom) {
        Flux<T> changes = watchFrom.apply(nextIndex());
        return isWhole() ? changes : changes.skip(count);
    }

    /** Short text without spaces, for a header or a file; {@link #parse} reads it. */
    @Override
    public String toString() {
        return text(index, count, total, term, timestamp);
    }

    private static String text(long index, int count, int total, long term, long timestamp) {
        return index + "." + count + "." + total + "." + term + "." + timestamp;
    }
}
