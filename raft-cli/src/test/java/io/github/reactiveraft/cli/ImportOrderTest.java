package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.Import.Verdict;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Compares an import into the group "actual" with the plainest way to get the same rows into the group "expected": one
 * request at a time, and to each shard all rows that are left, of which it keeps its own.
 */
@Timeout(300)
@Tag("slow")
class ImportOrderTest extends HostFixture {

    private static final int SHARDS = 3;
    private static final int ROWS = 20_000;
    private static final long QUOTA_BYTES = 700_000;
    private static final String NO_LIMIT = " --max-bad-rows 1000000";

    /** The bytes of a file do not show the shard of this key, nor whether two keys are the same. */
    record Seat(int number, String show) {
        Seat {
            show = show.toLowerCase(Locale.ROOT);
        }
    }

    record Guest(int badge) {
        Guest {
            if (badge < 0) {
                throw new IllegalArgumentException("A badge is not negative");
            }
        }
    }

    private static final Table<Seat, Guest> SEATS = Table.of("seats", Seat.class, Guest.class);
    private static final Table<Long, Guest> GUESTS = Table.of("guests", Long.class, Guest.class);

    private final ServiceBuilder theatre = Service.named("theatre")
            .shards(SHARDS)
            .table(SEATS, SEATS.uniqueIndex("show", "badge"))
            .shardKey(SEATS, "show")
            .table(GUESTS)
            .shardKey(GUESTS);
    private final Random random = new Random(1);

    @Test
    void rowsThatCompeteForKeysAndUniqueValuesEndAsInTheOrderOfTheFile() {
        create(1);
        List<Import.Row> rows = seats(40);
        List<Import.Row> others = seats(40);

        assertSame("seats", importing("seats", rows, NO_LIMIT), oneAtATime("seats", rows, false));
        assertSame("seats", importing("seats", others, NO_LIMIT + " --overwrite"), oneAtATime("seats", others, true));
    }

    @Test
    void dryRunSaysTheSameWithOneBatchInFlightAndWithSeveral() {
        create(1);
        List<Import.Row> rows = seats(2_000);
        List<Import.Row> badAtTheEnd = guests(n -> n > 15_500);

        assertThat(importing("seats", rows, " --dry-run" + NO_LIMIT).out())
                .contains("unique index", "the same key", "\"stoppedAtLine\":null")
                .isEqualTo(importing("seats", rows, " --dry-run --max-bad-rows 999")
                        .out());
        assertThat(importing("guests", badAtTheEnd, " --dry-run --max-bad-rows 2000")
                        .out())
                .contains("\"stoppedAtLine\":18001", "\"bad\":2500");
        assertThat(export("seats", "actual")).isEmpty();
    }

    @Test
    void limitOfBadRowsStopsAfterTheBatchThatExceedsIt() {
        create(1);
        List<Import.Row> rows = guests(n -> n > 8_000 && n < 8_200);

        Run run = importing("guests", rows, "");

        assertThat(count(run, "stoppedAtLine")).isEqualTo(9_001);
        assertSame("guests", run, oneAtATime("guests", rows.subList(0, 9_000), false));
    }

