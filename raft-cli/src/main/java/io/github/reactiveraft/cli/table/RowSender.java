package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Brings batches of rows to their shards, and notes in each row what has become of it. Only a leader can compute the
 * shard of a key, so a batch goes to any shard first, which keeps its own rows and tells where the others belong.
 */
final class RowSender {

    private final Import options;
    private final Shards shards;
    private final Executor threads;

    /** For each shard, what a dry run would have added so far. */
    private final AtomicReferenceArray<Import.Growth> growths;

    private int batchCount;

    /** Sends a request to a shard, and blocks. */
    interface Shards {
        Import.Answer submit(int shard, Import request);
    }

    /** @param options a request without rows */
    RowSender(Import options, int shardCount, Shards shards, Executor threads) {
        this.options = options;
        this.shards = shards;
        this.threads = threads;
        this.growths = new AtomicReferenceArray<>(
                Collections.nCopies(shardCount, Import.Growth.NONE).toArray(Import.Growth[]::new));
    }

    /**
     * Sends the rows that have no result yet. One batch is under way at a time, so rows are written in their order.
     *
     * @return completes when no shard works on the batch any more; with a failure, if there was one
     */
    CompletableFuture<Optional<RaftException>> send(List<FileRow> batch) {
        int first = batchCount++ % growths.length();
        List<FileRow> rows = batch.stream().filter(row -> row.result == null).toList();
        return later(first, rows).thenCompose(failure -> {
            Map<Integer, List<FileRow>> others = new TreeMap<>();
            for (FileRow row : rows) {
                if (row.result != null && row.result.verdict() == Import.Verdict.OTHER_SHARD && growths.length() > 1) {
                    others.computeIfAbsent(row.result.shard(), any -> new ArrayList<>())
                            .add(row);
                    row.result = null;
                }
            }
            CompletableFuture<Optional<RaftException>> all = CompletableFuture.completedFuture(failure);
            for (Map.Entry<Integer, List<FileRow>> shard : others.entrySet()) {
                all = all.thenCombine(later(shard.getKey(), shard.getValue()), (one, other) -> one.or(() -> other));
            }
            return all;
        });
    }

    private CompletableFuture<Optional<RaftException>> later(int shard, List<FileRow> rows) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        sendTo(shard, rows);
                        return Optional.empty();
                    } catch (RaftException failure) {
                        return Optional.of(failure);
                    }
                },
                threads);
    }

    private void sendTo(int shard, List<FileRow> rows) {
        int most = rows.size();
        for (int done = 0; done < rows.size(); ) {
            List<FileRow> part = rows.subList(done, Math.min(rows.size(), done + most));
            List<Import.Result> results = attempt(shard, part);
            // A leader ends a batch that takes long, and would read a large rest in vain each time.
            most = Math.max(1, results.isEmpty() ? part.size() / 2 : 2 * results.size());
            for (Import.Result result : results) {
                rows.get(done++).result = result;
                if (result.verdict() == Import.Verdict.STOPPED) {
                    return;
                }
            }
        }
    }

    /** The results of the first rows; none if fewer must be sent at once. */
    private List<Import.Result> attempt(int shard, List<FileRow> rows) {
        try {
            Import.Answer answer = shards.submit(
                    shard,
                    new Import(
                            options.table(),
                            rows.stream()
                                    .map(row -> Objects.requireNonNull(row.content))
                                    .toList(),
                            options.overwrite(),
                            options.isForThisShard(),
                            options.dryRun().map(any -> growths.get(shard))));
            growths.set(shard, answer.growth());
            return answer.rows();
        } catch (RaftException.Rejected rejected) {
            // This throws unless the rows are to blame, which can only be for their size.
            shards.submit(shard, options);
            return rows.size() > 1
                    ? List.of()
                    : List.of(Import.Result.of(Import.Verdict.BAD, "", String.valueOf(rejected.getMessage())));
        } catch (RaftException failure) {
            rows.forEach(row -> row.isUnknown =
                    !failure.isDefinitelyNotDone() && options.dryRun().isEmpty());
            throw failure;
        }
    }
}
