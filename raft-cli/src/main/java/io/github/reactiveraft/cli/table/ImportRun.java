package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Takes a file through an import. It reads the next batch while the last one is on its way. */
final class ImportRun {

    /** A batch ends with the row that reaches this size. */
    private static final int BATCH_CHARS = 256 << 10;

    private final RowReader file;
    private final KeyLayout keys;
    private final RowSender sender;
    private final ImportTally tally;
    private final SeenHashes seen;
    private long lastLine;
    private boolean isAtEnd;

    /** Why the rest of the file cannot be read. */
    private @Nullable String unreadable;

    ImportRun(RowReader file, KeyLayout keys, RowSender sender, ImportTally tally, SeenHashes seen) {
        this.keys = keys;
        this.file = file;
        this.sender = sender;
        this.tally = tally;
        this.seen = seen;
        this.lastLine = file.headerLine();
    }

    /**
     * Blocks until the file has ended or the import has stopped; the tally says which.
     *
     * @param progress gets the number of rows so far, after each batch
     * @return the failure of the cluster that has stopped it
     */
    Optional<RaftException> run(long maxBadCount, LongConsumer progress) throws IOException {
        long rowCount = 0;
        List<FileRow> batch = nextBatch();
        while (!batch.isEmpty()) {
            CompletableFuture<Optional<RaftException>> sent = sender.send(batch);
            List<FileRow> next = nextBatch();
            Optional<RaftException> failure = sent.join();
            refuseSharedUniques(batch);
            tally.add(batch, failure);
            if (tally.badCount() > maxBadCount && !next.isEmpty()) {
                tally.stop(
                        next.get(0).line,
                        "More than " + maxBadCount + " rows are bad: correct them, or raise --max-bad-rows");
            }
            if (tally.isStopped()) {
                return failure;
            }
            rowCount += batch.size();
            progress.accept(rowCount);
            batch = next;
        }
        if (unreadable != null) {
            tally.stop(lastLine + 1, unreadable);
        }
        return Optional.empty();
    }

    /** The rows before a place that cannot be read are still imported, so that the summary can say where that is. */
    private List<FileRow> nextBatch() {
        List<FileRow> batch = new ArrayList<>();
        try {
            for (int charCount = 0; !isAtEnd && batch.size() < Import.MAX_ROWS && charCount < BATCH_CHARS; ) {
                FileRow row = file.next();
                isAtEnd = row == null;
                if (row != null) {
                    batch.add(unlessRepeated(row));
                    charCount += row.charCount();
                    lastLine = row.line;
                }
            }
        } catch (IllegalArgumentException | IOException | UncheckedIOException failed) {
            isAtEnd = true;
            unreadable = failed instanceof IllegalArgumentException ? failed.getMessage() : failed.toString();
        }
        return batch;
    }

    /** Otherwise the later row would silently replace the earlier one, or pass for one that was there before. */
    private FileRow unlessRepeated(FileRow row) throws IOException {
        long first = row.content == null ? row.line : seen.firstLine(storedKey(row.content), row.line);
        return first == row.line ? row : FileRow.bad(row.line, "", "line " + first + " has the same key");
    }

    /** So 7 and 007 are one key. */
    private byte[] storedKey(Import.Row row) {
        byte[] json = row.key().getBytes(UTF_8);
        try {
            return keys.toBytes(json);
        } catch (InvalidValueException explainedByTheService) {
            return json;
        }
    }

    /** In a dry run, the service does not have the earlier rows of the file. */
    private void refuseSharedUniques(List<FileRow> batch) throws IOException {
        for (FileRow row : batch) {
            Map<String, Long> uniques =
                    row.result == null ? Map.of() : row.result.uniques().orElse(Map.of());
            for (Map.Entry<String, Long> unique : uniques.entrySet()) {
                long first = seen.firstLine(unique.getValue(), row.line);
                if (first != row.line) {
                    row.result = Import.Result.of(
                            Import.Verdict.BAD,
                            "",
                            "line " + first + " has the same values in the unique index " + unique.getKey());
                    break;
                }
            }
        }
    }
}
