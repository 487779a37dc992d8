package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Files whose dialect is in doubt, flat JSON Lines, and the exports for databases and spreadsheets. */
@Timeout(120)
@Tag("slow")
class TableDialectsTest extends HostFixture {

    private static final String HEADER = "key,name,note,country\n";

    record Customer(
            String name,
            Optional<String> note,
            @Default("DE") String country) {}

    record Reading(BigDecimal value, Optional<LocalDate> day) {}

    record Size(double real, BigDecimal exact) {}

    record Word(Optional<List<String>> forms, Optional<String> use, Optional<Period> age) {}

    private static final Service SERVICE = Service.named("crm")
            .table(Table.of("customers", Long.class, Customer.class))
            .table(Table.of("readings", Long.class, Reading.class))
            .table(Table.of("sizes", Long.class, Size.class))
            .table(Table.of("words", String.class, Word.class))
            .build();

    @BeforeEach
    void create() {
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("crm", group -> SERVICE.machine());
        bootstrap(1);
        raft("groups create main --kind crm --replicas 1").done();
    }

    private Run load(String content, String options) {
        return raft(("table import customers - " + options).strip(), content);
    }

    private String row(long key) {
        return raft("table export customers " + key).done();
    }

    @Test
    void noRowIsMisreadHoweverLateTheFileShowsItsDialect() throws IOException {
        String filler = IntStream.range(10, 3_000)
                .mapToObj(n -> n + "," + "x".repeat(100) + ",y,FR\n")
                .collect(Collectors.joining());
        String csv = HEADER + "1,a,\"\",\"\"\n" + filler + "2,b,,FR\n";
        String text = (HEADER + "1,\"a\\tb,c,FR\n" + filler + "2,b,\\N,FR\n").replace(',', '\t');
        Files.writeString(root.resolve("file"), csv);

        assertThat(List.of(load(csv, ""), raft("table import customers DIR/file")))
                .allSatisfy(run -> assertThat(run.failed(2))
                        .contains("Line 2 has the cell \"\", and line 2993 a bare", "--plain", "--spreadsheet"));
        assertThat(load(text, "").failed(2)).contains("Line 2993 has the cell \\N", "--format text");
        assertThat(raft("table export customers").done()).isEmpty();

        assertThat(load(csv.replace("2,b,,", "2,b,c,"), "").err()).contains("\"\" in line 2", "--plain");
        assertThat(row(2999)).contains("\"note\":\"y\"");
        assertThat(row(1)).contains("{\"country\":\"DE\",\"name\":\"a\"}");
        load(csv, "--plain --overwrite").done();
        assertThat(row(1)).contains("{\"country\":\"\",\"name\":\"a\",\"note\":\"\"}");
        assertThat(row(2)).contains("{\"country\":\"FR\",\"name\":\"b\"}");
    }

    /** COPY would commit the start of a row, and psql joins a line that has a NUL with the next one. */
    @Test
    void exportForADatabaseStopsAtANulAfterWholeRows() {
        String name = "x".repeat(999);
        String rows = IntStream.range(1_000, 1_100)
                .mapToObj(n -> n + "," + name + ",y,FR\n")
                .collect(Collectors.joining());
        load(HEADER + rows + "2000,a\0b,y,FR\n", "--plain").done();

        Run export = raft("table export customers --plain --columns key,name");

        assertThat(export.failed(2)).contains("In the row 2000, value.name has the character NUL");
        assertThat(export.out()).endsWith(name + "\n");
    }

    @Test
    void signsOfADatabaseDoNotStopAFileWhoseRowsAreTheSameInEachDialect() {
        String ignoring = "--ignore-column memo";

        load(HEADER + "1,\"\",,FR\n", "").done();
        load("key,name,memo\n2,b,\"\"\n3,c,\n", ignoring).done();
        load("key,name,memo\n4,d,\\N\n", ignoring).done();

        assertThat(raft("table export customers --plain --no-header").done())
                .isEqualTo("1,FR,\"\",\n2,DE,b,\n3,DE,c,\n4,DE,d,\n");
        assertThat(List.of("key,name,note,memo\n5,e,\"\",\n", "name,key,memo\n,5,\"\"\n"))
                .allSatisfy(csv -> assertThat(load(csv, ignoring).failed(2)).contains("a bare empty cell"));
        assertThat(load("key\tname\tmemo\n5\te\t\\N\n6\ta\\nb\tc\n", ignoring).failed(2))
                .contains("Line 2 has the cell \\N");
        assertThat(load("key\tname\tcountry\tmemo\n5\te\t\t\\N\n", ignoring).failed(2))
                .contains("Line 2 has the cell \\N");
    }

