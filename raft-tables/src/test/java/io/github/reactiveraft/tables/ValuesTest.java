package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON of each supported type. It is in logs and snapshots, so the expected texts here must never change. */
class ValuesTest {

    enum Colour {
        RED,
        @StoredAs("GREY")
        GRAY
    }

    sealed interface Payment {
        record Card(String number) implements Payment {}

        record Cash() implements Payment {}
    }

    @SuppressWarnings("ArrayRecordComponent")
    record Scalars(
            boolean flag,
            char letter,
            byte tiny,
            short small,
            int number,
            Long large,
            float rough,
            double fine,
            BigDecimal price,
            BigInteger huge,
            UUID id,
            byte[] bytes,
            String text) {}

    record Times(
            Instant at,
            Duration took,
            Period every,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Year year,
            YearMonth month,
            ZoneId zone) {}

    record Nested(
            List<Optional<Colour>> colours, Set<Integer> numbers, Map<Colour, Payment> payments, Set<Payment> kinds) {}

    record Loose(
            @StoredAs("old") String renamed,
            Optional<String> maybe,
            @Nullable String note,
            @Default("7") int count,
            @Default("[]") List<String> tags) {}

    record Tree(Set<Tree> children) {}

    record Dated(List<Inner> inner) {
        record Inner(StringBuilder when) {}
    }

    record Numbers(
            @Default("0") double fine,
            @Default("0") BigDecimal price,
            @Default("{}") Map<String, Integer> counts) {}

    private static String json(Object value) {
        JsonType type = TypeMapper.of(value.getClass());
        byte[] json = type.encode(value, Scope.LENIENT);
        assertThat(type.decode(json)).usingRecursiveComparison().isEqualTo(value);
        return Json.text(json).replace('"', '\'');
    }

    private static Object read(Class<?> type, String json) {
        return Json.read(
                Json.utf8(json.replace('\'', '"')), in -> TypeMapper.of(type).readNamed(in, Scope.STRICT));
    }

    @Test
    void scalarsHaveFixedBytes() {
        Scalars value = new Scalars(
                true,
                'é',
                (byte) -1,
                (short) 2,
                3,
                Long.MIN_VALUE,
                0.1f,
                2.0E-3 + Double.parseDouble("2E23"),
                new BigDecimal("1.50"),
                BigInteger.TEN.pow(30),
                new UUID(1, 2),
                new byte[] {0, -1},
                "a/\n\u0001\uD83D\uDE00\uD800");

        assertThat(json(value))
                .isEqualTo("{'bytes':'AP8=','fine':2.0E23,'flag':true,'huge':1000000000000000000000000000000,"
                        + "'id':'00000000-0000-0001-0000-000000000002','large':-9223372036854775808,'letter':'é','number':3,"
                        + "'price':1.50,'rough':0.1,'small':2,'text':'a/\\n\\u0001\\uD83D\\uDE00\\uD800','tiny':-1}");
    }

    @Test
    void timesAreReadBackAlsoAtTheirLimits() {
        LocalDateTime local = LocalDateTime.of(2030, 10, 27, 2, 30);
        ZoneId berlin = ZoneId.of("Europe/Berlin");

        assertThat(json(new Times(
                        Instant.MAX,
                        Duration.ofMillis(-1),
                        Period.ofDays(3),
                        LocalDate.MIN,
                        LocalTime.NOON,
                        local,
                        local.atOffset(ZoneOffset.UTC),
                        local.atZone(berlin).withLaterOffsetAtOverlap(),
                        Year.of(12),
                        YearMonth.of(10_000, 1),
                        berlin)))
                .isEqualTo(
                        "{'at':'+1000000000-12-31T23:59:59.999999999Z','day':'-999999999-01-01','every':'P3D',"
                                + "'local':'2030-10-27T02:30','month':'10000-01','offset':'2030-10-27T02:30Z','time':'12:00',"
                                + "'took':'PT-0.001S','year':'12','zone':'Europe/Berlin','zoned':'2030-10-27T02:30+01:00[Europe/Berlin]'}");
    }

    @Test
    void setsAndMapsAreWrittenInOneOrder() {
        Nested value = new Nested(
                List.of(Optional.of(Colour.GRAY), Optional.empty()),
                Set.of(10, -1, 9),
                Map.of(Colour.RED, new Payment.Cash(), Colour.GRAY, new Payment.Card("1")),
                Set.of(new Payment.Cash(), new Payment.Card("2")));

        assertThat(json(value))
                .isEqualTo("{'colours':['GREY',null],'kinds':[{'Card':{'number':'2'}},{'Cash':{}}],"
                        + "'numbers':[-1,9,10],'payments':{'GREY':{'Card':{'number':'1'}},'RED':{'Cash':{}}}}");
    }

