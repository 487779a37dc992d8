package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.json.Elements;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Compares a pipe without options with its true dialect, for each kind of text field, cell and late sign. */
class DialectCheckTest {

    private static final String REQUIRED = "required";
    private static final String REFUSED = "refused";
    private static final String BAD = "bad";

    /** More than the parser reads ahead. */
    private static final String FILLER = ("2,x," + "m".repeat(10_000) + "\n").repeat(4);

    static Stream<Arguments> files() {
        return Stream.of(REQUIRED, "null", "\"\"", "\"DE\"")
                .flatMap(fallback -> Stream.of(
                        Arguments.of(fallback, "x", "--plain"),
                        Arguments.of(fallback, "", "--plain"),
                        Arguments.of(fallback, "\"\"", "--plain"),
                        Arguments.of(fallback, "x", "--null=\\N"),
                        Arguments.of(fallback, "", "--null=\\N"),
                        Arguments.of(fallback, "\"\"", "--null=\\N"),
                        Arguments.of(fallback, "\\N", "--null=\\N"),
                        Arguments.of(fallback, "x", "--format=text"),
                        Arguments.of(fallback, "", "--format=text"),
                        Arguments.of(fallback, "\\N", "--format=text"),
                        Arguments.of(fallback, "\"\"", "--format=text"),
                        Arguments.of(fallback, "a\\tb", "--format=text")));
    }

    @ParameterizedTest
    @MethodSource("files")
    void pipeIsRefusedBeforeARowThatDependsOnItsDialectAndOnlyThen(String fallback, String cell, String dialect)
            throws IOException {
        String signs = dialect.equals("--plain") ? "3,x,\"\"\n4,x,\n" : "3,x,\\N\n";
        String csv = "key,text,memo\n1," + cell + ",m\n" + FILLER + signs;
        String file = dialect.equals("--format=text") ? csv.replace(',', '\t') : csv;
        TableShape table = table(fallback);

        List<String> meant = values(table, file, dialect);
        boolean matters = !meant.equals(values(table, file, "--spreadsheet"));

        assertThat(values(table, file)).isEqualTo(matters ? List.of(REFUSED) : meant);
    }

    private static TableShape table(String fallback) {
        Map<String, String> schema = new HashMap<>(Map.of("table t", "long -> V", "V", "record", "V.text", "String"));
        if (!fallback.equals(REQUIRED)) {
            schema.put("V.text" + Elements.DEFAULT, fallback);
        }
        return TableShape.of("t", schema, Set.of());
    }

    /** The values with their defaults, up to a refusal. */
    private static List<String> values(TableShape table, String file, String... dialect) throws IOException {
        FileOptions options = CommandLine.populateCommand(new FileOptions(), dialect);
        options.ignoredColumns.add("memo");
        List<String> values = new ArrayList<>();
        try (TextInput pipe = new TextInput(new ByteArrayInputStream(file.getBytes(UTF_8)), null, null)) {
            RowReader rows = new CsvRowReader(pipe, table, options, false);
            for (FileRow row = rows.next(); row != null; row = rows.next()) {
                values.add(row.content == null ? BAD : complete(table, row.content.value()));
            }
        } catch (IllegalArgumentException refusal) {
            assertThat(refusal).hasMessageContaining("--spreadsheet");
            values.add(REFUSED);
        }
        return values;
    }

    private static String complete(TableShape table, String value) {
        return new String(table.complete(value.getBytes(UTF_8)).orElseThrow(), UTF_8);
    }
}
