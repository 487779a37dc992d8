package io.github.reactiveraft.recipes;

import io.github.reactiveraft.recipes.MessageTypes.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Shows sessions and their claims to operators. */
final class SessionInspectionRules {
    private static final int MOST_CLAIMS = 1_000;
    private static final int PAGE_COUNT = 500;

    private SessionInspectionRules() {}

    /** @param openedMillis 0 if it is not known */
    record SessionView(
            long id,
            String description,
            long openedMillis,
            long timeoutMillis,
            long leftMillis,
            boolean isRevoked,
            int heldCount,
            int waitingCount)
            implements SessionInfo {
        static SessionView of(RecipeState store, SessionRules.Live live) {
            Optional<SessionRules.Client> client =
                    store.table(SessionRules.Client.class).get(live.key());
            Collection<ClaimRules.Claim> claims = ClaimRules.claimsOf(store, live.id());
            int held = (int) claims.stream().filter(claim -> claim.token() > 0).count();
            return new SessionView(
                    live.id(),
                    client.map(SessionRules.Client::description).orElse(""),
                    client.map(SessionRules.Client::openedAt).orElse(0L),
                    live.timeout(),
                    live.expiresAt() - store.now(),
                    RevocationRules.isRevoked(store, live.id()),
                    held,
                    claims.size() - held);
        }

        @Override
        public Optional<Instant> openedAt() {
            return openedMillis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(openedMillis));
        }

        @Override
        public Duration timeout() {
            return Duration.ofMillis(timeoutMillis);
        }

        @Override
        public Duration expiresIn() {
            return Duration.ofMillis(leftMillis);
        }
    }

    record ClaimView(SessionView session, long token, boolean isExclusive, int permits, String owner, boolean isRevoked)
            implements ClaimInfo {
        static ClaimView of(RecipeState store, ClaimRules.Claim claim, SessionView session) {
            boolean isRevoked = session.isRevoked() || RevocationRules.isEvicted(store, claim.key());
            if (!(claim.resource() instanceof PermitRules.Permits permits)) {
                return new ClaimView(session, claim.token(), false, 1, "", isRevoked);
            }
            return new ClaimView(
                    session,
                    claim.token(),
                    permits.count() >= permits.limit(store),
                    permits.name().startsWith("semaphore/") ? permits.count() : 1,
                    FencedLock.givenName(permits.owner()),
                    isRevoked);
        }
    }

    record ListSessions(long from) implements Query<Sessions> {
        @Override
        public Sessions answer(RecipeState store) {
            Iterator<SessionRules.Live> rest = store.table(SessionRules.Live.class)
                    .named(RowKey.of(from, 0))
                    .iterator();
            List<SessionView> sessions = new ArrayList<>();
            while (rest.hasNext() && sessions.size() < PAGE_COUNT) {
                sessions.add(SessionView.of(store, rest.next()));
            }
            return new Sessions(
                    List.copyOf(sessions), rest.hasNext() ? rest.next().id() : 0);
        }

        @Override
        public List<String> touched() {
            return List.of(RecipeAccess.ALL_NAMES);
        }
    }

    /** @param next where the next page begins; 0 if there is none */
    record Sessions(List<SessionView> sessions, long next) implements RecipeMessage {}

    record ListClaims(String name) implements Query<Line> {
        @Override
        public Line answer(RecipeState store) {
            Map<Long, SessionView> sessions = new HashMap<>();
            Function<ClaimRules.Claim, ClaimView> view = claim -> ClaimView.of(
                    store,
                    claim,
                    sessions.computeIfAbsent(
                            claim.session(),
                            id -> SessionView.of(
                                    store, SessionRules.find(store, id).orElseThrow())));
            List<ClaimRules.Claim> holders = ClaimRules.holders(store, name);
            List<ClaimRules.Claim> waiters = ClaimRules.waiters(store, name).toList();
            return new Line(
                    holders.stream().limit(MOST_CLAIMS).map(view).toList(),
                    waiters.stream().limit(MOST_CLAIMS).map(view).toList(),
                    holders.size(),
                    waiters.size());
        }

        @Override
        public List<String> touched() {
            return List.of(name);
        }
    }

    record Line(List<ClaimView> holding, List<ClaimView> waiting, int holderCount, int waiterCount)
            implements RecipeMessage, Claims {
        @Override
        public List<ClaimInfo> holders() {
            return List.copyOf(holding);
        }

        @Override
        public List<ClaimInfo> waiters() {
            return List.copyOf(waiting);
        }
    }
}
