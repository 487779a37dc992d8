package io.github.reactiveraft.cli.recipe;

import io.github.reactiveraft.recipes.SessionInfo;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A session of the recipes, as it is printed.
 *
 * @param session text, because the number is too large for many readers of JSON
 * @param client null, like {@code openedAt}, for a session that was opened with command version 1
 */
record PrintedSession(
        String session,
        @Nullable String client,
        @Nullable String openedAt,
        long timeoutMillis,
        long expiresInMillis,
        int held,
        int waiting,
        boolean revoked) {

    static PrintedSession of(SessionInfo info) {
        return new PrintedSession(
                Long.toString(info.id()),
                info.description().isEmpty() ? null : info.description(),
                info.openedAt()
                        .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                        .orElse(null),
                info.timeout().toMillis(),
                info.expiresIn().toMillis(),
                info.heldCount(),
                info.waitingCount(),
                info.isRevoked());
    }
}
