package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JSON as other languages write it. */
class OtherFormsTest {

    private static final Map<String, Class<?>> TYPES = Map.of(
            "long",
            Long.class,
            "Instant",
            Instant.class,
            "Offset",
            OffsetDateTime.class,
            "Local",
            LocalDateTime.class,
            "bytes",
            byte[].class,
            "UUID",
            UUID.class,
            "Locale",
            Locale.class,
            "Currency",
            Currency.class,
            "URI",
            URI.class);

    private static String canonical(String type, String json, Scope scope) {
        JsonType mapped = TypeMapper.of(Objects.requireNonNull(TYPES.get(type)));
        return Json.text(mapped.encode(mapped.decode(Json.utf8(json), scope), Scope.LENIENT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long | 100.0 | 100
            long | 1e2 | 100
            Instant | "2027-01-31 19:30:00+0000" | "2027-01-31T19:30:00Z"
            Instant | "2027-01-31 20:30:00.5+01" | "2027-01-31T19:30:00.500Z"
            Instant | "2027-01-31 19:30:00 UTC" | "2027-01-31T19:30:00Z"
            Instant | "2027-01-31T19:30Z" | "2027-01-31T19:30:00Z"
            Offset | "2027-01-31 19:30:00 -0530" | "2027-01-31T19:30-05:30"
            Local | "2027-01-31 19:30:00" | "2027-01-31T19:30"
            bytes | "-_-_" | "+/+/"
            UUID | "{00000000-0000-0001-0000-000000000002}" | "00000000-0000-0001-0000-000000000002"
            UUID | "00000000000000010000000000000002" | "00000000-0000-0001-0000-000000000002"
            Locale | "de_CH" | "de-CH"
            """)
    void isReadUnlessRelease03MustReadItToo(String type, String json, String expected) {
        assertThat(canonical(type, json, Scope.STRICT)).isEqualTo(expected);
        assertThatThrownBy(() -> canonical(type, json, Scope.STRICT.in(Scope.Form.EXACT)))
                .isInstanceOf(InvalidValueException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long | 100.5 | not a valid long
            long | 9.007199254740993e15 | not a valid long
            Instant | "2027-01-31 19:30:00" | such as 2027-01-31T19:30:00Z
            Local | "2027-01-31 19:30:00Z" | not a valid LocalDateTime
            Currency | "euro" | such as EUR
            Locale | "not a tag" | such as de-CH
            URI | "a b" | not a valid URI
            """)
    void isRefusedIfItsMeaningIsUnclear(String type, String json, String message) {
        assertThatThrownBy(() -> canonical(type, json, Scope.STRICT)).hasMessageContaining(message);
    }

    @Test
    void browsersGetDefaultsAndExactNumbers() {
        record Order(@Default("1") int count, long id, long small, Currency currency, URI link) {}
        Order order = new Order(1, (1L << 53) + 1, 7, Currency.getInstance("EUR"), URI.create("urn:a"));
        JsonType type = TypeMapper.of(Order.class);

        byte[] json = type.encode(order, Scope.STRICT.in(Scope.Form.WEB));

        assertThat(Json.text(json).replace('"', '\''))
                .isEqualTo("{'count':1,'currency':'EUR','id':'9007199254740993','link':'urn:a','small':7}");
        assertThat(type.decode(json)).isEqualTo(order);
    }
}
