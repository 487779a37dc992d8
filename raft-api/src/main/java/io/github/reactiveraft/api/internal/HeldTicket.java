package io.github.reactiveraft.api.internal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * Decides which ticket the next attempt of one command has. It is the same after any refusal, so even a wrong refusal
 * cannot make the command run twice: the replicas recognise the ticket. The ticket is replaced if its session has
 * expired, or if the client has moved to another cluster. For any thread.
 */
public final class HeldTicket {

    /** Null before the first attempt, and when the ticket was given back. */
    private @Nullable Taken taken;

    private boolean isWaiting;
    private boolean isReleased;
    private boolean endsSession;
    private volatile boolean needsOwnSession;

    private record Taken(ClientSessions sessions, OpenSession session, Ticket ticket) {}

    /**
     * The ticket for the next attempt; null if a session has to be opened first.
     *
     * @throws RaftException.Overloaded if more commands are under way than a session can number
     * @throws RaftException.Rejected if the command is to end a session, and none is open and idle
     */
    public synchronized @Nullable Ticket forAttemptIn(ClientSessions sessions) {
        if (taken != null && taken.sessions() == sessions) {
            return taken.ticket();
        }
        giveBack();
        for (OpenSession session = sessions.current(); session != null; session = sessions.choose()) {
            Ticket ticket = endsSession ? session.last() : session.next();
            if (ticket != null) {
                taken = new Taken(sessions, session, ticket);
                if (isReleased) {
                    // A cancellation has overtaken the attempt, and nobody will release the ticket again.
                    giveBack();
                }
                return ticket;
            }
            if (endsSession) {
                break;
            }
        }
        if (endsSession) {
            throw new RaftException.Rejected("The client has no idle session that could be ended", null);
        }
        return null;
    }

    /** An attempt has failed. The caller must not try again after an expiry if an earlier outcome was unknown. */
    public synchronized void onFailure(RaftException failure) {
        if (taken != null && failure instanceof RaftException.SessionExpired) {
            taken.sessions().onExpired(taken.session());
            giveBack();
        } else if (taken != null && !isWaiting) {
            isWaiting = true;
            taken.session().onWaiting();
        }
    }

    /** An attempt was certainly not queued. If it was the only one with this ticket, the next gets a new ticket. */
    public synchronized void giveBackAfterFirstAttempt() {
        if (!isWaiting) {
            giveBack();
        }
    }

    /** Gives the ticket, if it is still held, to a new submission of the same command, which has none yet. */
    public synchronized void passTo(HeldTicket next) {
        synchronized (next) {
            next.taken = taken;
            next.isWaiting = isWaiting;
        }
        taken = null;
        isWaiting = false;
        isReleased = true;
    }

    /** The command will not be sent again. */
    public synchronized void release() {
        isReleased = true;
        giveBack();
    }

    /** Called before the first attempt of a command that is marked by {@code OwnSession}. */
    public void useOwnSession() {
        needsOwnSession = true;
    }

    /** Called before the first attempt of a command that {@code LastCommand} sends. */
    public synchronized void endSession() {
        endsSession = true;
    }

    public boolean needsOwnSession() {
        return needsOwnSession;
    }

    /** Whether it has a ticket of these sessions, which it must keep. */
    public synchronized boolean isOf(ClientSessions sessions) {
        return taken != null && taken.sessions() == sessions;
    }

    private void giveBack() {
        if (taken != null) {
            taken.session().release(taken.ticket(), isWaiting);
        }
        taken = null;
        isWaiting = false;
    }
}