    @Test
    void absentFieldsAndDefaultsAreLeftOut() {
        assertThat(json(new Loose("a", Optional.empty(), null, 7, List.of()))).isEqualTo("{'old':'a'}");
        assertThat(json(new Loose("a", Optional.of("b"), "c", 0, List.of("d"))))
                .isEqualTo("{'count':0,'maybe':'b','note':'c','old':'a','tags':['d']}");
        assertThat(read(Loose.class, "{'old':'a','maybe':null,'count':'8'}"))
                .isEqualTo(new Loose("a", Optional.empty(), null, 8, List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {}                           | Loose.old: the field is missing
            {'old':null}                 | Loose.old: the field is missing
            {'old':1}                    | Loose.old: expected a string, but found '1'
            {'old':'a','count':1.5}      | Loose.count: '1.5' is not a valid int
            {'old':'a','count':3000000000} | Loose.count: '3000000000' is not a valid int
            {'old':'a','tags':['b',null]} | Loose.tags[1]: expected a string, but found 'null'
            {'old':'a','old':'b'}        | Loose: the field 'old' occurs twice
            {'old':'a','cuont':1}        | Loose: there is no field 'cuont', only [old, maybe, note, count, tags]
            {'old':'a'} {}               | more text follows the JSON value
            {'old':'a'                   | invalid JSON: Unexpected end-of-input: expected close marker for Object
            []                           | Loose: expected an object, but found '['
            ``                           | Loose: expected an object, but found nothing
            """)
    void mistakesInJsonAreNamed(String json, String message) {
        assertThatThrownBy(() -> read(Loose.class, json))
                .isInstanceOf(InvalidValueException.class)
                .hasMessage(message);
    }

    @Test
    void zoneOrCurrencyOfANewerJdkNamesTheRemedy() {
        assertThatThrownBy(() -> read(ZoneId.class, "'Europe/Atlantis'"))
                .hasMessageEndingWith("This JDK does not know that time zone; if it is a new one, update the JDK");
        assertThatThrownBy(() -> read(ZonedDateTime.class, "'2027-01-31T19:30+01:00[Europe/Atlantis]'"))
                .hasMessageContaining("does not know that time zone");
        assertThatThrownBy(() -> read(Currency.class, "'QQQ'")).hasMessageContaining("does not know that currency");

        assertThatThrownBy(() -> read(ZonedDateTime.class, "'2027-13-31T19:30+01:00[Europe/Paris]'"))
                .hasMessageNotContaining("JDK");
        assertThatThrownBy(() -> read(ZonedDateTime.class, "'Jan/31/2027'")).hasMessageNotContaining("JDK");
        assertThatThrownBy(() -> read(ZoneId.class, "'2027/01/31'")).hasMessageNotContaining("JDK");
        assertThatThrownBy(() -> read(Currency.class, "'euro'")).hasMessageNotContaining("JDK");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'fine':1e999}",
                "{'fine':'NaN'}",
                "{'price':1e999999999}",
                "{'counts':{'a':1,'a':2}}",
                "{'counts':{'\\uD800':1}}",
                "{'fine':"
            })
    void whatCouldNotBeWrittenAgainIsNotRead(String json) {
        assertThatThrownBy(() -> read(Numbers.class, json)).isInstanceOf(InvalidValueException.class);
    }

    @Test
    void longestKeyOfAMapIsReadBack() {
        for (String unit : List.of("\u0001", "€", "\uD83D\uDE00")) {
            String key = unit.repeat(512 / unit.length());

            assertThat(json(new Numbers(0, BigDecimal.ZERO, Map.of(key, 1)))).endsWith("':1}}");
            assertThatThrownBy(() -> json(new Numbers(0, BigDecimal.ZERO, Map.of(key + "x", 1))))
                    .hasMessageContaining("at most 512 chars");
        }
    }

    @Test
    void nestingIsLimitedInBothDirections() {
        Tree tree = new Tree(Set.of());
        for (int depth = 1; depth < 32; depth++) {
            tree = new Tree(Set.of(tree));
        }
        Tree deeper = new Tree(Set.of(tree));
        JsonType type = TypeMapper.of(Tree.class);

        assertThat(type.decode(type.encode(tree, Scope.LENIENT))).hasToString(tree.toString());
        assertThatThrownBy(() -> json(deeper))
                .isInstanceOf(InvalidValueException.class)
                .hasMessageContaining("nesting depth");
        assertThatThrownBy(() -> read(Tree.class, "{'children':[".repeat(10_000)))
                .isInstanceOf(InvalidValueException.class)
                .hasMessageContaining("nesting depth");
    }

    record Unhashable(int number) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Unhashable that && number == that.number;
        }

        @Override
        public int hashCode() {
            throw new AssertionError("Equal hash codes would take quadratic time");
        }
    }

    record Crowd(Set<Unhashable> all) {}

    @Test
    void setOfRecordsUsesNoHashCodes() {
        Set<Unhashable> all = ((Crowd) read(Crowd.class, "{'all':[{'number':2},{'number':1},{'number':2}]}")).all();

        assertThat(List.copyOf(all)).containsExactly(new Unhashable(2), new Unhashable(1));
        assertThat(Stream.of(new Unhashable(1), new Unhashable(3), "text").map(all::contains))
                .containsExactly(true, false, false);
    }

    @Test
    void nameOfAClassIsNoSubtype() {
        assertThatThrownBy(() -> read(Payment.class, "{'java.lang.Runtime':{}}"))
                .hasMessage("Payment: 'java.lang.Runtime' is not one of [Card, Cash]");
    }

    @Test
    void unsupportedTypeNamesItsField() {
        assertThatThrownBy(() -> Service.named("s").table(Table.of("t", String.class, Dated.class)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(
                        "The table t: Dated.inner: Inner.when: java.lang.StringBuilder is not supported; use a record");
    }
}
