package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** Prefixes, ranges, pages and sizes. */
class MapPartsTest extends RecipesFixture {

    /** They include both ends of the surrogates and the greatest character, where a prefix has no simple successor. */
    private static final List<String> LETTERS =
            List.of("\0", "a", "b", "\ud7ff", "\ud800\udfff", "\udbff\udfff", "\ue000", "\uffff");

    @Test
    void everyRangeHasTheKeysThatASortedSetHas() {
        HandFedMachine state = new HandFedMachine();
        RandomGenerator random = new SplittableRandom(1);
        NavigableSet<String> keys = new TreeSet<>();
        IntStream.range(0, 200).forEach(n -> keys.add(word(random, 3)));
        for (String map : List.of("l", "m", "m\0")) {
            keys.forEach(key -> state.apply(new MapRules.Put(map, key, MapRules.ANY, EncodedValue.EMPTY, 0)));
        }

        for (int round = 0; round < 500; round++) {
            KeyRange range = new KeyRange(word(random, 2), word(random, 2), random.nextBoolean(), word(random, 2));
            List<String> expected = keys.stream()
                    .filter(key -> key.startsWith(range.prefix()) && key.compareTo(range.from()) >= 0)
                    .filter(key -> !range.hasEnd() || key.compareTo(range.before()) < 0)
                    .toList();
            MapRangeRules.Read read = Schema.CODEC.read(
                    ByteBuffer.wrap(Schema.CODEC.encode(new MapRangeRules.Read("m", range, 5))),
                    MapRangeRules.Read.class);

            MapRules.Page page = state.ask(read);

            assertThat(page.entries().stream().map(MapRules.Stored::text))
                    .containsExactlyElementsOf(expected.stream().limit(5).toList());
            assertThat(page.hasMore()).isEqualTo(expected.size() > 5);
            assertThat(LegacyMapRanges.cut(state.ask(LegacyMapRanges.wider(read)), read))
                    .isEqualTo(page);
            assertThat(state.ask(new MapRangeRules.Count("m", range)).value()).isEqualTo(expected.size());
        }
    }

    @Test
    void keysThatWaitForTheirRemovalAreNotCounted() {
        HandFedMachine state = new HandFedMachine();
        for (int n = 0; n < 2_500; n++) {
            state.apply(new MapRules.Put(n % 2 == 0 ? "m" : "n", "k" + n, MapRules.ANY, EncodedValue.EMPTY, 5));
        }
        state.pass(5);
        state.apply(new MapRules.Put("m", "stays", MapRules.ANY, EncodedValue.EMPTY, 5));

        assertThat(Stream.of("", "s", "k")
                        .map(prefix -> new MapRangeRules.Count("m", KeyRange.ALL.withPrefix(prefix)))
                        .map(count -> state.ask(count).value()))
                .containsExactly(1L, 1L, 0L);
    }

    @Test
    void partsNarrowEachOther() {
        ReplicatedMap<String> map = filled("a", "b/1", "b/2", "b/3", "c");

        assertThat(keysOf(map.withPrefix("b/"))).containsExactly("b/1", "b/2", "b/3");
        assertThat(keysOf(map.withPrefix("b/").after("b/1").from("a"))).containsExactly("b/2", "b/3");
        assertThat(keysOf(map.from("b/2").before("c").before("d"))).containsExactly("b/2", "b/3");
        assertThat(keysOf(map.withPrefix("b/2").withPrefix("b"))).containsExactly("b/2");
        assertThat(keysOf(map.only("b/"))).isEmpty();
        assertThat(keysOf(map.from("c").before("a"))).isEmpty();
        assertThat(keysOf(map.before(""))).isEmpty();
        assertThat(await(map.size())).isEqualTo(5);
        assertThat(await(map.withPrefix("b").size())).isEqualTo(3);
    }

    @Test
    void aKeyWithoutItsPrefixIsAnError() {
        ReplicatedMap<String> part = filled("x").withPrefix("b/");

        Stream.of(
                        part.get("x"),
                        part.put("x", ""),
                        part.remove("x"),
                        part.remove("x", 1),
                        part.putEphemeral("x", ""),
                        part.keepEphemeral("x", ""),
                        first.recipes.transaction().ifAbsent(part, "x").commit())
                .forEach(call -> verify(call)
                        .verifyErrorSatisfies(error -> assertThat(error)
                                .isInstanceOf(IllegalArgumentException.class)
                                .hasMessageContainingAll("key 'x' is outside", "start with 'b/'")));
        assertThatIllegalArgumentException().isThrownBy(() -> part.withPrefix("x"));
        assertThatIllegalArgumentException().isThrownBy(() -> part.only("x"));
        verify(part.page(0)).verifyErrorMessage("The size of a page must be 1 to 1000, but is 0");
    }

    @Test
    void aCursorOutlastsTheRemovalOfItsKey() {
        String longest = "b".repeat(Limits.TEXT_LENGTH);
        ReplicatedMap<String> map = filled("a", longest, "c", "d");

        MapPage<String> page = await(map.page(2));
        await(map.remove(longest));
        MapPage<String> last = await(map.after(page.cursor().orElseThrow()).page(2));

        assertThat(page.entries().keySet()).containsExactly("a", longest);
        assertThat(last.entries().keySet()).containsExactly("c", "d");
        assertThat(last.cursor()).isEmpty();
    }

    @Test
    void largeValuesShortenAPageButNotTheEntries() {
        ReplicatedMap<String> map = filled("a", "c");
        run(Flux.just("b1", "b2", "b3").concatMap(key -> map.put(key, "x".repeat(150_000))));

        assertThat(await(map.withPrefix("b").page(10)).cursor()).contains("b2");
        assertThat(keysOf(map.withPrefix("b"))).containsExactly("b1", "b2", "b3");
    }

    @Test
    void aWatchOfAPartNeitherEmitsNorDecodesOtherKeys() {
        ReplicatedMap<String> texts = filled("n", "n/text");
        ReplicatedMap<Long> numbers = first.recipes.map("m", Codec.int64());
        await(numbers.put("n", 1L));

        List<MapChange<Long>> seen = inBackground(numbers.only("n").watch());
        run(texts.put("n/text", "again").then(numbers.put("n", 2L)).then(numbers.remove("n")));
        settle();

        assertThat(seen).map(change -> change.value().orElse(0L)).containsExactly(1L, 2L, 0L);
    }

    private ReplicatedMap<String> filled(String... keys) {
        ReplicatedMap<String> map = first.recipes.map("m", Codec.utf8());
        run(Flux.just(keys).flatMap(key -> map.put(key, "text")));
        return map;
    }

    private List<String> keysOf(ReplicatedMap<String> part) {
        return await(part.entries().map(Map.Entry::getKey).collectList());
    }

    private static String word(RandomGenerator random, int longest) {
        return random.ints(random.nextInt(longest + 1), 0, LETTERS.size())
                .mapToObj(LETTERS::get)
                .collect(Collectors.joining());
    }
}
