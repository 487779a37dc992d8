package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Takes a file through an import. It reads on while batches are in flight, and counts them in their order. */
final class ImportRun {

    /** A batch ends with the row that reaches this size. */
    static final int BATCH_CHARS = 256 << 10;

    // These bound what is in flight, and so the heap.
    private static final int MAX_BATCHES = 16;
    private static final int MAX_CHARS = 2 << 20;

    /** So many batches must be finished for each one in flight. */
    private static final int FINISHED_PER_BATCH = 4;

    private final RowReader file;
    private final KeyLayout keys;
    private final RowSender sender;
    private final ImportTally tally;
    private final SeenHashes seen;
    private final Queue<Batch> inFlight = new ArrayDeque<>();
    private int finishedCount;
    private long lastLine;
    private boolean isAtEnd;

    /** Why the rest of the file cannot be read. */
    private @Nullable String unreadable;

    private record Batch(List<FileRow> rows, int charCount, CompletableFuture<Optional<RaftException>> sent) {}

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
        Optional<RaftException> failure = Optional.empty();
        long rowCount = 0;
        List<FileRow> next = nextBatch();
        while (!tally.isStopped() && !(next.isEmpty() && inFlight.isEmpty())) {
            if (finishedCount > 0 && inFlight.isEmpty() && tally.badCount() > maxBadCount) {
                tally.stop(
                        next.get(0).line,
                        "More than " + maxBadCount + " rows are bad: correct them, or raise --max-bad-rows");
            } else if (!next.isEmpty() && hasRoom(maxBadCount)) {
                inFlight.add(new Batch(next, FileRow.charCount(next), sender.send(next)));
                next = nextBatch();
            } else {
                rowCount += inFlight.element().rows().size();
                failure = finishOldest();
                if (!tally.isStopped()) {
                    progress.accept(rowCount);
                }
            }
        }
        for (Batch later : inFlight) {
            Optional<RaftException> itsFailure = later.sent().join();
            if (!sender.isDryRun()) {
                // A later batch may have been written in part, which the summary has to say.
                tally.add(later.rows(), itsFailure);
            }
        }
        if (unreadable != null && !tally.isStopped()) {
            tally.stop(lastLine + 1, unreadable);
        }
        return failure;
    }

    /**
     * Whether a further batch may be sent. An import that stops cannot call back what is in flight. So no batch follows
     * one that may exceed the limit of bad rows, and those in flight are a small share of what has gone well. A single
     * shard takes one batch at a time anyway.
     */
    private boolean hasRoom(long maxBadCount) {
        int most = Math.min(MAX_BATCHES, Math.min(2 * sender.shardCount() - 1, finishedCount / FINISHED_PER_BATCH));
        return inFlight.isEmpty()
                || (inFlight.size() < most
                        && inFlight.stream().mapToInt(Batch::charCount).sum() < MAX_CHARS
                        && tally.badCount() + (long) inFlight.size() * Import.MAX_ROWS <= maxBadCount);
    }

    private Optional<RaftException> finishOldest() throws IOException {
        Batch batch = inFlight.remove();
        Optional<RaftException> failure = batch.sent().join();
        refuseSharedUniques(batch.rows());
        tally.add(batch.rows(), failure);
        finishedCount++;
        return failure;
    }

    /** The rows before a place that cannot be read are still imported, so that the summary can say where that is. */
    private List<FileRow> nextBatch() {
        List<FileRow> batch = new ArrayList<>();
        try {
            for (int charCount = 0; !isAtEnd && batch.size() < Import.MAX_ROWS && charCount < BATCH_CHARS; ) {
                FileRow row = file.next();
                isAtEnd = row == null;
                if (row != null) {
                    batch.add(placedUnlessRepeated(row));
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

    /**
     * Notes the row's shard if that is certain, and turns the row into an error if an earlier line has the same key. It
     * would otherwise silently replace the earlier row, or pass for one that was in the table before.
     */
    private FileRow placedUnlessRepeated(FileRow row) throws IOException {
        if (row.content == null) {
            return row;
        }
        byte[] key = storedKey(row.content);
        // Only the service knows the shard of a record key, because the record's constructor may change it. A row that
        // went to the wrong shard first would lose its place in the order.
        if (sender.shardCount() == 1 || !keys.isRecord()) {
            row.shard = ShardKey.shardOfBytes(key, sender.shardCount());
        }
        long first = seen.firstLine(key, row.line);
        return first == row.line ? row : FileRow.bad(row.line, "", "line " + first + " has the same key");
    }

    /** The key as the table stores it, so that spellings such as 7 and 007 count as one key. */
    private byte[] storedKey(Import.Row row) {
        byte[] json = row.key().getBytes(UTF_8);
        try {
            return keys.toBytes(json);
        } catch (InvalidValueException explainedByTheService) {
            return json;
        }
    }

    /** Marks the rows that repeat a unique value of an earlier row. In a dry run, the service cannot see that. */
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
