package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Brings batches of rows to their shards, and notes in each row what has become of it. The shards work independently,
 * but each gets one request at a time, with its rows in the order of the file. That order decides which row gets a
 * unique value or the rest of the quota, and commands that are in flight together have none.
 */
final class RowSender {

    private final Import options;
    private final Shards shards;
    private final Executor threads;
    private final List<ShardQueue> queues;

    /** The number of the first batch that could not be finished. No request begins with a later one. */
    private final AtomicInteger lastBatch = new AtomicInteger(Integer.MAX_VALUE);

    /** Completes when the rows of all batches so far are in their queues. */
    private CompletableFuture<?> queued = CompletableFuture.completedFuture(null);

    private int batchCount;

    /** Sends a request to a shard, and blocks. */
    interface Shards {
        Import.Answer submit(int shard, Import request);
    }

    /** The rows that a batch has for one shard. */
    private record Part(int batch, List<FileRow> rows) {}

    /** @param options a request without rows */
    RowSender(Import options, int shardCount, Shards shards, Executor threads) {
        this.options = options;
        this.shards = shards;
        this.threads = threads;
        this.queues = IntStream.range(0, shardCount).mapToObj(ShardQueue::new).toList();
    }

    int shardCount() {
        return queues.size();
    }

    boolean isDryRun() {
        return options.dryRun().isPresent();
    }

    /**
     * Sends the rows that have no result yet. One thread calls it, and limits the number of unfinished batches.
     *
     * @return completes when no shard works on the batch any more; with a failure, if there was one
     */
    CompletableFuture<Optional<RaftException>> send(List<FileRow> batch) {
        int number = batchCount++;
        List<FileRow> rows = batch.stream().filter(row -> row.result == null).toList();
        List<FileRow> unplaced = rows.stream().filter(row -> row.shard < 0).toList();
        CompletableFuture<Optional<RaftException>> placed = unplaced.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.supplyAsync(() -> askForShards(number, unplaced), threads);
        CompletableFuture<List<CompletableFuture<Optional<RaftException>>>> parts =
                queued.thenCombine(placed, (earlier, failure) -> enqueue(number, rows));
        queued = parts;
        return parts.thenCompose(each -> each.stream()
                .reduce(placed, (all, part) -> all.thenCombine(part, (one, other) -> one.or(() -> other))));
    }

    /**
     * Asks one shard where the keys belong, in a dry run without values. It names the shard of each foreign key, and
     * answers its own keys as bad rows.
     */
    private Optional<RaftException> askForShards(int batch, List<FileRow> rows) {
        int asked = batch % queues.size();
        List<FileRow> keys = rows.stream()
                .map(row -> FileRow.of(
                        row.line,
                        new Import.Row(Objects.requireNonNull(row.content).key(), "", Optional.empty())))
                .toList();
        Optional<RaftException> failure = requestsTo(asked, true).send(keys);
        for (int i = 0; i < rows.size(); i++) {
            Import.Result result = keys.get(i).result;
            if (result == null || result.verdict() == Import.Verdict.STOPPED) {
                // The shard has stopped or failed, so this row and the later ones go nowhere.
                rows.get(i).result = result;
                lastBatch.accumulateAndGet(batch, Math::min);
            } else {
                rows.get(i).shard = result.verdict() == Import.Verdict.OTHER_SHARD ? result.shard() : asked;
            }
        }
        return failure;
    }

    private List<CompletableFuture<Optional<RaftException>>> enqueue(int batch, List<FileRow> rows) {
        Map<Integer, List<FileRow>> parts = new TreeMap<>();
        rows.stream()
                .filter(row -> row.shard >= 0)
                .forEach(row -> parts.computeIfAbsent(row.shard, any -> new ArrayList<>())
                        .add(row));
        return parts.entrySet().stream()
                .map(part -> queues.get(part.getKey()).add(new Part(batch, part.getValue())))
                .toList();
    }

    private ShardRequests requestsTo(int shard, boolean isDryRun) {
        return new ShardRequests(options, isDryRun, shards, shard);
    }

    /** The parts that wait for one shard. Each has its turn after the one before, and takes later ones along. */
    private final class ShardQueue {

        private final ShardRequests requests;
        private final Queue<Part> waiting = new ConcurrentLinkedQueue<>();
        private CompletableFuture<Optional<RaftException>> lastTurn =
                CompletableFuture.completedFuture(Optional.empty());
        private Optional<RaftException> failure = Optional.empty();

        ShardQueue(int shard) {
            this.requests = requestsTo(shard, isDryRun());
        }

        CompletableFuture<Optional<RaftException>> add(Part part) {
            waiting.add(part);
            lastTurn = lastTurn.thenApplyAsync(earlier -> finish(part), threads);
            return lastTurn;
        }

        private Optional<RaftException> finish(Part part) {
            Part first = waiting.peek();
            if (first != null && first.batch() == part.batch() && part.batch() <= lastBatch.get()) {
                List<Part> parts = takeParts();
                failure = requests.send(
                        parts.stream().flatMap(each -> each.rows().stream()).toList());
                parts.stream()
                        .filter(each -> !isFinished(each))
                        .forEach(each -> lastBatch.accumulateAndGet(each.batch(), Math::min));
            }
            return isFinished(part) ? Optional.empty() : failure;
        }

        /** As many as fit into a request. */
        private List<Part> takeParts() {
            List<Part> parts = new ArrayList<>();
            int rowCount = 0;
            int charCount = 0;
            for (Part next = waiting.peek(); next != null; next = waiting.peek()) {
                rowCount += next.rows().size();
                charCount += FileRow.charCount(next.rows());
                if (!parts.isEmpty()
                        && (rowCount > Import.MAX_ROWS
                                || charCount > ImportRun.BATCH_CHARS
                                || next.batch() > lastBatch.get())) {
                    break;
                }
                parts.add(waiting.remove());
            }
            return parts;
        }

        private static boolean isFinished(Part part) {
            Import.Result last = part.rows().get(part.rows().size() - 1).result;
            return last != null && last.verdict() != Import.Verdict.STOPPED;
        }
    }
}
