package io.github.reactiveraft.api.session;

import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Marks the commands that keep a worker's lease, in their subscriber's context. They go in a session in which their
 * client has no other command under way, and in no batch, so that they do not depend on the answers to its other
 * commands (ADR 0086). A remote client counts them, and the reads of a worker, apart from its other calls.
 */
public final class OwnSession {

    private OwnSession() {}

    public static Context mark(Context context) {
        return context.put(OwnSession.class, true);
    }

    public static boolean isMarked(ContextView context) {
        return context.hasKey(OwnSession.class);
    }
}
