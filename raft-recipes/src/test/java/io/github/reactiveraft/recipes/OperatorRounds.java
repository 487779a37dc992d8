package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.recipes.LinearizableRecipesTest.Round;
import io.github.reactiveraft.recipes.MessageTypes.Numeric;
import io.github.reactiveraft.test.RaftCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** The rounds of {@link LinearizableRecipesTest} for what operators see and do, each with its sequential model. */
final class OperatorRounds {

    /** So many rounds in a row are about the same lock or session. */
    private static final int ROUNDS_EACH = 150;

    private static final int SESSION_COUNT = 15;

    private final RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private final RandomGenerator random;
    private final RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> plainClient;

    OperatorRounds(RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster, RandomGenerator random) {
        this.cluster = cluster;
        this.random = random;
        this.plainClient = cluster.backgroundClient("holder");
    }

    /** Each lock is free (0), held (1) or revoked (2). A revoked lock outlasts the test. */
    Round revokedLocks(RecipeHistory<Map<Long, Integer>> history) {
        SessionRules.Id holder = openForLong();
        return (recipes, id) -> {
            long number = id / ROUNDS_EACH;
            RecipeName name = RecipeName.of("lock", "q" + number);
            RecipeAdmin admin = recipes.admin();
            Function<Map<Long, Integer>, Integer> stage = all -> all.getOrDefault(number, 0);
            Function<Mono<Revocation>, Mono<?>> revoke = call -> history.write(
                    "revoke " + number, call.hasElement(), all -> stage.apply(all) > 0, advance(number, 1, 2));
            // Sent as a plain claim, because a client would give up one that is revoked before it has the answer.
            Mono<Boolean> hold = plainClient
                    .submit(new ClaimRules.Acquire(holder, id, PermitRules.Permits.of(name.stored(), 1, 1, ""), false))
                    .map(token -> !token.equals(Numeric.NONE));
            return switch (random.nextInt(6)) {
                case 0, 1 -> history.write("hold " + number, hold, all -> stage.apply(all) == 0, advance(number, 0, 1));
                case 2 -> revoke.apply(admin.revoke(name));
                case 3 ->
                    admin.claims(name)
                            .flatMapIterable(Claims::holders)
                            .next()
                            .flatMap(held -> revoke.apply(admin.revoke(name, held.token())));
                default ->
                    history.read(
                            admin.claims(name)
                                    .map(claims -> claims.holders().stream()
                                            .mapToInt(claim -> claim.isRevoked() ? 2 : 1)
                                            .sum()),
                            stage);
            };
        };
    }

    /** Each session is live (0), revoked (1) or ended (2). */
    Round revokedSessions(RecipeHistory<Map<Long, Integer>> history) {
        List<Long> sessions = Stream.generate(() -> openForLong().index())
                .limit(SESSION_COUNT)
                .toList();
        return (recipes, id) -> {
            long session = sessions.get((int) (id / ROUNDS_EACH % SESSION_COUNT));
            RecipeAdmin admin = recipes.admin();
            Function<Map<Long, Integer>, Integer> stage = all -> all.getOrDefault(session, 0);
            return switch (random.nextInt(6)) {
                case 0 ->
                    history.write(
                            "end " + session,
                            admin.unsafeEndSession(session).hasElement(),
                            all -> stage.apply(all) < 2,
                            all -> with(all, session, 2));
                case 1, 2 ->
                    history.write(
                            "revoke " + session,
                            admin.revokeSession(session).hasElement(),
                            all -> stage.apply(all) < 2,
                            advance(session, 0, 1));
                default ->
                    history.read(
                            admin.sessions()
                                    .filter(info -> info.id() == session)
                                    .map(info -> info.isRevoked() ? 1 : 0)
                                    .single(2),
                            stage);
            };
        };
    }

    /** No handler ends, so each item that was offered is in exactly one of the two queues. */
    Round deadLetters(RecipeHistory<Long> history, Mono<Long> aWhile) {
        return (recipes, id) -> {
            DelayedQueue<Long> queue = recipes.queue("r/jobs", Codec.int64());
            Mono<Long> total = recipes.admin()
                    .names("queue", "r/")
                    .map(NameInfo::entryCount)
                    .reduce(0L, Long::sum);
            return history.write("offer " + id, queue.offer(id).then(), sum -> RecipeHistory.NOTHING, sum -> sum + 1)
                    .thenMany(queue.withDeliveryLimit(1, recipes.queue("r/dead", Codec.int64()))
                            .consume(Duration.ZERO, item -> Mono.never())
                            .takeUntilOther(aWhile))
                    .then(history.read(total, sum -> sum));
        };
    }

    Round quota(RecipeHistory<Long> history) {
        return (recipes, id) -> {
            long bytes = QuotaRules.DEFAULT_BYTES + id;
            Mono<RecipeMessage> told =
                    plainClient.submit(new QuotaRules.Announce(new QuotaRules.Share("n1", bytes), List.of("n1")));
            return random.nextBoolean()
                    ? history.write("quota " + bytes, told, quota -> new Numeric(bytes), quota -> bytes)
                    : history.read(recipes.admin().usage().map(RecipeUsage::quotaBytes), quota -> quota);
        };
    }

    private SessionRules.Id openForLong() {
        SessionRules.Open open = new SessionRules.Open(Limits.LONGEST_SESSION.toMillis());
        return cluster.submit(new SessionRules.OpenAs(open, ""))
                .cast(SessionRules.Id.class)
                .blockOptional()
                .orElseThrow();
    }

    private static UnaryOperator<Map<Long, Integer>> advance(long number, int from, int to) {
        return all -> all.getOrDefault(number, 0) == from ? with(all, number, to) : all;
    }

    private static Map<Long, Integer> with(Map<Long, Integer> all, long number, int stage) {
        Map<Long, Integer> next = new HashMap<>(all);
        next.put(number, stage);
        return next;
    }
}
