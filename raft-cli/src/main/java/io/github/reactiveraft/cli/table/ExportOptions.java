package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How an export writes its rows; a picocli mixin. */
final class ExportOptions {

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "jsonl, csv, or text for that of PostgreSQL's COPY (default: csv for a file named .csv or .tsv, otherwise jsonl).")
    @Nullable
    RowFormat format;

    @Option(
            names = "--plain",
            description =
                    "CSV for a database, as PostgreSQL's COPY reads it: no apostrophes, \"\" for an empty text, and nothing for NULL.")
    boolean isPlain;

    @Option(names = "--separator", paramLabel = "CHAR", description = "For CSV, such as ';' or tab (default: a comma).")
    @Nullable
    String separator;

    @Option(
            names = "--decimal-separator",
            paramLabel = "CHAR",
            description = "For a spreadsheet: . or , (default: a point). With a comma, semicolons separate the cells.")
    @Nullable
    Character decimalSeparator;

    @Option(
            names = "--columns",
            split = ",",
            paramLabel = "NAME",
            description = "Only these columns, in this order (default: all, but for a database no row.expiresAt).")
    List<String> columns = new ArrayList<>();

    @Option(names = "--no-header", description = "Leave out the line with the names of the columns.")
    boolean omitsHeader;

    @Option(
            names = "--json-column",
            paramLabel = "NAME",
            description = "For a database: write this list as JSON, and not as an array.")
    List<String> jsonColumns = new ArrayList<>();

    /** Throws {@link IllegalArgumentException} if they contradict each other. */
    void requireConsistent() {
        if (format == RowFormat.jsonl && describeCells()) {
            throw new IllegalArgumentException(
                    (separator == null ? "An option that you have given" : "--separator") + " is only for CSV");
        } else if (isForDatabase() ? decimalSeparator != null : !jsonColumns.isEmpty()) {
            throw new IllegalArgumentException(
                    "--decimal-separator is only for spreadsheets, and --json-column only for --plain and --format text");
        } else if (decimalSeparator != null && decimalSeparator != '.' && decimalSeparator != ',') {
            throw new IllegalArgumentException("--decimal-separator takes . or ,");
        } else if (format == RowFormat.text && separator != null && separator.matches("[\\\\.a-zN0-9]")) {
            throw new IllegalArgumentException("The text format has this --separator in its escapes: choose another");
        }
    }

    private boolean describeCells() {
        return isPlain || separator != null || decimalSeparator != null || !columns.isEmpty() || omitsHeader;
    }

    boolean isForDatabase() {
        return isPlain || format == RowFormat.text;
    }

    boolean hasDecimalCommas() {
        return decimalSeparator != null && decimalSeparator == ',';
    }

    RowWriter writer(OutputStream out, Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        boolean hasCells = format == null
                ? describeCells() || name.endsWith(".csv") || name.endsWith(".tsv")
                : format != RowFormat.jsonl;
        if (!hasCells) {
            return new JsonLinesWriter(out);
        }
        char usual = format == RowFormat.text || name.endsWith(".tsv") ? '\t' : hasDecimalCommas() ? ';' : ',';
        char between = separator == null ? usual : RowFormat.separatorOf(separator);
        Writer text = new OutputStreamWriter(out, UTF_8);
        return new CsvRowWriter(
                isForDatabase() ? new DatabaseCells(text, between, this) : new SpreadsheetCells(text, between, this),
                this);
    }
}
