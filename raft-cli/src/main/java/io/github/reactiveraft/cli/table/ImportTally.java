package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Counts what has become of the rows of an import, and names those that were not taken. */
final class ImportTally {

    private final ReportingCommand command;
    private final RowReader file;
    private final boolean skipsExisting;
    private final Map<Import.Verdict, Long> counts = new EnumMap<>(Import.Verdict.class);

    /** Null if each bad row is printed, as it is for programs. */
    private final @Nullable RepeatedErrors repeated;

    private long unknownCount;
    private long badCount;

    /** The first line of which it is not settled what becomes of it, and why; 0 while the import goes on. */
    private long stopLine;

    private String stopCause = "";
    private long lastWrittenLine;

    private record BadRow(long line, String field, String cause) {}

    /**
     * For programs.
     *
     * @param unknown rows that were sent, but whose answer is lost
     * @param stoppedAtLine null if the whole file was read
     */
    record Summary(
            boolean dryRun,
            long inserted,
            long replaced,
            long unchanged,
            long skipped,
            long expired,
            long bad,
            long unknown,
            @Nullable Long stoppedAtLine,
            @Nullable String cause) {}

    ImportTally(ReportingCommand command, RowReader file, boolean skipsExisting, boolean namesEachRow) {
        this.repeated = namesEachRow ? null : new RepeatedErrors();
        this.command = command;
        this.file = file;
        this.skipsExisting = skipsExisting;
    }

    /** @param failure why some rows have no result, unless a row says so */
    void add(List<FileRow> batch, Optional<RaftException> failure) {
        for (FileRow row : batch) {
            Import.Result result = row.result;
            if (result == null) {
                unknownCount += row.isUnknown ? 1 : 0;
                stop(row.line, failure.map(Throwable::getMessage).orElse(""));
            } else if (result.verdict() == Import.Verdict.STOPPED) {
                stop(row.line, result.cause());
            } else {
                count(row.line, result);
            }
        }
    }

    private void count(long line, Import.Result result) {
        Import.Verdict verdict = result.verdict();
        if (verdict == Import.Verdict.BAD) {
            name(line, result.field(), result.cause());
        } else if (verdict == Import.Verdict.OTHER_SHARD) {
            name(
                    line,
                    "",
                    "the row belongs to shard " + result.shard() + ": give --group the name that the shards share");
        } else if (verdict == Import.Verdict.EXISTS && !skipsExisting) {
            name(
                    line,
                    "",
                    "the table has a row with this key, which differs in " + result.cause()
                            + ": add --overwrite, or --skip-existing");
        } else {
            counts.merge(verdict, 1L, Long::sum);
            lastWrittenLine =
                    verdict == Import.Verdict.INSERTED || verdict == Import.Verdict.REPLACED ? line : lastWrittenLine;
        }
    }

    private void name(long line, String path, String cause) {
        badCount++;
        String field = file.nameOf(path);
        if (repeated == null || repeated.add(line, field, cause)) {
            command.print(
                    new BadRow(line, field, cause),
                    PrintableText.of("Line " + line + (field.isEmpty() ? "" : ", " + field) + ": " + cause));
        }
    }

    /** Only the first stop counts. */
    void stop(long line, String cause) {
        stopLine = stopLine == 0 ? line : stopLine;
        stopCause = stopCause.isEmpty() ? cause : stopCause;
    }

    boolean isStopped() {
        return stopLine > 0;
    }

    long badCount() {
        return badCount;
    }

    void print(String table, boolean isDryRun) {
        if (repeated != null) {
            repeated.sentences().forEach(sentence -> command.print(sentence, sentence));
        }
        Summary summary = new Summary(
                isDryRun,
                countOf(Import.Verdict.INSERTED),
                countOf(Import.Verdict.REPLACED),
                countOf(Import.Verdict.UNCHANGED),
                countOf(Import.Verdict.EXISTS),
                countOf(Import.Verdict.EXPIRED),
                badCount,
                unknownCount,
                isStopped() ? stopLine : null,
                isStopped() ? stopCause : null);
        StringJoiner others = new StringJoiner(", ", ". Not written: ", "").setEmptyValue("");
        addUnlessZero(others, summary.unchanged(), "already there");
        addUnlessZero(others, summary.skipped(), "skipped for a different row with the key");
        addUnlessZero(others, summary.expired(), "expired");
        addUnlessZero(others, summary.bad(), "bad");
        String text =
                (isDryRun ? "Dry run, so nothing was written. Rows that would be written to " : "Rows written to ")
                        + table + ": " + summary.inserted() + " inserted, " + summary.replaced() + " replaced" + others;
        command.print(summary, isStopped() ? text + System.lineSeparator() + describeStop(isDryRun) : text);
    }

    private String describeStop(boolean isDryRun) {
        String stopped = PrintableText.of("Stopped at line " + stopLine + ". " + stopCause) + System.lineSeparator();
        if (isDryRun) {
            return stopped + "The rest of the file was not checked";
        }
        return stopped
                + (lastWrittenLine > stopLine
                        ? "The numbers above include later rows of other shards, up to line " + lastWrittenLine + ". "
                        : "")
                + (unknownCount > 0 ? unknownCount + " further rows may have been written. " : "")
                + "You can repeat the command, which passes over the rows that are there already";
    }

    private long countOf(Import.Verdict verdict) {
        return counts.getOrDefault(verdict, 0L);
    }

    private static void addUnlessZero(StringJoiner parts, long count, String what) {
        if (count > 0) {
            parts.add(count + " " + what);
        }
    }
}
