package io.github.reactiveraft.core.host.internal.plan;

import java.util.Collections;
import java.util.SortedMap;

/**
 * What a host tells the others about its memory budget. Sizes are rounded up, so that the report seldom changes.
 *
 * @param otherBytes what it uses beside the states
 * @param states by the number of the group; only those whose state machines keep to the budget
 */
public record HeapReport(long budgetBytes, long otherBytes, SortedMap<Long, State> states) {

    /** Of a host that sets no limit. */
    public static final HeapReport NONE = new HeapReport(0, 0, Collections.emptySortedMap());

    /** The state of one replica, with the size that it has, or would have, on the heap. */
    public record State(long bytes, boolean isOnDisk, boolean leads) {}

    /** By less than a hundredth, or to the next KiB. */
    public static long roundedUp(long bytes) {
        long step = Math.max(1 << 10, Long.highestOneBit(bytes) >> 7);
        return (Math.max(0, bytes) + step - 1) / step * step;
    }
}
