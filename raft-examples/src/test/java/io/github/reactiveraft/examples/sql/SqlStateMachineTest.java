package io.github.reactiveraft.examples.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteConfig;

class SqlStateMachineTest {

    private static final String ENDLESS = "WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n) ";

    private final SqlStateMachine machine = new SqlStateMachine(1 << 19);
    private final Path directory;

    private record Context(long index, long term, Instant timestamp, RandomGenerator random)
            implements ApplyContext<SqlResult> {
        @Override
        public void emit(SqlResult change) {
            throw new AssertionError(change);
        }
    }

    SqlStateMachineTest(@TempDir Path root) throws IOException {
        directory = Files.createDirectory(root.resolve("a #%20 b"));
    }

    @BeforeEach
    void open() throws IOException {
        machine.open(directory);
        apply("CREATE TABLE t (id INTEGER PRIMARY KEY, v, parent REFERENCES t DEFERRABLE INITIALLY DEFERRED)");
        assertThat(apply("INSERT INTO t (v) VALUES ('first')")).isEqualTo(new SqlResult.Done(1, List.of()));
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void valuesSurviveTheCodecsAndTheDatabase() {
        Sql sql = Sql.of(
                "SELECT ?, ?, ?, ?, ?, ?, ?, ?",
                null,
                1,
                Long.MIN_VALUE,
                0.5,
                "é\0😀",
                "",
                new Sql.Blob("00FF"),
                new Sql.Blob(""));

        SqlResult result = machine.query(roundTrip(machine.queryCodec(), sql));

        assertThat(roundTrip(machine.resultCodec(), result))
                .isEqualTo(new SqlResult.Done(0, List.of(sql.parameters())));
    }

    @Test
    void truncatedDeepAndLargeRequestsAreRefused() {
        byte[] whole = SqlCodecs.QUERY.encode(Sql.of("SELECT ?", 1));
        byte[] deep = SqlCodecs.encode(List.of(List.of(List.of(List.of(1L)))));
        String large = "x".repeat(SqlCodecs.MAX_BYTES);

        assertThatThrownBy(() -> SqlCodecs.QUERY.decode(ByteBuffer.wrap(whole, 0, whole.length - 1)))
                .isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> SqlCodecs.QUERY.decode(ByteBuffer.wrap(deep))).hasMessageContaining("deeply");
        assertThatThrownBy(() -> SqlCodecs.QUERY.decode(ByteBuffer.wrap(SqlCodecs.encode(large))))
                .hasMessageContaining("at most");
        assertThatThrownBy(() -> SqlCodecs.COMMAND.encode(List.of(Sql.of(large))))
                .hasMessageContaining("at most");
        assertFailed(apply("SELECT 1 AS " + large), "at most");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "SELECT FROM | syntax error",
                "SELECT ? | takes 1 parameters",
                "INSERT INTO t (id) VALUES ('x') | mismatch",
                "INSERT OR ROLLBACK INTO t (id) VALUES (1) | UNIQUE",
                "INSERT OR FAIL INTO t (id) VALUES (7), (1) | UNIQUE",
                "INSERT INTO t (parent) VALUES (99) | FOREIGN KEY",
                "INSERT INTO t (id) VALUES (9223372036854775807), (NULL) | rowid",
                "UPDATE t SET id = 9223372036854775807 WHERE id = 1 | rowid",
                "DELETE FROM sqlite_schema | may not be modified",
                "COMMIT | must begin",
                "/* SELECT */ END | must begin",
                "SAVEPOINT s | must begin",
                "PRAGMA foreign_keys = OFF | must begin",
                "ATTACH ':memory:' AS other | must begin",
                "VACUUM INTO ':memory:' | must begin",
                "CREATE TEMP TABLE u (a) | must begin",
                "CREATE TABLE temp.u (a) | must begin",
                "CREATE TABLE u AS SELECT (1) | must begin",
                "CREATE VIRTUAL TABLE u USING fts5(a) | must begin",
                "SELECT 1; COMMIT | semicolon",
                "CREATE TRIGGER g DELETE ON t BEGIN SELECT 1; END; END | semicolon",
                "SELECT file FROM 'PRAGMA_database_list' | must not contain",
                "CREATE TABLE u (a INTEGER PRIMARY KEY AUTOINCREMENT) | must not contain",
                "ALTER TABLE t ADD CHECK (random() > 0) | must not contain",
                "ALTER TABLE t ADD w DEFAULT CURRENT_TIME | non-constant",
                "ALTER TABLE t ADD w AS (date(v)) | non-deterministic",
                "CREATE INDEX i ON t (date(v)) | non-deterministic",
                "SELECT load_extension('none') | not authorized",
                "SELECT sqlite_version() | must not contain",
                "SELECT fts3_tokenizer('simple') | must not contain",
                "SELECT time('now', 'LocalTime') | time zone",
                "SELECT time('subsec') | clock",
                "SELECT timediff(1) | number of arguments",
                "SELECT randomblob(2000000) | takes 1 to",
                "SELECT zeroblob(2000000) | too big",
                "UPDATE t SET v = rightstr(v, -1) | negative length",
                "SELECT replicate('ab', 2000000000) | negative length",
                "SELECT padl('a', 4294967295) | negative length",
                "UPDATE t SET v = zeroblob(300000) | size limit",
                ENDLESS + "INSERT INTO t (v) SELECT zeroblob(9000) FROM n | size limit",
                ENDLESS + "SELECT zeroblob(9000) FROM n | use LIMIT",
                ENDLESS + "SELECT max(i) FROM n | steps"
            })
    void errorIsAResultAndRollsBackOnlyItsCommand(String statement, String message) {
        assertFailed(apply("INSERT INTO t (v) VALUES ('second')", statement), message);

        assertThat(apply("SELECT v FROM t")).isEqualTo(row("first"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CURRENT_TIMESTAMP",
                "CURRENT_DATE || ' ' || CURRENT_TIME",
                "datetime()",
                "datetime('NOW')",
                "datetime(x'6e6f770078')",
                "strftime('%F %T')",
                "datetime(julianday())",
                "datetime(unixepoch(), 'unixepoch')",
                "datetime('2001-01-01', timediff('now', '2001-01-01'))"
            })
    void timeIsThatOfTheLogEvenInADefault(String expression) {
        apply("CREATE TABLE u (a DEFAULT (" + expression + "))");
        apply("INSERT INTO u DEFAULT VALUES");

        assertThat(machine.query(Sql.of("SELECT a FROM u"))).isEqualTo(row("2001-02-03 04:05:06"));
    }

    @Test
    void checkSeesTheTimeOfTheLog() {
        apply("CREATE TABLE u (a CHECK (a = CURRENT_DATE AND a = date('now')))");

        assertThat(apply("INSERT INTO u VALUES ('2001-02-03')")).isEqualTo(new SqlResult.Done(1, List.of()));
    }

    @Test
    void randomNumbersAreThoseOfTheLogEvenInATrigger() {
        apply("CREATE TRIGGER g AFTER INSERT ON t BEGIN SELECT ';'; UPDATE t SET v = random(); END; -- a; b");
        apply("INSERT INTO t DEFAULT VALUES");
        byte[] bytes = new byte[8];
        new Random(1).nextBytes(bytes);

        assertThat(apply("SELECT v, randomblob(8) FROM t WHERE id = 1"))
                .isEqualTo(row(new Random(1).nextLong(), Sql.Blob.of(bytes)));
    }

    @Test
    void localFailureOfAFunctionIsNotAResult() {
        Context failing = new Context(1, 1, Instant.EPOCH, () -> {
            throw new OutOfMemoryError("planted");
        });

        assertThatThrownBy(() -> machine.apply(List.of(Sql.of("SELECT random()")), failing))
                .hasRootCauseMessage("planted");
    }

    @Test
    void connectionStateEndsWithItsCommand() {
        String state = "SELECT last_insert_rowid(), changes(), total_changes()";

        assertThat(apply("CREATE VIEW temp.w AS SELECT 1", "INSERT INTO t DEFAULT VALUES", state))
                .isEqualTo(new SqlResult.Done(1, List.of(List.of(2L, 1L, 1L))));
        assertThat(apply(state)).isEqualTo(row(0L, 0L, 0L));
        assertFailed(apply("SELECT * FROM w"), "no such table");
    }

    @Test
    void schemaCanChange() {
        assertThat(apply(
                        "ALTER TABLE t ADD checked NOT NULL DEFAULT 5",
                        "ALTER TABLE t RENAME TO u",
                        "ALTER TABLE u DROP v",
                        "SELECT checked FROM u"))
                .isEqualTo(row(5L));
    }

    @Test
    void newColumnDoesNotCorruptAnIndex() {
        // SQLite takes "w" for a string as long as there is no such column.
        apply("CREATE INDEX i ON t (\"w\")");

        assertThat(apply("ALTER TABLE t ADD w", "DELETE FROM t WHERE id = 1"))
                .isEqualTo(new SqlResult.Done(1, List.of()));
    }

    @Test
    void queryCannotWrite() {
        assertFailed(machine.query(Sql.of("WITH a AS (SELECT 1) DELETE FROM t RETURNING id")), "readonly");
        assertFailed(
                machine.query(Sql.of("VACUUM INTO ?", directory.resolve("copy").toString())), "must begin");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 4096})
    void damageIsNeitherAResultNorPartOfACheckpoint(int offset, @TempDir Path checkpoint) throws IOException {
        Path file = directory.resolve(SqlStateMachine.FILE);
        byte[] bytes = Files.readAllBytes(file);
        bytes[offset] = -1;
        Files.write(file, bytes);

        assertThatThrownBy(() -> apply("SELECT * FROM t"))
                .hasFieldOrPropertyWithValue("reason", StorageException.Reason.CORRUPT);
        assertThatThrownBy(() -> machine.query(Sql.of("SELECT * FROM t")))
                .hasFieldOrPropertyWithValue("reason", StorageException.Reason.CORRUPT);
        assertThatThrownBy(() -> machine.checkpoint(checkpoint))
                .hasFieldOrPropertyWithValue("reason", StorageException.Reason.CORRUPT);
    }

    @Test
    void lostFileIsNotAnEmptyDatabase() throws IOException {
        Files.delete(directory.resolve(SqlStateMachine.FILE));

        assertThatThrownBy(() -> apply("SELECT * FROM t"))
                .hasFieldOrPropertyWithValue("reason", StorageException.Reason.IO);
    }

    @Test
    void errorOfAFullDiskIsNotAResult() throws SQLException {
        try (Connection small = new SQLiteConfig().createConnection("jdbc:sqlite::memory:")) {
            SqlRows.of(small, Sql.of("PRAGMA max_page_count = 1"));

            assertThatThrownBy(() -> SqlRows.of(small, Sql.of("CREATE TABLE u (a)")))
                    .isInstanceOfSatisfying(SQLException.class, full -> {
                        assertThat(SqlRules.isDeterministic(full)).isFalse();
                        assertThat(SqlDatabase.failure(directory, full).reason())
                                .isEqualTo(StorageException.Reason.FULL);
                    });
        }
    }

    private SqlResult apply(String... statements) {
        Context context = new Context(1, 1, Instant.parse("2001-02-03T04:05:06Z"), new Random(1));
        return machine.apply(Stream.of(statements).map(Sql::of).toList(), context);
    }

    private static SqlResult row(Object... values) {
        return new SqlResult.Done(0, List.of(List.of(values)));
    }

    private static void assertFailed(SqlResult result, String message) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        SqlResult.Failed.class,
                        failed -> assertThat(failed.message()).contains(message));
    }

    private static <T> T roundTrip(Codec<T> codec, T value) {
        return codec.decode(ByteBuffer.wrap(codec.encode(value)));
    }
}
