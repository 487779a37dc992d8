package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Sends rows to one shard, in as many requests as that needs. One thread at a time uses it. */
final class ShardRequests {

    private final Import options;
    private final RowSender.Shards shards;
    private final int shard;

    /** What the rows so far would have added; empty unless this is a dry run. */
    private Optional<Import.Growth> dryRun;

    /** @param options a request without rows */
    ShardRequests(Import options, boolean isDryRun, RowSender.Shards shards, int shard) {
        this.shards = shards;
        this.options = options;
        this.shard = shard;
        this.dryRun = Optional.of(Import.Growth.NONE).filter(any -> isDryRun);
    }

    /** Blocks until each row has its result, or the shard has stopped or failed. */
    Optional<RaftException> send(List<FileRow> rows) {
        try {
            sendUntilStopped(rows);
            return Optional.empty();
        } catch (RaftException failure) {
            return Optional.of(failure);
        }
    }

    private void sendUntilStopped(List<FileRow> rows) {
        int most = rows.size();
        for (int done = 0; done < rows.size(); ) {
            List<FileRow> part = rows.subList(done, Math.min(rows.size(), done + most));
            List<Import.Result> results = attempt(part);
            // Send at most twice what the leader has taken. It ends a slow batch, and would read a large rest in vain.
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
    private List<Import.Result> attempt(List<FileRow> rows) {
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
                            dryRun));
            dryRun = dryRun.map(earlier -> answer.growth());
            return answer.rows();
        } catch (RaftException.Rejected rejected) {
            // Repeat the request without rows. If that is accepted, the rows were too large; otherwise this throws.
            shards.submit(shard, options);
            return rows.size() > 1
                    ? List.of()
                    : List.of(Import.Result.of(Import.Verdict.BAD, "", String.valueOf(rejected.getMessage())));
        } catch (RaftException failure) {
            rows.forEach(row -> row.isUnknown = !failure.isDefinitelyNotDone() && dryRun.isEmpty());
            throw failure;
        }
    }
}
