package io.github.reactiveraft.cli.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.protocol.Import;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Counts what an import sends, and how far it reads ahead. The shards take each row of their own. */
class ImportBudgetTest {

    private static final int SHARDS = 4;
    private static final Import OPTIONS = new Import("notes", List.of(), false, false, Optional.empty());

    private final List<Import> requests = new ArrayList<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private int failingShard = -1;
    private long maxBadCount = Long.MAX_VALUE;
    private long readCount;
    private long mostAhead;

    @Test
    void rowWithASimpleKeyIsSentOnce() throws IOException {
        run("long", 20_000, "1");

        assertThat(requests.stream().mapToInt(request -> request.rows().size()).sum())
                .isEqualTo(20_000);
    }

    @Test
    void rowWithARecordAsItsKeyCostsOnlyThatKeyOnceMore() throws IOException {
        run("Id(long id)", 20_000, "1");

        List<Import.Row> sent =
                requests.stream().flatMap(request -> request.rows().stream()).toList();
        assertThat(sent).hasSize(40_000);
        assertThat(sent.stream().filter(row -> !row.value().isEmpty())).hasSize(20_000);
    }

    @Test
    void sevenBatchesAreInFlightForFourShards() throws IOException {
        run("long", 40_000, "1");

        assertThat(mostAhead).as("with the batch that is read next").isEqualTo(8_000);
    }

    @Test
    void shortImportKeepsOneBatchInFlight() throws IOException {
        run("long", 8_000, "1");

        assertThat(mostAhead).as("with the batch that is read next").isEqualTo(2_000);
    }

    @Test
    void noBatchFollowsOneThatMayExceedTheLimitOfBadRows() throws IOException {
        maxBadCount = 1_999;

        run("long", 40_000, "1");

        assertThat(mostAhead).as("with the batch that is read next").isEqualTo(3_000);
    }

    @Test
    void largeRowsInFlightAreBoundedByTheirSize() throws IOException {
        run("long", 100, '"' + "x".repeat(1 << 20) + '"');

        assertThat(mostAhead).isEqualTo(3);
    }

    @Test
    void batchesThatWaitForAShardShareARoundTrip() {
        List<CompletableFuture<Optional<RaftException>>> sent = sendTwelveBatches();

        assertThat(sent).allMatch(batch -> batch.join().isEmpty());
        assertThat(requests).hasSize(12);
    }

    @Test
    void afterAFailureNoRequestBeginsWithALaterBatch() {
        failingShard = 1;

        List<CompletableFuture<Optional<RaftException>>> sent = sendTwelveBatches();

        assertThat(sent.get(0).join()).containsInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertThat(requests).extracting(request -> request.rows().size()).containsExactly(1_000, 1_000, 250, 250);
    }

    @Test
    void shardGetsItsRowsInOrderThoughTheLatestTaskRunsFirst() {
        Deque<Runnable> stack = new ArrayDeque<>();
        RowSender sender = new RowSender(OPTIONS, 1, this::answerAsOnlyShard, stack::push);

        List<CompletableFuture<Optional<RaftException>>> sent = new ArrayList<>();
        for (int batch = 0; batch < 3; batch++) {
            sent.add(sender.send(LongStream.range(1_000L * batch, 1_000L * (batch + 1))
                    .mapToObj(key -> FileRow.of(key + 1, new Import.Row(String.valueOf(key), "1", Optional.empty())))
                    .toList()));
        }
        while (!stack.isEmpty()) {
            stack.pop().run();
        }

        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertThat(requests.stream().filter(request -> request.dryRun().isEmpty()))
                .extracting(request -> request.rows().get(0).key())
                .containsExactly("0", "1000", "2000");
    }

    private Import.Answer answerAsOnlyShard(int shard, Import request) {
        requests.add(request);
        List<Import.Result> results =
                Collections.nCopies(request.rows().size(), Import.Result.of(Import.Verdict.INSERTED));
        return new Import.Answer(results, Import.Growth.NONE, Optional.empty());
    }

    private List<CompletableFuture<Optional<RaftException>>> sendTwelveBatches() {
        RowSender sender = new RowSender(OPTIONS, SHARDS, this::answer, tasks::add);
        List<CompletableFuture<Optional<RaftException>>> sent = new ArrayList<>();
        for (int batch = 0; batch < 12; batch++) {
            List<FileRow> rows = new ArrayList<>();
            for (long key = 1_000L * batch; rows.size() < 1_000; key++) {
                FileRow row = FileRow.of(key + 1, new Import.Row(String.valueOf(key), "1", Optional.empty()));
                row.shard = (int) (key % SHARDS);
                rows.add(row);
            }
            sent.add(sender.send(rows));
        }
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        return sent;
    }

    private void run(String keyType, int rowCount, String value) throws IOException {
        KeyLayout keys = KeyLayout.of(keyType + " -> String", Map.of());
        RowReader file = () -> {
            if (readCount == rowCount) {
                return null;
            }
            readCount++;
            String key = keys.isRecord() ? "{\"id\":" + readCount + "}" : String.valueOf(readCount);
            return FileRow.of(readCount, new Import.Row(key, value, Optional.empty()));
        };
        ImportTally tally = new ImportTally(new TableImportCommand(), file, false, true);
        long[] finishedCount = {0};
        try (SeenHashes seen = new SeenHashes()) {
            new ImportRun(file, keys, new RowSender(OPTIONS, SHARDS, this::answer, Runnable::run), tally, seen)
                    .run(maxBadCount, finished -> {
                        mostAhead = Math.max(mostAhead, readCount - finishedCount[0]);
                        finishedCount[0] = finished;
                    });
        }
        assertThat(finishedCount[0]).isEqualTo(rowCount);
        assertThat(tally.badCount()).isZero();
    }

    private Import.Answer answer(int shard, Import request) {
        requests.add(request);
        if (shard == failingShard) {
            throw new RaftException.OutcomeUnknown("The answer is lost", null);
        }
        List<Import.Result> results = request.rows().stream()
                .map(row -> ShardKey.shardOfKey(Long.valueOf(row.key().replaceAll("\\D", "")), SHARDS))
                .map(owner -> owner == shard
                        ? Import.Result.of(Import.Verdict.INSERTED)
                        : new Import.Result(Import.Verdict.OTHER_SHARD, "", "", owner, Optional.empty()))
                .toList();
        return new Import.Answer(results, Import.Growth.NONE, Optional.empty());
    }
}
