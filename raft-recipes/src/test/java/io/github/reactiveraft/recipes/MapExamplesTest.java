package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What docs/recipes/maps.md shows about parts of maps, transactions, ephemeral keys and caches. */
class MapExamplesTest extends RecipesFixture {

    private Recipes recipes;
    private ReplicatedMap<String> settings;

    @BeforeEach
    void fill() {
        recipes = first.recipes;
        settings = recipes.map("settings", Codec.utf8());
        run(Flux.just("colour", "mail/host", "mail/port").flatMap(key -> settings.put(key, "green")));
    }

    @Test
    void partsAreReadCountedAndPaged() {
        // snippet: parts
        ReplicatedMap<String> mail = settings.withPrefix("mail/");
        Flux<String> keys = mail.entries().map(Map.Entry::getKey);
        Mono<Long> count = mail.size();
        Flux<MapChange<String>> colours = settings.only("colour").watch();
        // end
        Optional<String> cursor = await(mail.page(1)).cursor();
        // snippet: page
        Mono<MapPage<String>> page = cursor.map(mail::after).orElse(mail).page(50);
        // end

        verify(keys).expectNext("mail/host", "mail/port").verifyComplete();
        assertThat(await(count)).isEqualTo(2);
        assertThat(await(colours.next()).value()).contains("green");
        assertThat(await(page).entries()).containsOnlyKeys("mail/port");
    }

    @Test
    void transactionsMoveAKeyAndWriteUnderALock() {
        // snippet: transaction
        Mono<Long> renamed = settings.get("colour")
                .flatMap(old -> recipes.transaction()
                        .ifVersion(settings, "colour", old.version())
                        .ifAbsent(settings, "theme/colour")
                        .remove(settings, "colour")
                        .put(settings, "theme/colour", old.value())
                        .commit());
        // end
        // snippet: fenced
        Mono<Long> written = recipes.lock("migration")
                .guard(lease -> recipes.transaction()
                        .ifHeld(lease)
                        .put(settings, "schema", "42")
                        .commit());
        // end

        assertThat(await(renamed)).isEqualTo(await(settings.get("theme/colour")).version());
        assertThat(await(written)).isEqualTo(await(settings.get("schema")).version());
    }

    @Test
    void aKeyIsKeptAndAMapIsCached() {
        // snippet: ephemeral
        ReplicatedMap<String> workers = recipes.map("workers", Codec.utf8());
        Disposable listed = workers.keepEphemeral("worker-3", "10.0.0.7:8080").subscribe();
        // end
        // snippet: cache
        Mono<MapCache<String>> opening = settings.cache();
        // end
        MapCache<String> cache = await(opening);
        // snippet: cached
        String colour = cache.get("colour").map(Versioned::value).orElse("grey");
        Flux<Boolean> isCurrent = cache.updates().map(MapCache::isCurrent).distinctUntilChanged();
        // end
        settle();

        assertThat(colour).isEqualTo("green");
        assertThat(await(isCurrent.next())).isTrue();
        assertThat(await(workers.size())).isOne();
        listed.dispose();
    }
}
