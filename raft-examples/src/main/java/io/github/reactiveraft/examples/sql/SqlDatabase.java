package io.github.reactiveraft.examples.sql;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.spi.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;
import org.sqlite.core.Codes;

/**
 * An SQLite file. Each request gets a new connection and a transaction of its own. That costs time, but the file is
 * then the whole state: nothing, such as {@code last_insert_rowid()}, depends on batches or on when a member started.
 */
final class SqlDatabase {

    private static final int SQLITE_NOTADB = 26;

    private static final String WRONG_LENGTH =
            "A function for text has got a negative length, or one that is too large";

    private final Path file;
    private final long maxBytes;
    private final SqlFunctions functions;

    SqlDatabase(Path file, long maxBytes) {
        this.file = file;
        this.maxBytes = maxBytes;
        try {
            this.functions = new SqlFunctions();
        } catch (SQLException e) {
            throw new StorageException(
                    StorageException.Reason.IO,
                    "SQLite cannot be loaded. Set org.sqlite.tmpdir to a directory that allows executable files",
                    e);
        }
    }

    SqlResult write(List<Sql> statements, ApplyContext<?> context) {
        try (SQLiteConnection connection = connect(false)) {
            functions.install(connection, context);
            return new SqlTransaction(connection, file, maxBytes).run(statements);
        } catch (SQLException e) {
            functions.requireNoFault();
            // Closing does not report a rollback that has failed, but leaves its journal.
            boolean isOfLength = isWrongLength(e, statements);
            if (!(isOfLength || SqlRules.isDeterministic(e))
                    || Files.exists(file.resolveSibling(file.getFileName() + "-journal"))) {
                throw failure(file, e);
            }
            return new SqlResult.Failed(isOfLength ? WRONG_LENGTH : String.valueOf(e.getMessage()));
        }
    }

    /** The function may also stand in a trigger, a view or a default. */
    private boolean isWrongLength(SQLException error, List<Sql> statements) {
        if (error.getErrorCode() != Codes.SQLITE_NOMEM) {
            return false;
        }
        try (Connection connection = connect(true)) {
            return Stream.concat(
                            statements.stream().map(Sql::text),
                            SqlRows.of(connection, Sql.of("SELECT sql FROM sqlite_schema")).stream()
                                    .map(Object::toString))
                    .anyMatch(SqlRules::canFeignLackOfMemory);
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    SqlResult read(Sql query) {
        try (SQLiteConnection connection = connect(true)) {
            return new SqlTransaction(connection, file, Long.MAX_VALUE).run(List.of(query));
        } catch (SQLException e) {
            if (isWrongLength(e, List.of(query))) {
                return new SqlResult.Failed(WRONG_LENGTH);
            }
            if (!SqlRules.isDeterministic(e) && e.getErrorCode() != Codes.SQLITE_READONLY) {
                throw failure(file, e);
            }
            return new SqlResult.Failed(String.valueOf(e.getMessage()));
        }
    }

    /** Checks the pages first, so that a damaged file does not replace the last good snapshot. */
    void copyTo(Path target) throws IOException {
        try (Connection connection = connect(true)) {
            String report = (String) SqlRows.of(connection, Sql.of("PRAGMA quick_check(1)"))
                    .get(0)
                    .get(0);
            if (report.startsWith("*** in database")) {
                throw new SQLException(report, null, Codes.SQLITE_CORRUPT);
            }
        } catch (SQLException e) {
            // After the pages, the check computes generated columns. Errors in their SQL are not damage.
            if (!SqlRules.isDeterministic(e)) {
                throw failure(file, e);
            }
        }
        Files.copy(file, target);
    }

    void close() {
        try {
            functions.close();
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }

    // snippet: failure
    static StorageException failure(Path file, SQLException cause) {
        StorageException.Reason reason = switch (cause.getErrorCode()) {
            case Codes.SQLITE_CORRUPT, SQLITE_NOTADB -> StorageException.Reason.CORRUPT;
            case Codes.SQLITE_FULL -> StorageException.Reason.FULL;
            default -> StorageException.Reason.IO;
        };
        String advice = ". Check free space, memory and the device, and restart the member";
        return new StorageException(reason, file + ": " + cause.getMessage() + advice, cause);
    }
    // end

    private SQLiteConnection connect(boolean isReadOnly) {
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(isReadOnly);
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        // The node makes the file anew at every start, so it need not survive a power cut.
        config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
        config.enforceForeignKeys(true);
        config.setGetGeneratedKeys(false);
        try {
            return (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toUri());
        } catch (SQLException e) {
            throw failure(file, e);
        }
    }
}
