package io.github.reactiveraft.examples.sql;

import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.sqlite.core.Codes;

/** Which statements may run. The driver does not offer SQLite's authorizer, so these rules read the text. */
final class SqlRules {

    private static final int MAX_LENGTH = 16_384;

    /**
     * Leaves out what ends a transaction, changes settings or names a file. It also leaves out virtual tables, which
     * SQL can corrupt, and CREATE TABLE AS, which may name columns at random.
     */
    private static final Pattern ALLOWED = Pattern.compile("(?i)\\s*+("
            + "(SELECT|VALUES|WITH|INSERT|REPLACE|UPDATE|DELETE|ALTER|DROP)\\b"
            + "|CREATE\\s++(INDEX|UNIQUE|VIEW|TRIGGER)\\b"
            + "|CREATE\\s++TABLE\\s++(IF\\s++NOT\\s++EXISTS\\s++)?(\\w++|\"[^\"]*+\")\\s*+\\()");

    /**
     * The first names tell members apart. An exhausted AUTOINCREMENT looks like a full disk, so it would stop every
     * member. ALTER may test a CHECK with SQLite's own clock. Strings count too, because SQLite accepts them as names.
     */
    private static final Pattern FORBIDDEN =
            Pattern.compile("(?is)pragma_|dbstat|fts[35]_|sqlite_(version|source|compile)"
                    + "|AUTOINCREMENT|\\x00|^\\s*+ALTER.*\\WCHECK\\W");

    private static final Pattern QUOTES_AND_COMMENTS =
            Pattern.compile("(?s)'[^']*+'?|\"[^\"]*+\"?|`[^`]*+`?|\\[[^]]*+]?|--[^\\n]*+|/\\*.*?(\\*/|\\z)");
    private static final Pattern TRIGGER = Pattern.compile("(?is)^\\s*+CREATE\\s++TRIGGER.*?;\\s*+END");
    private static final Pattern SECOND_STATEMENT = Pattern.compile(";\\s*+\\S");

    /** The driver's own functions that report a negative or huge length as a lack of memory. */
    private static final Pattern TAKES_LENGTH = Pattern.compile("(?i)leftstr|rightstr|replicate|pad[lrc]");

    private SqlRules() {}

    static void check(String text) throws SQLException {
        if (text.length() > MAX_LENGTH) {
            throw refusal("A statement may have at most " + MAX_LENGTH + " characters: pass data as parameters");
        }
        if (!ALLOWED.matcher(text).lookingAt()) {
            throw refusal("A statement must begin with SELECT, VALUES, WITH, INSERT, REPLACE, UPDATE, DELETE, ALTER,"
                    + " DROP, CREATE INDEX, CREATE VIEW, CREATE TRIGGER or CREATE TABLE name (columns)");
        }
        Matcher forbidden = FORBIDDEN.matcher(text);
        if (forbidden.find()) {
            throw refusal("A statement must not contain '" + forbidden.group() + "': pass data as parameters");
        }
        // The driver would silently skip a second statement.
        String bare = QUOTES_AND_COMMENTS.matcher(text).replaceAll(" ");
        if (SECOND_STATEMENT.matcher(TRIGGER.matcher(bare).replaceFirst("")).find()) {
            throw refusal("A statement must end at its semicolon");
        }
    }

    /** An error that every replica has alike, as if SQLite had found it. */
    static SQLException refusal(String message) {
        return new SQLException(message, null, Codes.SQLITE_ERROR);
    }

    /** Whether this SQL can cause an error that says "out of memory" on every replica alike. */
    static boolean canFeignLackOfMemory(String text) {
        return TAKES_LENGTH.matcher(text).find();
    }

    /** Whether the SQL is at fault, and not this member's disk or memory. Only then may an error become a result. */
    static boolean isDeterministic(SQLException error) {
        return switch (error.getErrorCode()) {
            case Codes.SQLITE_ERROR,
                    Codes.SQLITE_CONSTRAINT,
                    Codes.SQLITE_MISMATCH,
                    Codes.SQLITE_TOOBIG,
                    Codes.SQLITE_INTERRUPT -> true;
            default -> false;
        };
    }
}
