package io.github.reactiveraft.tables.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.StoredAs;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Plain JSON is only a shortcut: wherever it has an answer, Jackson has the same one. */
class PlainJsonTest {

    private static final JsonType TYPE = TypeMapper.of(Everything.class);
    private static final String ORDINARY_CHARS = "az09 ,:{}[]/?\u007f\u00e4\u07ff\u0800\u20ac\uffff";
    private static final String ODD_CHARS = "\"\\\n\u0000\u001f\ufffd\ud83d\ude00";
    private static final long[] NUMBERS = {
        0, -1, 10, Integer.MAX_VALUE, Integer.MIN_VALUE, 999_999_999_999_999_999L, Long.MIN_VALUE
    };

    private final RandomGenerator random = new SplittableRandom(1);

    enum Colour {
        RED,
        @StoredAs("GR\u00dcN")
        GREEN
    }

    record Tree(List<Tree> children) {}

    record Everything(
            String text,
            @StoredAs("\u00e4\ud835\udc00") int number,
            long large,
            short small,
            boolean flag,
            double fine,
            BigDecimal price,
            Colour colour,
            Optional<Instant> at,
            @Nullable String note,
            @Default("10") long amount,
            List<Optional<String>> list,
            @Default("[]") Set<Integer> set,
            Tree tree) {

        Everything {
            if (number == 11) {
                throw new IllegalArgumentException("Not 11");
            }
        }
    }

