package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A table goes from a real PostgreSQL server into a service, and back. */
@Timeout(120)
@Tag("slow")
class PostgresRoundTripTest extends HostFixture {

    record Address(String city, Optional<String> street) {}

    @SuppressWarnings("ArrayRecordComponent") // Rows are compared as JSON.
    record Customer(
            String name,
            Optional<String> note,
            @Default("DE") String country,
            Optional<BigDecimal> balance,
            Optional<Double> ratio,
            Optional<Boolean> active,
            Optional<LocalDate> born,
            Optional<Instant> seen,
            Optional<UUID> token,
            Optional<List<String>> tags,
            Optional<List<List<Integer>>> grid,
            Optional<byte[]> photo,
            Optional<List<byte[]>> scans,
            Optional<Duration> pause,
            Optional<Period> term,
            Optional<Address> address,
            Optional<List<String>> aliases) {}

    private static final String FIELDS =
            "name,note,country,balance,ratio,active,born,seen,token,tags,grid,photo,scans,pause,term,address,aliases";

    private static final String TABLE = """
        CREATE TABLE customers (id bigint, name text, note text, country text, balance numeric, ratio float8,
            active boolean, born date, seen timestamptz, token uuid, tags text[], grid int[][], photo bytea,
            scans bytea[], pause interval, term interval, address jsonb, aliases jsonb);
        INSERT INTO customers VALUES
            (1234567890123456789, '+49 30 123456', '10115', '', 12345678901234567890.1234567890, 1e-7, true,
                '1970-01-31', '2026-04-03 10:00:00.123456+02', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11',
                ARRAY['a', '', 'NULL', 'b c', '"', '\\', '{x,y}', E'\\n'], '{{1,2},{3,-4}}', '\\x00ff5c22', ARRAY['\\x00'::bytea, ''],
                '36:30:00.25', '1 year 2 mons -3 days', '{"city": "a\\"\\\\b"}', '["x", "y z"]'),
            (-9223372036854775808, '', '', 'FR', 0.00000010, 1.5e300, false, '0044-03-15', '1900-01-01 00:00+00',
                NULL, '{}', '{}', '', '{}', '-00:00:00.5', '0', NULL, '[]'),
            (3, 'x', NULL, 'DE', 1.250, '-0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '-01:30:00', NULL, NULL, NULL);
        INSERT INTO customers (id, name, note, country)
            SELECT 100 + n, t, t, t FROM unnest(ARRAY['\\N', '\\.', E'\\n\\\\. \\n', 'NULL', '"', '""', '"a', $$'007$$, $$'$$, '=1+1',
                ' ', ' a ', E'a\\tb', E'a\\r\\nb\\rc\\n', E'\\b\\f\\013', 'C:\\new\\', 'a,b;c|d', 'Zoë 😀', U&'\\FEFFa', '#'])
                WITH ORDINALITY AS texts (t, n);
        UPDATE customers SET tags = ARRAY(SELECT chr(n) FROM generate_series(1, 255) n) WHERE id = 101;
        """;

    private static final Service SERVICE = Service.named("crm")
            .table(Table.of("csv", Long.class, Customer.class))
            .table(Table.of("text", Long.class, Customer.class))
            .table(Table.of("json", Long.class, Customer.class))
            .table(Table.of("spans", Long.class, Duration.class))
            .build();

    @Test
    void tableComesBackUnchangedInEachFormat(@TempDir(factory = Postgres.InTmp.class) Path directory)
            throws IOException {
        try (Postgres database = new Postgres(directory)) {
            moreKinds = server -> server.kind("crm", group -> SERVICE.machine());
            bootstrap(1);
            raft("groups create main --kind crm --replicas 1").done();
            run(database, TABLE + """
                    SET timezone = 'Europe/Amsterdam';
                    \\copy customers TO 'DIR/in.csv' (FORMAT csv, HEADER)
                    \\copy customers TO 'DIR/in.txt'
                    SELECT row_to_json(c) FROM customers c \\g DIR/in.jsonl
                    """);

            assertThat(raft("table import csv DIR/in.csv --column key=id").failed(2))
                    .contains("\"\"", "--plain");
            assertThat(raft("table import text DIR/in.txt").failed(2)).contains("\\N", "--format text", "--header");
            raft("table import csv DIR/in.csv --column key=id --plain").done();
            raft("table import text DIR/in.txt --format text --header key," + FIELDS)
                    .done();
            raft("table import json DIR/in.jsonl --column key=id").done();
            String columns = " --json-column aliases --columns key," + FIELDS;
            raft("table export csv -o DIR/out.csv --plain" + columns).done();
            raft("table export text -o DIR/out.txt --format text --no-header" + columns)
                    .done();

            assertThat(raft("table export csv").done())
                    .contains(
                            "\"note\":\"\"", "\"note\":\"a\\tb\"", "\"photo\":\"AP9cIg==\"", "\"grid\":[[1,2],[3,-4]]")
                    .isEqualTo(raft("table export text").done())
                    .isEqualTo(raft("table export json").done());
            List<String> original = run(database, "COPY (SELECT * FROM customers ORDER BY id) TO STDOUT");
            assertThat(original).hasSize(23);
            assertThat(loaded(database, "'DIR/out.csv' (FORMAT csv, HEADER)")).isEqualTo(original);
            assertThat(loaded(database, "'DIR/out.txt'")).isEqualTo(original);
            assertThatTheCastOfTheMessageWorks(database);
        }
    }

    private void assertThatTheCastOfTheMessageWorks(Postgres database) throws IOException {
        String copy =
                "COPY (SELECT 1 AS key, %s AS value FROM (VALUES (interval '1 day 2:00')) t (span)) TO STDOUT CSV HEADER";
        String refused = raft("table import spans -", String.join("\n", run(database, copy.replace("%s", "span"))))
                .out();
        String cast =
                refused.replaceFirst("(?s).*cast it with ([^\\r\\n]*).*", "$1").replace("column", "span");

        raft("table import spans -", String.join("\n", run(database, copy.replace("%s", cast))))
                .done();

        assertThat(raft("table export spans").done()).contains("PT26H");
    }

    private List<String> loaded(Postgres database, String source) throws IOException {
        return run(
                database,
                "CREATE TEMP TABLE back (LIKE customers);\n\\copy back FROM " + source
                        + "\nCOPY (SELECT * FROM back ORDER BY id) TO STDOUT");
    }

    private List<String> run(Postgres database, String script) throws IOException {
        return database.run(script.replace("DIR", root.toString()));
    }
}
