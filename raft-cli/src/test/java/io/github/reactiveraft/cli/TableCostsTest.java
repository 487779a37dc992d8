package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import reactor.core.publisher.Flux;

/** What exports and imports cost, and what they leave behind. Some run in a process of their own. */
@Timeout(180)
@Tag("slow")
class TableCostsTest extends HostFixture {

    record Place(String shelf, int row) {}

    record Write(String shelf, int row, int length) implements Command<Void> {}

    record Shout(String shelf) implements Command<String> {}

    private static final Table<Place, String> NOTES = Table.of("notes", Place.class, String.class);

    private Service create(int shardCount) {
        Service service = Service.named("notes")
                .shards(shardCount)
                .table(NOTES)
                .shardKey(NOTES, "shelf")
                .voidCommand(
                        Write.class,
                        (write, tx) -> tx.put(NOTES, new Place(write.shelf(), write.row()), "x".repeat(write.length())))
                .shardKey(Write.class, "shelf")
                .command(Shout.class, (shout, tx) -> shout.shelf().toUpperCase(Locale.ROOT))
                .shardKey(Shout.class, "shelf")
                .build();
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("notes", service::machineFor);
        bootstrap(1);
        raft("groups create notes --kind notes --replicas 1 --shards " + shardCount)
                .done();
        return service;
    }

    @Test
    void exportTakesASnapshotIfTheRowsExceedTheLimitForAnAnswer() {
        limits = RaftLimits.defaults().withEntryBytes(64 << 10);
        ServiceClient client = create(1).client(first(), "notes");
        Flux.range(0, 10)
                .concatMap(row -> client.submit(new Write("a", row, 10_000)))
                .blockLast(LIMIT);

        assertThat(raft("table export notes --group notes").done().lines()).hasSize(10);
    }

    @Test
    void exportOfAKeyFindsRowsFromBeforeTheTableHadItsShardKey() {
        Function<Boolean, Service> release = hasShardKey -> {
            var notes = Service.named("notes")
                    .shards(2)
                    .table(NOTES)
                    .voidCommand(Write.class, (write, tx) -> tx.put(NOTES, new Place("a", write.row()), "x"))
                    .shardKey(Write.class, "shelf");
            return (hasShardKey ? notes.shardKey(NOTES, "shelf") : notes).build();
        };
        electionTimeout = ABOVE_ANY_PAUSE;
        moreKinds = server -> server.kind("notes", release.apply(false)::machineFor);
        bootstrap(1);
        raft("groups create notes --kind notes --replicas 1 --shards 2").done();
        ServiceClient client = release.apply(false).client(first(), "notes");
        Flux.range(0, 10)
                .concatMap(n -> client.submit(new Write("s" + n, n, 1)))
                .blockLast(LIMIT);

        stop(1);
        moreKinds = server -> server.kind("notes", release.apply(true)::machineFor);
        start(1);
        raft("table import notes - --group notes", "shelf,row,value\na,10,x\nb,1,x\nc,1,x\nd,1,x\ne,1,x\n")
                .done();

        assertThat(raft("table export notes a --group notes").done().lines()).hasSize(11);
    }

