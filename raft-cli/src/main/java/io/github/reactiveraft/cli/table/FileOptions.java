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
            description = "jsonl or csv (default: what the file begins like).")
    @Nullable
    RowFormat format;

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
            names = "--column",
            paramLabel = "NAME=HEADER",
            description = "CSV: fill the table's column NAME from the file's column HEADER, as in key=id.")
    Map<String, String> columns = new LinkedHashMap<>();

    @Option(names = "--ignore-column", paramLabel = "HEADER", description = "CSV: leave out this column of the file.")
    List<String> ignoredColumns = new ArrayList<>();

    @Option(
            names = "--decimal-separator",
            paramLabel = "CHAR",
            description = "CSV: . or , where a number such as 1,234 is ambiguous.")
    @Nullable
    Character decimalSeparator;

    @Option(
            names = "--date-format",
            paramLabel = "PATTERN",
            description =
                    "CSV: for dates and times that are not in ISO form, such as d/M/yyyy or 'M/d/yyyy H:mm'. Repeat it for several forms.")
    List<String> dateFormats = new ArrayList<>();

    @Option(
            names = "--first-year",
            paramLabel = "YEAR",
            description = "CSV: for years with two digits; with 1950, they mean 1950 to 2049.")
    @Nullable
    Integer firstYear;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "CSV: for times without an offset, such as UTC or Europe/Paris.")
    @Nullable
    ZoneId timeZone;

    @Option(
            names = "--apostrophes",
            paramLabel = "MODE",
            description =
                    "CSV: keep or remove the apostrophe in a text such as '007 (default: remove it in an exported file).")
    @Nullable
    Apostrophes apostrophes;
}
