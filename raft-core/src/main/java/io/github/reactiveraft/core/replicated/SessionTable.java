package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.model.Ticket;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The open sessions, the least recently used first. Depends only on the log, so it is the same on all replicas:
 * sessions are numbered by their entries and expire in the log's time.
 *
 * @param <R> results
 */
final class SessionTable<R> {

    /** Above this number, the least recently used session ends. */
    static final int MAX_COUNT = 65_536;

    /** The limit for all encoded results; above it, the oldest are dropped. */
    private final long maxReplyBytes;

    private final Map<Long, Session<R>> sessions = new LinkedHashMap<>();
    /** The sessions whose results take bytes, in the same order. */
    private final Map<Long, Session<R>> withResults = new LinkedHashMap<>(16, 0.75f, true);

    /** Last in both orders already, if it is known: commands come in batches of one session. */
    private @Nullable Session<R> newest;

    /** The sessions that their clients have ended. They keep their places until they time out, as all others do. */
    private int endedCount;

    private long replyBytes;
    private long timeout;
    /** No session expires before this time. */
    private long nextExpiry = Long.MAX_VALUE;

    SessionTable() {
        this(Tuning.PRODUCTION);
    }

    SessionTable(Tuning tuning) {
        maxReplyBytes = tuning.valueOf(Limit.KEPT_RESULT_BYTES);
    }

    int count() {
        return sessions.size();
    }

    /** The sessions in which a command can still run. */
    int openCount() {
        return sessions.size() - endedCount;
    }

    /** In milliseconds without a command. */
    long timeout() {
        return timeout;
    }

    /** Opens a session. Its timeout applies to all sessions from now on. */
    void open(long id, long newTimeout, long now) {
        if (sessions.size() == MAX_COUNT) {
            endOldest();
        }
        sessions.put(id, new Session<>(id, now));
        newest = null;
        timeout = Math.max(1, newTimeout);
        nextExpiry = now;
    }

    private void endOldest() {
        Iterator<Session<R>> oldest = sessions.values().iterator();
        Session<R> session = oldest.next();
        oldest.remove();
        removed(session);
    }

    private void removed(Session<R> session) {
        newest = null;
        endedCount -= session.isEnded() ? 1 : 0;
        replyBytes -= session.replies().byteCount();
        withResults.remove(session.id());
    }

    /**
     * Ends sessions that have timed out.
     *
     * @param now the log's time, which never goes back
     */
    void expire(long now) {
        if (now < nextExpiry) {
            return;
        }
        nextExpiry = Long.MAX_VALUE;
        for (Iterator<Session<R>> all = sessions.values().iterator(); all.hasNext(); ) {
            Session<R> oldest = all.next();
            if (now - oldest.lastHeard() < timeout) {
                nextExpiry = oldest.lastHeard() + timeout;
                return;
            }
            all.remove();
            removed(oldest);
        }
    }

    /** Returns an open session, or null; it changes nothing. */
    @Nullable
    Session<R> find(long id) {
        return sessions.get(id);
    }

    /** Returns an open session and marks it as used now, or null if there is none with this id. */
    @Nullable
    Session<R> touch(long id, long now) {
        Session<R> session = newest;
        if (session == null || session.id() != id) {
            session = sessions.remove(id);
            if (session != null) {
                sessions.put(id, session);
            }
            // This map is in access order.
            withResults.get(id);
            newest = session;
        }
        if (session != null) {
            session.touch(now);
        }
        return session;
    }

    /** The client has the replies to all commands before this one. */
    void forgetBefore(Session<R> session, long sequence) {
        long before = session.replies().byteCount();
        endedCount += sequence == Ticket.MAX_SEQUENCE && !session.isEnded() ? 1 : 0;
        session.replies().forgetBefore(sequence);
        updateByteCount(session, before);
    }

    /** Stores the reply to an executed command, and drops old results if they exceed the limit. */
    void answered(Session<R> session, long sequence, CachedReply<R> reply) {
        long before = session.replies().byteCount();
        session.replies().put(sequence, reply);
        updateByteCount(session, before);
        dropOldResults();
    }

    private void updateByteCount(Session<R> session, long before) {
        long now = session.replies().byteCount();
        replyBytes += now - before;
        if (now == 0) {
            withResults.remove(session.id());
        } else if (before == 0) {
            withResults.put(session.id(), session);
        }
    }

    private void dropOldResults() {
        while (replyBytes > maxReplyBytes) {
            Session<R> oldest = withResults.values().iterator().next();
            long before = oldest.replies().byteCount();
            oldest.replies().dropOldestResult();
            updateByteCount(oldest, before);
        }
    }

    /** Restores a session. Call in the order of {@link #oldestFirst}, after {@link #restoreTimeout}. */
    void restore(Session<R> session) {
        sessions.put(session.id(), session);
        newest = null;
        endedCount += session.isEnded() ? 1 : 0;
        updateByteCount(session, 0);
        dropOldResults();
        nextExpiry = Long.MIN_VALUE;
    }

    void restoreTimeout(long restored) {
        timeout = restored;
    }

    List<Session<R>> oldestFirst() {
        return List.copyOf(sessions.values());
    }

    long replyBytes() {
        return replyBytes;
    }
}
