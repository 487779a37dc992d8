package io.github.reactiveraft.tables.internal.protocol;

/**
 * How far an event may overtake unfinished ones. That is a part of its delivery's id, so every group that gets the id
 * as a key knows which older keys it may unpin, whoever sends it. Workers of all releases put the event's index into
 * the id, so the digits above any real index say how often {@link BuiltIn#DELIVERY_WINDOW} is doubled.
 */
public final class DeliveryWindow {

    private static final long DOUBLING = 10_000_000_000_000_000L;
    private static final int MOST_DOUBLINGS = 40;

    private DeliveryWindow() {}

    /** The index for a new event that may overtake all events that wait, of which the oldest is so far away. */
    public static long indexToPass(long index, long distance) {
        long widened = index;
        while (of(widened) <= distance && widened / DOUBLING < MOST_DOUBLINGS) {
            widened += DOUBLING;
        }
        return widened;
    }

    /** An event with this index is delivered only while its distance from the oldest unfinished one is less. */
    public static long of(long index) {
        return (long) BuiltIn.DELIVERY_WINDOW << Math.min(index / DOUBLING, MOST_DOUBLINGS);
    }
}