    /** Its equals does not expect null. */
    record Careless(int number) {
        @Override
        @SuppressWarnings({"EqualsGetClass", "NullAway"})
        public boolean equals(Object other) {
            return other.getClass() == Careless.class;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Holder(Careless careless) {}

    @Test
    void neitherWayComparesAValueWithNull() {
        JsonType type = TypeMapper.of(Holder.class);
        Holder holder = new Holder(new Careless(1));

        assertThat(type.encodeAny(holder, Scope.LENIENT)).isEqualTo(type.encodePlain(holder));
    }

    private String text() {
        String chars = random.nextInt(12) == 0 ? ORDINARY_CHARS + ODD_CHARS : ORDINARY_CHARS;
        return random.ints(random.nextInt(6), 0, chars.length())
                .mapToObj(i -> chars.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private long number() {
        return NUMBERS[random.nextInt(NUMBERS.length)];
    }

    private static Tree tree(int depth) {
        return new Tree(depth == 0 ? List.of() : List.of(tree(depth - 1), tree(0)));
    }

    private Everything value() {
        return new Everything(
                text(),
                (int) number(),
                number(),
                (short) number(),
                random.nextBoolean(),
                random.nextBoolean() ? -0.0 : random.nextGaussian() * number(),
                BigDecimal.valueOf(number(), random.nextInt(-9, 9)),
                random.nextBoolean() ? Colour.RED : Colour.GREEN,
                Optional.of(Instant.ofEpochMilli(number())).filter(any -> random.nextBoolean()),
                random.nextBoolean() ? null : text(),
                number(),
                Stream.generate(() -> Optional.of(text()).filter(any -> random.nextInt(20) > 0))
                        .limit(random.nextInt(3))
                        .toList(),
                random.nextInt(20) == 0 ? Set.of(1) : Set.of(),
                tree(random.nextInt(20) == 0 ? 20 : random.nextInt(2)));
    }

    @Test
    void writesTheBytesOfJacksonAndReadsThemBack() {
        int plainCount = 0;
        for (int i = 0; i < 3_000; i++) {
            Everything value = value();
            byte[] json = TYPE.encodeAny(value, Scope.STRICT);

            assertThat(TYPE.encode(value, Scope.STRICT)).isEqualTo(json);
            assertThat(TYPE.encodeTagged(value)).isEqualTo(Json.tagged("Everything", json));
            assertThat(TYPE.decode(json)).isEqualTo(value);
            plainCount += TYPE.encodePlain(value) != null && TYPE.decodePlain(json, false) != null ? 1 : 0;
        }
        assertThat(plainCount).as("values that took the shortcut").isBetween(1_000, 2_900);
    }

    @Test
    void acceptsNothingThatJacksonRefusesOrReadsDifferently() {
        int acceptedCount = 0;
        for (int i = 0; i < 1_000; i++) {
            byte[] whole = Json.tagged("x", TYPE.encode(value(), Scope.STRICT));
            for (int attempt = 0; attempt < 200; attempt++) {
                byte[] json = damaged(whole);
                Object plain = TYPE.decodePlain(json, true);
                if (plain != null) {
                    acceptedCount++;
                    assertThat(plain).isEqualTo(TYPE.decodeAnyTagged(json, Scope.STRICT));
                }
            }
        }
        assertThat(acceptedCount).isGreaterThan(1_000);
    }

    @Test
    void tagIsRecognisedExactlyWhenItIsRead() {
        for (String name : List.of("result", "resul", "results", "", "res\u00fclt", "r\\u0065sult")) {
            for (int attempt = 0; attempt < 1_000; attempt++) {
                byte[] json = damaged(Json.tagged(name, Json.utf8("{}")));
                if (catchThrowable(() -> Json.tagOf(json)) == null) {
                    assertThat(Json.hasTag(json, "result"))
                            .isEqualTo(Json.tagOf(json).equals("result"));
                } else {
                    assertThatThrownBy(() -> Json.hasTag(json, "result")).isInstanceOf(InvalidValueException.class);
                }
            }
        }
    }

    /** With one byte inserted, replaced or removed, or cut off. */
    private byte[] damaged(byte[] json) {
        int place = random.nextInt(json.length + 1);
        byte[] syntax = Json.utf8("019-+.Ee,:\"\\{}[] ");
        byte[] inserted = switch (random.nextInt(4)) {
            case 0 -> new byte[0];
            case 1 -> new byte[] {(byte) random.nextInt()};
            default -> new byte[] {syntax[random.nextInt(syntax.length)]};
        };
        int rest = random.nextInt(50) == 0 ? json.length : Math.min(json.length, place + random.nextInt(2));
        return Json.concat(Arrays.copyOf(json, place), inserted, Arrays.copyOfRange(json, rest, json.length));
    }

    @Test
    void nestingBeyondTheLimitIsLeftToJackson() {
        JsonType trees = TypeMapper.of(Tree.class);
        byte[] deep = Json.utf8("{\"children\":[".repeat(100_000));

        assertThatThrownBy(() -> trees.encode(tree(40), Scope.STRICT)).hasMessageContaining("nesting depth");
        assertThatThrownBy(() -> trees.decode(deep)).hasMessageContaining("nesting depth");
    }

    @Test
    void anyCharacterAtAnyPlaceOfALongTextIsTreatedAsJacksonDoes() {
        JsonType type = TypeMapper.of(String.class);
        IntStream.concat(IntStream.range(0, 0x130), IntStream.of(0x1F600)).forEach(character -> {
            for (int at = 0; at <= 40; at++) {
                String text = "a".repeat(at) + Character.toString(character) + "b".repeat(40 - at);
                byte[] json = type.encodeAny(text, Scope.LENIENT);

                assertThat(type.encode(text, Scope.LENIENT)).isEqualTo(json);
                assertThat(type.decode(json)).isEqualTo(text);
            }
        });
    }

    @Test
    void anyTextIsReadBackSoItsRowsNeedNoCheck() {
        JsonType type = TypeMapper.of(String.class);

        assertThat(type.isAlwaysReadable()).isTrue();
        assertThat(IntStream.rangeClosed(0, Character.MAX_VALUE).mapToObj(each -> "a" + (char) each))
                .allMatch(text -> type.decode(type.encode(text, Scope.LENIENT)).equals(text));
    }

    @Test
    void anyBytesAreReadBackSoTheirRowsNeedNoCheck() {
        JsonType type = TypeMapper.of(byte[].class);
        Random random = new Random(1);

        assertThat(type.isAlwaysReadable()).isTrue();
        for (int length = 0; length < 300; length++) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            assertThat(type.decode(type.encode(bytes, Scope.LENIENT))).isEqualTo(bytes);
        }
    }
}