    @Test
    void fullQuotaStopsAtTheSameLineAndAllWrittenRowsAreCounted() {
        theatre.quota(QUOTA_BYTES);
        create(1);
        List<Import.Row> rows = guests(n -> false);

        Run run = importing("guests", rows, NO_LIMIT);

        int stopLine = oneAtATime("guests", rows, false).entrySet().stream()
                .filter(line -> line.getValue() == Verdict.STOPPED)
                .findFirst()
                .orElseThrow()
                .getKey();
        List<String> written = export("guests", "actual");
        assertThat(count(run, "stoppedAtLine")).isEqualTo(stopLine).isGreaterThan(9_000);
        assertThat(written).hasSize(count(run, "inserted"));
        assertThat(new HashSet<>(export("guests", "expected")).containsAll(written))
                .isTrue();
        assertThat(written.stream().filter(row -> count(row, "key") < stopLine)).hasSize(stopLine - 1);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void interruptionWithSeveralBatchesInFlightLosesNoRowAndCountsEach() throws IOException, InterruptedException {
        create(1);
        List<String> line = new ArrayList<>(List.of("-cp", System.getProperty("java.class.path")));
        line.addAll(List.of((RaftApp.class.getName() + " table import guests - --group actual --json --timeout 60s"
                        + " --cluster shop --seeds " + address(1) + NO_LIMIT)
                .split(" ", -1)));
        Process importing = new ProcessBuilder(ChildProcess.java("128m", line))
                .redirectError(Redirect.DISCARD)
                .start();
        try (BufferedReader out = importing.inputReader(UTF_8)) {
            // This returns when the last batches are in flight. The input stays open, so the import cannot end by
            // itself.
            importing.getOutputStream().write(lines(guests(n -> n == 8_500)));
            importing.getOutputStream().flush();
            assertThat(out.readLine()).startsWith("{\"line\":8500");

            importing.toHandle().destroy();

            assertThat(importing.waitFor()).isEqualTo(143);
            String summary = Objects.requireNonNull(out.readLine());
            List<Integer> keys = export("guests", "actual").stream()
                    .map(row -> count(row, "key"))
                    .toList();
            int stopLine = count(summary, "stoppedAtLine");
            assertThat(summary).contains("interrupted");
            assertThat(keys.size() - count(summary, "inserted")).isBetween(0, count(summary, "unknown"));
            assertThat(keys.stream().filter(key -> key < stopLine)).hasSize(stopLine - 2);
        } finally {
            importing.destroyForcibly();
        }
    }

    @Test
    void lossOfALeaderChangesNoVerdict() {
        electionTimeout = ABOVE_ANY_PAUSE;
        create(3);
        List<Import.Row> rows = seats(40);
        SortedMap<Integer, Verdict> expected = oneAtATime("seats", rows, false);
        raft("transfer h3 --group actual.0of3 --timeout 60s").done();
        InputStream file = new ByteArrayInputStream(lines(rows)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                if (pos > count * 0.8 && running.containsKey(3)) {
                    stop(3);
                }
                return super.read(bytes, offset, Math.min(length, 8_192));
            }
        };

        assertSame("seats", importing("seats", file, NO_LIMIT), expected);
    }

    private void create(int hostCount) {
        Service service = theatre.build();
        moreKinds = server -> server.kind("theatre", service::machineFor);
        bootstrap(hostCount);
        for (String group : List.of("actual", "expected")) {
            raft("groups create " + group + " --kind theatre --timeout 60s --replicas " + hostCount + " --shards "
                            + SHARDS)
                    .done();
        }
    }

    /** The fewer shows there are, the more rows have the same key or the same badge. */
    private List<Import.Row> seats(int showCount) {
        return IntStream.range(0, ROWS)
                .mapToObj(n -> row(
                        "{\"number\":" + random.nextInt(1_000) + ",\"show\":\"" + (random.nextBoolean() ? "s" : "S")
                                + random.nextInt(showCount) + "\"}",
                        random.nextInt(1_000) - 5))
                .toList();
    }

    /** Each key is the number of its line. */
    private static List<Import.Row> guests(IntPredicate isBad) {
        return IntStream.rangeClosed(1, ROWS)
                .mapToObj(n -> row(String.valueOf(n), isBad.test(n) ? -1 : 1))
                .toList();
    }

    private static Import.Row row(String key, int badge) {
        return new Import.Row(key, "{\"badge\":" + badge + "}", Optional.empty());
    }

    private static byte[] lines(List<Import.Row> rows) {
        return rows.stream()
                .map(row -> "{\"key\":" + row.key() + ",\"value\":" + row.value() + "}\n")
                .collect(Collectors.joining())
                .getBytes(UTF_8);
    }

