package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.recipes.LinearizableRecipesTest.Round;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Mono;

/** The rounds of {@link LinearizableRecipesTest} that use several keys of a map. Each written value is unique. */
final class MapRounds {
    private static final String NOTHING = RecipeHistory.NOTHING;
    private static final List<String> KEYS = List.of("a", "b/1", "b/2", "c");

    private final RandomGenerator random;
    private final Mono<Long> aWhile;

    MapRounds(RandomGenerator random, Mono<Long> aWhile) {
        this.random = random;
        this.aWhile = aWhile;
    }

    /** Transactions on what a page has shown, and sizes of prefixes. */
    Round transactions(RecipeHistory<Map<String, Long>> history) {
        return (recipes, id) -> {
            ReplicatedMap<Long> map = recipes.map("transactions", Codec.int64());
            if (random.nextInt(4) == 0) {
                return history.read(
                        map.withPrefix("b/").size(),
                        all -> all.keySet().stream()
                                .filter(key -> key.startsWith("b/"))
                                .count());
            }
            Mono<MapPage<Long>> page = map.page(10).cache();
            return history.read(page.map(read -> valuesOf(read.entries())), all -> all)
                    .then(aWhile)
                    .then(page)
                    .flatMap(read -> change(history, recipes.transaction(), map, read.entries(), id));
        };
    }

    private Mono<Boolean> change(
            RecipeHistory<Map<String, Long>> history,
            MapTransaction transaction,
            ReplicatedMap<Long> map,
            Map<String, Versioned<Long>> read,
            long id) {
        int place = random.nextInt(KEYS.size());
        String checked = KEYS.get(random.nextInt(KEYS.size()));
        List<String> put = List.of(KEYS.get(place), KEYS.get((place + 1) % KEYS.size()));
        String removed = KEYS.get((place + 2) % KEYS.size());
        Versioned<Long> old = read.get(checked);
        if (old == null) {
            transaction.ifAbsent(map, checked);
        } else if (random.nextBoolean()) {
            transaction.ifVersion(map, checked, old.version());
        } else {
            transaction.ifValue(map, checked, old.value());
        }
        transaction.put(map, put.get(0), id).putEphemeral(map, put.get(1), id).remove(map, removed);
        Predicate<Map<String, Long>> isMet = all -> Objects.equals(all.get(checked), old == null ? null : old.value());
        return history.write(
                "if " + checked + " is " + old + ", put " + id + " in " + put + " and remove " + removed,
                transaction.commit().hasElement(),
                isMet::test,
                all -> {
                    Map<String, Long> next = new TreeMap<>(all);
                    put.forEach(key -> next.put(key, id));
                    next.remove(removed);
                    return isMet.test(all) ? next : all;
                });
    }

    /** Each round has a session of its own, and closes it. The state is the value of one key. */
    Round ephemeralKeys(RecipeHistory<Object> history, Supplier<Recipes> newRecipes) {
        return (recipes, id) -> {
            ReplicatedMap<Long> shared = recipes.map("ephemeral", Codec.int64());
            Recipes own = newRecipes.get();
            ReplicatedMap<Long> map = own.map("ephemeral", Codec.int64());
            Mono<?> write = switch (random.nextInt(4)) {
                case 0 -> history.write("put " + -id, map.put("k", -id).then(), now -> NOTHING, now -> -id);
                case 1 -> history.write("bind " + id, map.putEphemeral("k", id).then(), now -> NOTHING, now -> id);
                default ->
                    history.write(
                            "bind " + id + " if absent",
                            map.putEphemeralIfAbsent("k", id).hasElement(),
                            NOTHING::equals,
                            now -> now.equals(NOTHING) ? id : now);
            };
            // A close that fails leaves the session to its expiry, so its completion says nothing about the key.
            Mono<Void> close = own.close()
                    .doFirst(() -> history.begin("close " + id, now -> NOTHING, now -> id.equals(now) ? NOTHING : now));
            return write.onErrorComplete(RecipeClient::mayPass)
                    .then(aWhile)
                    .then(close)
                    .then(history.read(shared.get("k").map(Versioned::value), now -> now));
        };
    }

    /**
     * The network delays a holder's write, often beyond its turn. It must not land in the turn of another holder.
     *
     * @param network takes the write past the client's own check of the lease
     */
    Round fencedWrites(RecipeHistory<Object> history, RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> network) {
        return (recipes, id) -> {
            ReplicatedMap<Long> map = recipes.map("fenced", Codec.int64());
            Mono<Object> read =
                    history.read(map.get("k").<Object>map(Versioned::value).defaultIfEmpty(NOTHING), now -> now);
            Mono<Object> turn = read.delayUntil(before -> aWhile.then(read)
                    .doOnNext(after -> assertThat(after).as("fenced").isEqualTo(before)));
            return recipes.lock("fenced").guard(lease -> {
                Mono<RecipeMessage> write = network.submit(new TransactionRules.Commit(
                        lease.session().id(),
                        List.of(new TransactionRules.Held(
                                "lock/fenced", lease.session().id(), lease.claim(), lease.token())),
                        List.of(),
                        List.of(new TransactionRules.Put("map/fenced", "k", map.encode(id), 0, false))));
                return turn.doOnNext(unchanged -> send(history, id, aWhile.then(write)))
                        .then(aWhile);
            });
        };
    }

    private static void send(RecipeHistory<Object> history, long id, Mono<RecipeMessage> write) {
        AtomicBoolean isRefused = new AtomicBoolean();
        history.write(
                        "write " + id,
                        write.doOnNext(answer -> isRefused.set(((MessageTypes.Numeric) answer).value() < 0))
                                .then(),
                        now -> NOTHING,
                        now -> isRefused.get() ? now : id)
                .onErrorComplete(RecipeClient::mayPass)
                .subscribe();
    }

    private static Map<String, Long> valuesOf(Map<String, Versioned<Long>> entries) {
        Map<String, Long> values = new TreeMap<>();
        entries.forEach((key, entry) -> values.put(key, entry.value()));
        return values;
    }
}
