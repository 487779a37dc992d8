package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Immutables;
import io.github.reactiveraft.tables.JsonCodec;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What the command line does for a record machine. */
@Tag("slow")
@Timeout(120)
class RecordMachineCommandsTest extends HostFixture {

    record Lot(String name, long price) {}

    record State(Map<String, Lot> lots) {}

    record Put(Lot lot) implements Command<Void> {}

    record Grow(int length) implements Command<Void> {}

    // snippet: rows
    record Line(String key, Lot value) {}

    record LinesAfter(Optional<String> key) implements Query<List<Line>> {}

    static List<Line> linesAfter(LinesAfter after, State state) {
        return state.lots().entrySet().stream()
                .filter(lot ->
                        after.key().map(key -> lot.getKey().compareTo(key) > 0).orElse(true))
                .sorted(Map.Entry.comparingByKey())
                .limit(1_000)
                .map(lot -> new Line(lot.getKey(), lot.getValue()))
                .toList();
    }

    static void export(RecordClient client, Path file) throws IOException {
        Codec<Line> json = JsonCodec.of(Line.class);
        Files.write(
                file,
                client.read(new LinesAfter(Optional.empty()))
                        .expand(page -> page.isEmpty()
                                ? Mono.empty()
                                : client.read(new LinesAfter(
                                        Optional.of(page.get(page.size() - 1).key()))))
                        .flatMapIterable(page -> page)
                        .map(line -> new String(json.encode(line), StandardCharsets.UTF_8))
                        .toIterable());
    }
    // end

    private static final RecordMachine RECORDS = RecordMachine.of(State.class, new State(Map.of()))
            .voidCommand(
                    Put.class,
                    (put, context) -> context.update(new State(
                            Immutables.with(context.state().lots(), put.lot().name(), put.lot()))))
            .voidCommand(
                    Grow.class,
                    (grow, context) -> context.update(new State(Map.of("a", new Lot("x".repeat(grow.length()), 1)))))
            .query(LinesAfter.class, RecordMachineCommandsTest::linesAfter)
            .build();

    private static final Service SERVICE = Service.named("auction")
            .table(Table.of("lots", String.class, Lot.class))
            .build();

    private RecordClient started() {
        moreKinds = server -> server.kind("records", group -> RECORDS.machine()).kind("auction", SERVICE::machineFor);
        bootstrap(1);
        raft("groups create old --kind records --replicas 1").done();
        return RecordClient.of(first().group("old", RECORDS.machine()));
    }

    @Test
    void stateMovesIntoTheTableOfAService() throws IOException {
        RecordClient old = started();
        Flux.range(0, 1_200)
                .flatMap(n -> old.submit(new Put(new Lot("lot " + n, n))))
                .blockLast(LIMIT);
        old.submit(new Put(new Lot("", 0))).block(LIMIT);

        export(old, root.resolve("lots.jsonl"));
        raft("groups create auction --kind auction --replicas 1").done();

        assertThat(raft("table import lots DIR/lots.jsonl --group auction").done())
                .contains("1201 inserted");
        assertThat(raft("table export lots --group auction").done().lines())
                .hasSize(1_201)
                .contains("{\"key\":\"lot 7\",\"value\":{\"name\":\"lot 7\",\"price\":7},\"expiresAt\":null}");
    }

    @Test
    void largeStateIsAWarningUntilItShrinks() {
        RecordClient old = started();

        old.submit(new Grow(5 << 20)).block(LIMIT);
        raft("snapshot --group old").done();
        Run diagnosis = raft("diagnose");
        assertThat(diagnosis.exitCode()).isZero();
        assertThat(diagnosis.err()).contains("Group old has a state of", "Move to a service");

        old.submit(new Grow(1)).block(LIMIT);
        raft("snapshot --group old").done();
        assertThat(raft("diagnose").err()).doesNotContain("has a state of");
    }

    @Test
    void dumpPrintsCommandsAsText() {
        started().submit(new Put(new Lot("Väse\u202e", 3))).block(LIMIT);
        Path replica = replica(1, "old");
        stop(1);

        assertThat(Run.of(Map.of(), new byte[0], "log", "dump", replica.toString())
                        .done())
                .contains("{\"Put\":{\"lot\":{\"name\":\"Väse\\u202e\",\"price\":3}}}");
    }
}
