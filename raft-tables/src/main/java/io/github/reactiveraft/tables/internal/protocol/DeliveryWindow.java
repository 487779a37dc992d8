package io.github.reactiveraft.tables.internal.protocol;

/**
 * The window of an event: how far it may overtake unfinished events. The window is encoded in the delivery's id, so
 * every group that gets the id as a key knows which older keys it may unpin, whoever sends it. Workers of all releases
 * put the event's index into the id, so the index carries the window: its digits above any real index say how often
 * {@link BuiltIn#DELIVERY_WINDOW} is doubled.
 */
public final class DeliveryWindow {

    private static final long DOUBLING = 10_000_000_000_000_000L;
    private static final int MOST_DOUBLINGS = 40;

    private DeliveryWindow() {}

    /** Encodes a window in a new event's index that exceeds its distance from the oldest event that waits. */
    public static long indexToPass(long index, long distance) {
        long widened = index;
        while (of(widened) <= distance && widened / DOUBLING < MOST_DOUBLINGS) {
            widened += DOUBLING;
        }
        return widened;
    }

    /** The window in an event's index. The event is delivered only if the oldest unfinished one is nearer than that. */
    public static long of(long index) {
        return (long) BuiltIn.DELIVERY_WINDOW << Math.min(index / DOUBLING, MOST_DOUBLINGS);
    }
}
