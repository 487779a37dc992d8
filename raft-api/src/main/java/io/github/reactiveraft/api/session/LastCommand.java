package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.ContextView;

/**
 * Ends a client's session with a command whose ticket has {@link Ticket#MAX_SEQUENCE}. The replicas then drop the
 * results of all earlier commands, and no ticket is left for a later one. This needs no log entry of its own kind, so
 * it needs no feature level.
 */
public final class LastCommand {

    private static final Duration LIMIT = Duration.ofSeconds(3);

    private LastCommand() {}

    /**
     * Sends nothing if the client has no session, or has a command under way. A session that does not end here times
     * out later, so this completes after a {@link RaftException} too, and after at most three seconds.
     *
     * @param command must have no effect, and no data in its result, because the replicas keep that result
     */
    public static <C> Mono<Void> send(RaftClient<C, ?, ?> client, C command, Scheduler timers) {
        return client.submit(command)
                .contextWrite(context -> context.put(LastCommand.class, true))
                .onErrorComplete(RaftException.class)
                .take(LIMIT, timers)
                .then();
    }

    static boolean isMarked(ContextView context) {
        return context.hasKey(LastCommand.class);
    }
}
