package io.github.reactiveraft.cli.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.json.StoredTypes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CellsTest {

    private static final StoredTypes TYPES = new StoredTypes(
            Map.of("State", "enum", "State.PAID", "constant", "Address", "record", "Address.city", "String"), Set.of());

    private static String read(String type, String cell, String options, boolean isPointUsual) {
        FileOptions parsed = CommandLine.populateCommand(
                new FileOptions(), options.isEmpty() ? new String[0] : options.split(" (?=--)", -1));
        try {
            return String.valueOf(new Cells(TYPES, parsed, false, isPointUsual)
                    .toJson(new Column("value.x", Column.Part.VALUE, "x", type, false), cell));
        } catch (IllegalArgumentException refused) {
            return "! " + refused.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        long           | ` 42 `                  |                           | 42
        long           | 007                     |                           | 7
        long           | +42                     |                           | 42
        long           | '9007199254740993       |                           | 9007199254740993
        long           | 1,234,567               |                           | 1234567
        long           | 1 234                   |                           | 1234
        long           | 1,234                   | --decimal-separator=.     | 1234
        long           | 1.234                   | --decimal-separator=,     | 1234
        BigDecimal     | 1,5                     |                           | 1.5
        BigDecimal     | 0,125                   |                           | 0.125
        BigDecimal     | 1.234,50                |                           | 1234.50
        BigDecimal     | 1'234.50                |                           | 1234.50
        BigDecimal     | 12,34,567.5             |                           | 1234567.5
        BigDecimal     | 1.234                   |                           | 1.234
        double         | -1.5E-7                 |                           | -1.5E-7
        boolean        | TRUE                    |                           | true
        boolean        | 0                       |                           | false
        State          | paid                    |                           | "PAID"
        LocalDate      | 2026-04-03              |                           | "2026-04-03"
        LocalDate      | 2026-04-03 00:00:00     |                           | "2026-04-03"
        LocalDate      | 03/04/2026              | --date-format=d/M/yyyy    | "2026-04-03"
        LocalDate      | 03/04/2026              | --date-format=M/d/yyyy    | "2026-03-04"
        LocalDate      | 03/04/85                | --date-format=d/M/yy --first-year=1950 | "1985-04-03"
        LocalTime      | 19:30                   |                           | "19:30"
        Instant        | 2026-04-03 10:00:00+02  |                           | "2026-04-03T08:00:00Z"
        Instant        | 2026-04-03 10:00:00 UTC |                           | "2026-04-03T10:00:00Z"
        Instant        | 2026-04-03T10:00:00.5Z  |                           | "2026-04-03T10:00:00.500Z"
        Instant        | 2026-04-03 10:00        | --time-zone=Europe/Paris  | "2026-04-03T08:00:00Z"
        ZonedDateTime  | 2026-10-25T02:30+01:00[Europe/Paris] |              | "2026-10-25T02:30+01:00[Europe/Paris]"
        Instant        | +10000-01-01T00:00:00Z  |                           | "+10000-01-01T00:00:00Z"
        Instant        | +1000000000-12-31T23:59:59Z |                       | "+1000000000-12-31T23:59:59Z"
        String         | ` a `                   |                           | " a "
        String         | 'tis                    |                           | "'tis"
        String         | '007                    | --apostrophes=keep        | "'007"
        String         | '007                    | --apostrophes=remove      | "007"
        String         | ``                      |                           | null
        List<Address>  | [{"city":"Rome"}]       |                           | [{"city":"Rome"}]
        List<String>   | {a,"b,c","NULL"}        |                           | ["a","b,c","NULL"]
        Set<boolean>   | {t,f}                   |                           | [true,false]
        List<Optional<int>> | {1,NULL}           |                           | [1,null]
        bytes          | \\x00ff                 |                           | "AP8="
        Duration       | -01:30:00               |                           | "-PT01H30M00S"
        Period         | 1 year -3 days          |                           | "P1Y0M-3D"
        """)
    void cellWithOneMeaningIsRead(String type, String cell, @Nullable String options, String json) {
        assertThat(read(type, cell, Objects.requireNonNullElse(options, ""), true))
                .isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        long           | 1,234                   |                           | --decimal-separator
        long           | 1.000                   |                           | --decimal-separator
        BigDecimal     | 1,234                   |                           | --decimal-separator
        BigDecimal     | 1,5                     | --decimal-separator=.     | not a number
        long           | 1.23457E+15             |                           | rounded
        long           | 12 EUR                  |                           | not a number
        LocalDate      | 03/04/2026              |                           | --date-format
        LocalDate      | 31/02/2026              | --date-format=d/M/yyyy    | no valid date
        LocalDate      | 03/04/2026              | --date-format=d/M/yyyy --date-format=M/d/yyyy | may mean
        LocalDate      | 03/04/2026              | --date-format=dd/mm/yyyy  | M for the month
        LocalDate      | 2026-04-03 10:00        |                           | cannot hold
        LocalDate      | 03/04/85                | --date-format=d/M/yy      | --first-year
        LocalDate      | 03/04/85                | --date-format=d/M/y       | yyyy for the year
        LocalDate      | 46115                   |                           | spreadsheet's number
        Instant        | 2026-04-03 10:00        |                           | --time-zone
        Instant        | 2026-10-25 02:30        | --time-zone=Europe/Paris  | twice or never
        String         | '007                    |                           | --apostrophes
        List<String>   | {{a},{b}}               |                           | to_json(column)
        List<String>   | {"a":"b"}               |                           | to_json(column)
        List<int>      | [0:1]={1,2}             |                           | to_json(column)
        Address        | (Rome)                  |                           | to_json(column)
        Duration       | 1 mon                   |                           | extract(epoch
        Period         | 1 day 02:00:00          |                           | ::interval day
        Address        | {"city":"a"},"other":1  |                           | malformed
        """)
    void doubtfulCellIsRefusedWithAdvice(String type, String cell, @Nullable String options, String advice) {
        assertThat(read(type, cell, Objects.requireNonNullElse(options, ""), true))
                .startsWith("!")
                .contains(advice);
    }

    @Test
    void pointMayGroupDigitsInAFileWithSemicolonsOrDecimalCommas() {
        assertThat(read("BigDecimal", "1.234", "", false)).contains("--decimal-separator");
        assertThat(read("BigDecimal", "1.25", "", false)).isEqualTo("1.25");
        assertThat(read("BigDecimal", SpreadsheetText.guardNumber("1.234", true), "", false))
                .isEqualTo("1.234");
        assertThat(Numbers.isPointUsual(',', "key,price\na,1.250\nb,\"19,99\"")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=1+1",
                "+49 30",
                "-",
                "@a",
                "\t=a",
                " =a",
                "007",
                "1E5",
                "3/4",
                "SEPT2",
                "1 Mar",
                "12:30 PM",
                "true",
                "$5",
                "",
                "'",
                "'007",
                "''=a"
            })
    void textThatASpreadsheetWouldConvertIsGuardedAndComesBack(String text) {
        assertThat(SpreadsheetText.guard(text)).isEqualTo("'" + text);
        assertThat(read("String", "'" + text, "--apostrophes=remove", true)).isEqualTo(Cells.quoted(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"o1", "ann@example.org", "221B Baker Street", "May", "'tis", "a=b"})
    void otherTextStaysAsItIs(String text) {
        assertThat(SpreadsheetText.guard(text)).isEqualTo(text);
        assertThat(SpreadsheetText.isGuarded(text)).isFalse();
    }

    @Test
    void hashesAreFoundAgainAfterTheyHaveMovedToAFile() throws IOException {
        try (SeenHashes seen = new SeenHashes()) {
            for (int line = 1; line <= 120_000; line++) {
                seen.firstLine(("key " + line).getBytes(StandardCharsets.UTF_8), line);
            }

            assertThat(seen.firstLine("key 7".getBytes(StandardCharsets.UTF_8), 120_001))
                    .isEqualTo(7);
            assertThat(seen.firstLine("key 119999".getBytes(StandardCharsets.UTF_8), 120_002))
                    .isEqualTo(119_999);
            assertThat(seen.firstLine("new".getBytes(StandardCharsets.UTF_8), 120_003))
                    .isEqualTo(120_003);
        }
    }
}