    private List<String> command(String heap, String line) {
        List<String> arguments =
                new ArrayList<>(List.of("-cp", System.getProperty("java.class.path"), RaftApp.class.getName()));
        arguments.addAll(
                List.of((line + " --group notes --cluster shop --timeout 60s --seeds " + address(1)).split(" ", -1)));
        return ChildProcess.java(heap, arguments);
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("h1/groups"))) {
            return files.filter(file -> file.getFileName().toString().endsWith(".snap"))
                    .toList();
        }
    }

    @Test
    void rangeOfOneShardTakesNoSnapshotAndHasTheSameRows() throws IOException {
        Service service = create(2);
        raft("table import notes - --group notes", """
                shelf,row,value,row.expiresAt
                a,1,x,2099-01-01T00:00:00Z
                a,2,y,
                a,10,z,
                """).done();
        List<String> shelves = List.of("b", "c", "d", "e");
        ServiceClient client = service.client(first(), "notes");
        Flux.fromIterable(shelves)
                .concatMap(shelf -> client.submit(new Write(shelf, 1, 1_000_000)))
                .blockLast(LIMIT);
        assertThat(shelves.stream().map(service::shardOf)).contains(0, 1);

        String small = raft("table export notes a --group notes").done();
        String large = shelves.stream()
                .map(shelf ->
                        raft("table export notes " + shelf + " --group notes").done())
                .collect(Collectors.joining());
        assertThat(raft("table export notes --from a --from 2 --before a --before 10 --group notes")
                        .done()
                        .lines())
                .containsExactly(small.lines().toList().get(1));
        assertThat(snapshots()).isEmpty();

        List<String> all = raft("table export notes --from a --group notes")
                .done()
                .lines()
                .sorted()
                .toList();
        assertThat(all.equals((small + large).lines().sorted().toList())).isTrue();
        assertThat(snapshots()).isNotEmpty();
        Flux.range(2, 2)
                .concatMap(row -> client.submit(new Write("b", row, 1_000_000)))
                .blockLast(LIMIT);
        assertThat(raft("table export notes b --group notes").done().lines().count())
                .isEqualTo(3);
    }

    @Test
    void heapOfAnExportDoesNotGrowWithTheShards() throws IOException {
        ServiceClient client = create(32).client(first(), "notes");
        Flux.range(0, 600)
                .flatMap(n -> client.submit(new Write("s" + n, 1, 80_000)), 8)
                .blockLast(LIMIT);

        List<String> command = command("32m", "table export notes -o " + root.resolve("all.jsonl"));
        try (ChildProcess export = ChildProcess.start(root.resolve("export"), command)) {
            assertThat(export.exitCode(LIMIT.multipliedBy(2)))
                    .as("%s %s", export.outLines(), export.errLines())
                    .isZero();
        }

        try (Stream<String> rows = Files.lines(root.resolve("all.jsonl"))) {
            assertThat(rows.count()).isEqualTo(600);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void importThatIsInterruptedWhileItWaitsForInputSaysWhatItHasWritten() throws IOException, InterruptedException {
        create(2);
        String rows = IntStream.range(0, 3_500)
                .mapToObj(n -> "s" + n + ",1," + "x".repeat(100) + "\n")
                .collect(Collectors.joining("", "shelf,row,value\nbad,row,x\n", ""));

        Process running = new ProcessBuilder(command("64m", "table import notes - --json"))
                .redirectError(Redirect.DISCARD)
                .start();
        try (BufferedReader out = running.inputReader(UTF_8)) {
            running.outputWriter(UTF_8).append(rows).flush();
            assertThat(out.readLine()).startsWith("{\"line\":2");

            // Unlike the process's own destroy(), this leaves its input open.
            running.toHandle().destroy();

            assertThat(running.waitFor()).isEqualTo(143);
            JsonText summary = new JsonText(Objects.requireNonNull(out.readLine()));
            long inserted = Long.parseLong(summary.field("inserted").text());
            assertThat(summary.field("cause").string()).contains("interrupted");
            assertThat(inserted).isGreaterThanOrEqualTo(999);
            assertThat(raft("table export notes --group notes").done().lines().count())
                    .isBetween(
                            inserted,
                            inserted + Long.parseLong(summary.field("unknown").text()));
        } finally {
            running.destroyForcibly();
        }
    }

    @Test
    void repeatedErrorIsPrintedOnceWithItsCount() {
        create(2);
        String rows = IntStream.range(0, 50)
                .mapToObj(n -> "a,row " + n + ",x\n")
                .collect(Collectors.joining("", "shelf,row,value\n", ",1,x\n"));

        assertThat(raft("table import notes - --group notes", rows).out().lines())
                .containsExactly(
                        "Line 2, row: 'row 0' is not a number",
                        "Line 52, shelf: the cell is empty",
                        "50 rows have the error of line 2: lines 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 and more. --json lists each",
                        "Rows written to notes: 0 inserted, 0 replaced. Not written: 51 bad");
        assertThat(raft("table import notes - --group notes --json", rows).out().lines())
                .hasSize(52);
    }

    @Test
    void stateKeepsNoResultOfACall() throws IOException {
        String shard = "notes." + create(2).shardOf("secret") + "of2";

        assertThat(raft("call Shout {\"shelf\":\"secret\"} --group notes").done())
                .contains("SECRET");

        raft("backup DIR/state --group " + shard).done();
        assertThat(Files.readString(root.resolve("state"), StandardCharsets.ISO_8859_1))
                .doesNotContain("SECRET");
    }

    @Test
    void erasureListsTheResultsOfOtherClientsButNoneOfTheCommandLine() {
        Service service = create(2);
        raft("call Shout {\"shelf\":\"secret\"} --group notes").done();
        raft("table import notes - --group notes", "shelf,row,value\na,1,x\n").done();
        raft("table export notes --group notes").done();

        assertThat(raft("erase --group notes").done()).doesNotContain("stored results");

        ServiceClient client = service.client(first(), "notes");
        client.submit(new Shout("secret")).block(LIMIT);
        assertThat(raft("erase --group notes").done()).containsOnlyOnce("stored results of commands (sessions: 1)");
    }
}
