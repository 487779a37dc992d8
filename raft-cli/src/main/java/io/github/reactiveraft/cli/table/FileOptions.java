package io.github.reactiveraft.cli.table;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a file with rows is written, where it does not show that itself; a picocli mixin. */
final class FileOptions {

    /** The constants are spelled as on the command line. */
    enum Apostrophes {
        keep,
        remove
    }

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "jsonl, csv, or text for that of PostgreSQL's COPY (default: what the file begins like).")
    @Nullable
    RowFormat format;

    @Option(
            names = "--plain",
            description = "CSV: as a database writes it. \"\" is an empty text, and a bare empty cell is NULL.")
    boolean isPlain;

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "Like --plain, but this bare cell is NULL, such as '\\N'.")
    @Nullable
    String nullText;

    @Option(
            names = "--spreadsheet",
            description = "CSV: as a spreadsheet writes it. \"\" is like any empty cell, and \\N is a text.")
    boolean isSpreadsheet;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Such as windows-1252 (default: UTF-8). A byte order mark counts more.")
    @Nullable
    Charset encoding;

    @Option(
            names = "--separator",
            paramLabel = "CHAR",
            description = "CSV: between the cells (default: the comma, semicolon, tab or | of the header).")
    @Nullable
    String separator;

    @Option(
            names = "--header-line",
            paramLabel = "N",
            description = "CSV: the line with the names of the columns (default: found among the first 50).")
    @Nullable
    Integer headerLine;

    @Option(
            names = "--header",
            split = ",",
            paramLabel = "NAME",
            description = "CSV: the names of the columns, for a file that has no line with them.")
    List<String> header = new ArrayList<>();

    @Option(
            names = "--column",
            paramLabel = "NAME=HEADER",
            description = "Fill the table's column NAME from the file's column HEADER, as in key=id.")
    Map<String, String> columns = new LinkedHashMap<>();

    @Option(names = "--ignore-column", paramLabel = "HEADER", description = "Leave out this column of the file.")
    List<String> ignoredColumns = new ArrayList<>();

    @Option(
            names = "--decimal-separator",
            paramLabel = "CHAR",
            description = "Either . or , where a number such as 1,234 is ambiguous.")
    @Nullable
    Character decimalSeparator;

    @Option(
            names = "--date-format",
            paramLabel = "PATTERN",
            description =
                    "For dates and times that are not in ISO form, such as d/M/yyyy or 'M/d/yyyy H:mm'. Repeat it for several forms.")
    List<String> dateFormats = new ArrayList<>();

    @Option(
            names = "--first-year",
            paramLabel = "YEAR",
            description = "For years with two digits; with 1950, they mean 1950 to 2049.")
    @Nullable
    Integer firstYear;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "For times without an offset, such as UTC or Europe/Paris.")
    @Nullable
    ZoneId timeZone;

    @Option(
            names = "--apostrophes",
            paramLabel = "MODE",
            description =
                    "CSV: keep or remove the apostrophe in a text such as '007 (default: remove it in an exported file).")
    @Nullable
    Apostrophes apostrophes;

    /** Whether each cell is either NULL or exactly a value. */
    boolean isOfDatabase() {
        return isPlain || nullText != null || format == RowFormat.text;
    }

    /** Whether they say that the file has cells, whatever it begins like. */
    boolean describeCells() {
        return format == null ? isOfDatabase() || !header.isEmpty() : format != RowFormat.jsonl;
    }

    /** Throws {@link IllegalArgumentException} if they contradict each other. */
    void requireConsistent() {
        if (isOfDatabase() && isSpreadsheet) {
            throw new IllegalArgumentException("--plain, --null and --format text exclude --spreadsheet");
        } else if (!header.isEmpty() && headerLine != null) {
            throw new IllegalArgumentException("Give either --header or --header-line, not both");
        }
    }
}
