package io.github.reactiveraft.api.internal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * A session as its client knows it: which tickets are still needed. They must lie within a window of
 * {@link Ticket#MAX_LAG}, because the replicas keep all results since the oldest. For any thread.
 */
final class OpenSession {

    private static final int WORDS = (Ticket.MAX_LAG + 1) / Long.SIZE;

    private final long id;
    private final int window;

    /** A bit for each ticket since the oldest that is needed: whether it is released. Places are used again. */
    private final long[] released = new long[WORDS];

    private long oldest = 1;
    private long lastSequence;

    /** The tickets whose commands have had a failed attempt, and may be sent again much later. */
    private int waitingCount;

    private boolean isOver;

    OpenSession(long id, int window) {
        this.window = window;
        this.id = id;
    }

    /** False if it has ended, or if its window is full while a command waits in it. */
    synchronized boolean takesCommands() {
        return !isOver && !(isFull() && waitingCount > 0);
    }

    /** Whether no ticket is needed any more. */
    synchronized boolean isIdle() {
        return oldest > lastSequence;
    }

    synchronized boolean isOver() {
        return isOver;
    }

    private boolean isFull() {
        return lastSequence - oldest >= window;
    }

    /**
     * A ticket for a new command; null unless it {@link #takesCommands}.
     *
     * @throws RaftException.Overloaded if the window is full of commands that are on their first attempt
     */
    synchronized @Nullable Ticket next() {
        if (!takesCommands()) {
            return null;
        }
        if (isFull()) {
            throw new RaftException.Overloaded(
                    window + " commands were sent since one that is still under way: send less at a time");
        }
        lastSequence++;
        return new Ticket(id, lastSequence, (int) (lastSequence - oldest));
    }

    /** Ends the session, and returns its last possible ticket; null if it has ended, or a ticket is still needed. */
    synchronized @Nullable Ticket last() {
        return isIdle() && end() ? new Ticket(id, Ticket.MAX_SEQUENCE, 0) : null;
    }

    /** The first attempt with a ticket has failed. */
    synchronized void onWaiting() {
        waitingCount++;
    }

    /** A ticket will not be sent again, so later tickets may let the replicas forget it. */
    synchronized void release(Ticket ticket, boolean wasWaiting) {
        waitingCount -= wasWaiting ? 1 : 0;
        released[word(ticket.sequence())] |= bit(ticket.sequence());
        while ((released[word(oldest)] & bit(oldest)) != 0) {
            released[word(oldest)] &= ~bit(oldest);
            oldest++;
        }
    }

    private static int word(long sequence) {
        return (int) (sequence / Long.SIZE % WORDS);
    }

    private static long bit(long sequence) {
        return 1L << sequence % Long.SIZE;
    }

    /** The session takes no more commands. Returns whether it was open until now. */
    synchronized boolean end() {
        boolean wasOpen = !isOver;
        isOver = true;
        return wasOpen;
    }
}
