package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.recipes.LinearizableRecipesTest.Round;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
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

    /** A holder sends its write and releases without waiting. The write must not land in another holder's turn. */
    Round fencedWrites(RecipeHistory<Object> history) {
        return (recipes, id) -> {
            ReplicatedMap<Long> map = recipes.map("fenced", Codec.int64());
            return recipes.lock("fenced").guard(lease -> {
                Mono<Object> read =
                        history.read(map.get("k").<Object>map(Versioned::value).defaultIfEmpty(NOTHING), now -> now);
                Mono<Long> write =
                        recipes.transaction().ifHeld(lease).put(map, "k", id).commit();
                return read.delayUntil(before -> aWhile.then(read)
                                .doOnNext(after -> assertThat(after).isEqualTo(before)))
                        .doOnNext(unchanged -> send(history, id, write));
            });
        };
    }

    private static void send(RecipeHistory<Object> history, long id, Mono<Long> write) {
        Consumer<Object> end = history.begin("write " + id, now -> NOTHING, now -> id);
        write.onErrorComplete(failure -> failure instanceof LeaseLostException || RecipeClient.mayPass(failure))
                .subscribe(version -> end.accept(NOTHING));
    }

    static Map<String, Long> valuesOf(Map<String, Versioned<Long>> entries) {
        Map<String, Long> values = new TreeMap<>();
        entries.forEach((key, entry) -> values.put(key, entry.value()));
        return values;
    }
}