    @Test
    void pipeThatIsTooLongForTheHeapIsCheckedAndWrittenWhole() throws IOException {
        Path noDirectory = Files.createFile(root.resolve("file"));
        String memo = "\u0141".repeat(10_000);
        String csv = "key,name,note,memo\n0,a,\"\",m\n"
                + IntStream.range(1, 1_000)
                        .mapToObj(n -> n + ",a" + n + ",b," + memo + "\n")
                        .collect(Collectors.joining());

        assertThat(pipe(csv + "1000,a,,m\n", root, 2)).contains("line 1002 a bare");
        assertThat(pipe(csv, noDirectory, 2)).contains("temporary directory", "--spreadsheet");
        assertThat(raft("table export customers").done()).isEmpty();
        assertThat(pipe(HEADER + "0,a,,\n", noDirectory, 0)).contains("1 inserted");
        assertThat(pipe(csv, root, 0)).contains("999 inserted");
        assertThat(row(999)).contains("a999");
    }

    /** What an import with a small heap prints. */
    private String pipe(String rows, Path temporary, int exitCode) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                RaftApp.class.getName()));
        String line = "table import customers - --ignore-column memo --cluster shop --timeout 60s --seeds ";
        arguments.addAll(List.of((line + address(1)).split(" ", -1)));
        Process running = new ProcessBuilder(ChildProcess.java("32m", arguments))
                .redirectInput(Files.writeString(root.resolve("rows"), rows).toFile())
                .redirectErrorStream(true)
                .start();
        try {
            String printed = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(running.onExit().join().exitValue()).as(printed).isEqualTo(exitCode);
            return printed;
        } finally {
            running.destroyForcibly();
        }
    }

    @Test
    void exportHasNoExponentThatASpreadsheetWouldRoundTo() {
        String rows = """
                key,real,exact
                1,1.23456789E7,1.2340E-7
                2,-9.8765432101E10,0E-8
                3,1.0E-4,1.5E+3
                4,1.2345E300,1.2345E-20
                5,1.2345678901234567E7,12.50
                """;
        raft("table import sizes - --plain", rows).done();

        String points = raft("table export sizes --format csv").done();
        String commas = raft("table export sizes --decimal-separator ,").done();

        assertThat(points.lines().skip(1))
                .containsExactly(
                        "1,0.00000012340,12345678.9,",
                        "2,0.00000000,-98765432101,",
                        "3,1.5E+3,0.0001,",
                        "4,'1.2345E-20,'1.2345E300,",
                        "5,12.50,'1.2345678901234567E7,");
        assertThat(raft("table import sizes -", points).done()).contains("5 already there");
        assertThat(raft("table import sizes - --decimal-separator ,", commas).done())
                .contains("5 already there");
    }

    @Test
    void apostrophesInADatabasesFileAreRemovedOnlyOnRequest() {
        String names = "key,name,note,country,row.expiresAt";
        String rows = "1,'007,,\"\",\n2,'tis,',DE,\n";
        String export = "table export customers --plain --no-header";

        assertThat(load(names + "\n" + rows, "--plain").out()).contains("--apostrophes remove");
        assertThat(raft(export).done()).isEmpty();

        load(rows, "--plain --header " + names).done();
        assertThat(raft(export).done().lines()).containsExactly("1,\"\",'007,", "2,DE,'tis,'");

        load(names + "\n" + rows, "--plain --apostrophes remove --overwrite").done();
        assertThat(raft(export).done().lines()).containsExactly("1,\"\",007,", "2,DE,'tis,\"\"");
    }

    @Test
    void lineThatHasLostItsValueIsRefusedAlone() {
        Run run = raft("table import words -", "{\"key\":\"a\"}\n{\"key\":\"b\",\"value\":{}}\n");

        run.failed(1);
        assertThat(run.out()).contains("Line 1: a line needs the fields key and value");
        assertThat(raft("table export words").done().lines())
                .singleElement()
                .asString()
                .contains("\"b\"");
    }

    @Test
    void rowOfADatabaseThatIsCutOffIsNotWritten() {
        Run csv = raft("table import readings - --plain", "key,value\n1,1200\n2,12");
        Run text = raft("table import readings - --format text", "key\tvalue\n1\t1200\n2\t12");

        assertThat(List.of(csv, text)).allSatisfy(run -> {
            assertThat(run.out()).contains("may be cut off");
            assertThat(run.exitCode()).isPositive();
        });
        assertThat(raft("table export readings 2").done()).isEmpty();
    }

    @Test
    void optionsDecideAndOtherFilesNeedNone() {
        load(HEADER + "1,\\N,\"\",\n", "--spreadsheet").done();
        load(HEADER + "2,\"\\N\",\\N,\n", "--null \\N").done();
        load("3\t\\303\\xa9\\\n\\\\N\t\t\\N\r\n\\.\n", "--format text --header key,name,note,country")
                .done();
        load(HEADER + "\"4\",\"\\N\",\"\",\"a,\\N,b\",\n\n,,,\n", "").done();
        load("\uFEFFkey,country,name,note,row.expiresAt\r\n5,DE,\\N,',\r\n", "").done();

        assertThat(raft("table export customers --plain").done()).isEqualTo("""
                key,country,name,note
                1,DE,"\\N",
                2,"","\\N",
                3,DE,"é
                \\N",""
                4,"a,\\N,b","\\N",
                5,DE,"\\N",""
                """);
        assertThat(load(HEADER + "6,,,\n7,a,b\n", "--plain").out())
                .contains("Line 2, name: the cell is NULL", "Line 3: the row has 3 cells");
    }

    @Test
    void controlCharactersAtTheEndsOfAnArraysElementsStay() {
        raft("table import words - --plain", "key,forms\na,\"{\u0001,x\u001F, \u0002y\t}\"\n")
                .done();

        assertThat(raft("table export words").done()).contains("[\"\\u0001\",\"x\\u001F\",\"\\u0002y\"]");
    }

    @Test
    void noRowOfADatabaseIsTakenForABlankLineOrAHeader() {
        assertThat(raft("table import words - --plain", "key\n\"\"\n\n").out())
                .contains("Line 3, key: the cell is NULL", "1 inserted");
        assertThat(raft("table import words - --format text", "key\n\n\\N\n").out())
                .contains("Line 3, key: the cell is NULL", "1 already there");
        assertThat(raft("table import words - --plain --header key,use", "key,use\n\n")
                        .out())
                .contains("Line 1: the row repeats the header", "0 inserted", "1 bad");

        raft("table import words - --plain", "key,use\nkey,use\n").done();

        assertThat(raft("table export words --plain --columns key,use --no-header")
                        .done())
                .isEqualTo("\"\",\nkey,use\n");
    }

    @Test
    void emptyTextIsNoPeriodAndInfinityGetsACast() {
        assertThat(raft("table import words - --plain", "key,age\na,\"\"\n").out())
                .contains("Line 2, age: '' is not a valid Period");
        assertThat(raft("table import readings - --plain", "key,value,day\n1,1,-infinity\n")
                        .out())
                .contains("nullif(column, '-infinity')");
    }

    @Test
    void flatJsonLinesAreReadLikeCsv() {
        String lines = """
                {"ID":1234567890123456789,"Name":10115,"remark":"","extra":[1]}
                {"Name":"'007","ID":"2","country":null}
                {"key":3,"value":{"name":"c"}}
                {"ID":4,"name":"d","name":"e"}
                {"ID":5,"name":"d","age":3}
                """;

        assertThat(load(lines, "--column key=ID --column note=remark --ignore-column extra")
                        .out())
                .contains("Line 4: The file has the column 'name' twice", "Line 5: The table has no columns [age]");
        assertThat(raft("table export customers --format text --no-header").done())
                .isEqualTo("2\tDE\t'007\t\\N\n3\tDE\tc\t\\N\n1234567890123456789\tDE\t10115\t\n");
        assertThat(load("{\"key\":2,\"name\":\"x\"}", "--overwrite").out()).contains("would lose [country, note]");
        raft(
                        "table import readings - --date-format d/M/yyyy",
                        "{\"key\":1,\"value\":1.250}\n{\"key\":2,\"value\":2,\"day\":\"3/4/2026\"}")
                .done();
        assertThat(raft("table export readings").done()).contains("{\"value\":1.250}", "2026-04-03");
    }

    @Test
    void exportHasDecimalCommasOnRequestAndSaysWhatAFileMayLose() {
        String rows = """
                {"key":1,"value":{"value":1234.567},"expiresAt":"2099-01-01T00:00:00Z"}
                {"key":2,"value":{"value":1.250}}
                {"key":3,"value":{"value":1234567890123456.5}}
                """;
        raft("table import readings -", rows).done();

        String commas = raft("table export readings --decimal-separator ,").done();
        Run points = raft("table export readings --separator ;");

        assertThat(commas).contains("1;;\"1234,567\";2099", "2;;\"1,250\";", "3;;\"'1234567890123456,5\";");
        assertThat(raft("table import readings - --decimal-separator ,", commas).done())
                .contains("3 already there");
        assertThat(points.done()).contains("1;;1234.567;2099", "2;;'1.250;");
        assertThat(points.err()).contains("1234.567 as 1234567", "--decimal-separator ,");
        assertThat(raft("table export readings --plain").err()).contains("expiry is not in the file: 1");
        String plain = raft("table export readings --plain --columns value,key,day,row.expiresAt")
                .done();
        assertThat(raft("table import readings - --plain", plain).done()).contains("3 already there");
    }
}