    private Run importing(String table, List<Import.Row> rows, String options) {
        return importing(table, new ByteArrayInputStream(lines(rows)), options);
    }

    private Run importing(String table, InputStream file, String options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StringWriter err = new StringWriter();
        String line = "table import " + table + " - --group actual --json --timeout 60s" + options;
        int exitCode = new RaftApp(Map.of("RAFT_CLUSTER", "shop", "RAFT_SEEDS", address(1)), file, out)
                .execute(new PrintWriter(err, true), line.split(" ", -1));
        return new Run(exitCode, out, err.toString());
    }

    /** The verdict of each line. Each shard goes on until its own quota is full. */
    private SortedMap<Integer, Verdict> oneAtATime(String table, List<Import.Row> rows, boolean overwrites) {
        SortedMap<Integer, Verdict> verdicts = new TreeMap<>();
        Set<String> keys = new HashSet<>();
        List<Integer> lines = new ArrayList<>();
        for (int line = 1; line <= rows.size(); line++) {
            if (keys.add(rows.get(line - 1).key())) {
                lines.add(line);
            } else {
                verdicts.put(line, Verdict.BAD);
            }
        }
        for (int shard = 0; shard < SHARDS; shard++) {
            var client = first().group("expected." + shard + "of" + SHARDS, ServiceMessage.codecs());
            lines.removeIf(line -> verdicts.getOrDefault(line, Verdict.OTHER_SHARD) != Verdict.OTHER_SHARD);
            Verdict last = Verdict.INSERTED;
            for (int done = 0; done < lines.size() && last != Verdict.STOPPED; ) {
                List<Import.Row> batch = lines.subList(done, Math.min(lines.size(), done + Import.MAX_ROWS)).stream()
                        .map(line -> rows.get(line - 1))
                        .toList();
                for (Import.Result result :
                        submit(client, new Import(table, batch, overwrites, false, Optional.empty()))) {
                    last = result.verdict();
                    verdicts.put(lines.get(done++), last);
                }
            }
        }
        return verdicts;
    }

    /** No results if the service is still starting. */
    private static List<Import.Result> submit(
            RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client, Import request) {
        ServiceMessage answer =
                Objects.requireNonNull(client.submit(Signature.message(request)).block(LIMIT));
        JsonText outcome = new JsonText(answer.json());
        return outcome.fields().containsKey("unavailable")
                ? List.of()
                : ((Import.Answer) TypeMapper.of(Import.Answer.class)
                                .decode(outcome.field("result").text().getBytes(UTF_8)))
                        .rows();
    }

    private void assertSame(String table, Run run, SortedMap<Integer, Verdict> expected) {
        List<Integer> badLines = run.out()
                .lines()
                .filter(line -> line.startsWith("{\"line\""))
                .map(line -> Integer.valueOf(new JsonText(line).field("line").text()))
                .toList();
        assertThat(badLines)
                .as(run.err())
                .isNotEmpty()
                .isEqualTo(expected.keySet().stream()
                        .filter(line -> expected.get(line) == Verdict.BAD || expected.get(line) == Verdict.EXISTS)
                        .toList());
        for (Verdict verdict : List.of(Verdict.INSERTED, Verdict.REPLACED, Verdict.UNCHANGED)) {
            assertThat(count(run, verdict.name().toLowerCase(Locale.ROOT)))
                    .as("%s", verdict)
                    .isEqualTo(Collections.frequency(expected.values(), verdict));
        }
        assertThat(export(table, "actual")).isEqualTo(export(table, "expected"));
    }

    private static int count(Run run, String field) {
        return count(run.out().lines().reduce((earlier, later) -> later).orElseThrow(), field);
    }

    private static int count(String json, String field) {
        return Integer.parseInt(new JsonText(json).field(field).text());
    }

    private List<String> export(String table, String group) {
        return raft("table export " + table + " --timeout 60s --group " + group)
                .done()
                .lines()
                .sorted()
                .toList();
    }
}
