package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.model.Ticket;

/**
 * The session of one client.
 *
 * @param <R> results
 */
final class Session<R> {

    private final long id;
    private final ReplyCache<R> replies = new ReplyCache<>();
    private long lastHeard;

    Session(long id, long lastHeard) {
        this.id = id;
        this.lastHeard = lastHeard;
    }

    /** The number of the session. */
    long id() {
        return id;
    }

    /** The timestamp of the session's latest command, in the log's time. */
    long lastHeard() {
        return lastHeard;
    }

    void touch(long now) {
        lastHeard = now;
    }

    /** Whether the client has used the last possible ticket, so that no further command can run in this session. */
    boolean isEnded() {
        return replies.unanswered() == Ticket.MAX_SEQUENCE;
    }

    ReplyCache<R> replies() {
        return replies;
    }
}
