package io.github.reactiveraft.api.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The open sessions of one client in one cluster. Usually there is one. If a command waits so long that later ones fill
 * the window of its session, new commands go on in another. Sessions are used again, so their number is bounded by the
 * commands that a client can send within its timeout. For any thread.
 */
public final class ClientSessions {

    private final List<OpenSession> all = new ArrayList<>();
    private final int window;
    private volatile @Nullable OpenSession current;

    public ClientSessions(Tuning tuning) {
        window = tuning.intOf(Limit.SESSION_WINDOW);
    }

    /** The cluster has opened a session with this number. */
    public synchronized void onOpened(long id) {
        OpenSession session = new OpenSession(id, window);
        all.removeIf(OpenSession::isOver);
        all.add(session);
        current = session;
    }

    /** Whether a new command could get a ticket. If not, a session has to be opened. */
    public boolean takeCommands() {
        return choose() != null;
    }

    /** Whether a session is open, and no command is under way. */
    public synchronized boolean areIdle() {
        return !all.isEmpty() && all.stream().allMatch(OpenSession::isIdle);
    }

    /** The session that was chosen last, which may not take commands any more. */
    @Nullable
    OpenSession current() {
        return current;
    }

    /** Makes a session that takes commands the current one; null if there is none. */
    synchronized @Nullable OpenSession choose() {
        current = all.stream().filter(OpenSession::takesCommands).findFirst().orElse(null);
        return current;
    }

    /** A session has expired. The others are dropped too, because they may have been idle for just as long. */
    synchronized void onExpired(OpenSession session) {
        if (session.end()) {
            all.clear();
            current = null;
        }
    }
}
