package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Where a host keeps the rows of its groups. */
@Tag("slow")
class HostStoreTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Table<Integer, String> NOTES = Table.of("notes", Integer.class, String.class);

    record Put(int id, String text) implements Command<Void> {}

    record Count() implements Query<Long> {}

    private static final Service SERVICE = Service.named("notes")
            .shards(3)
            .shardKey(NOTES)
            .voidCommand(Put.class, (put, tx) -> tx.put(NOTES, put.id(), put.text()))
            .shardKey(Put.class, "id")
            .query(Count.class, (count, view) -> view.count(NOTES, Range.all()))
            .merge(Count.class, (count, parts) -> parts.stream().reduce(0L, Long::sum))
            .build();

    private final int port = FreePorts.find(1).get(0);

    @TempDir
    private Path directory = Path.of("given by JUnit");

    /** Adds so many rows and takes snapshots, and returns the number of all rows. */
    private long run(String store, int firstId, int count) {
        HostServer server = NodeConfig.of(Map.of(
                        "cluster",
                        "shop",
                        "node",
                        "h1",
                        "members",
                        "h1=127.0.0.1:" + port,
                        "directory",
                        directory.toString(),
                        "store",
                        store,
                        "store-memory",
                        "32MiB",
                        "election-timeout",
                        "300ms"))
                .host()
                .warmUp(false)
                .kind("notes", SERVICE::machineFor);
        Function<RaftHost, Mono<Long>> work = host -> {
            ServiceClient notes = SERVICE.client(host);
            return host.admin()
                    .createGroup(SERVICE.groupSpec().withReplicas(1))
                    .thenMany(Flux.range(firstId, count).flatMap(id -> notes.submit(new Put(id, "note"))))
                    .thenMany(Flux.fromIterable(SERVICE.groupSpec().groupNames()))
                    .flatMap(name ->
                            host.group(name, ServiceMessage.codecs()).admin().takeSnapshot())
                    .then(notes.read(new Count()));
        };
        return Mono.usingWhen(server.start(), work, RaftHost::close)
                .blockOptional(LIMIT)
                .orElseThrow();
    }

    @Test
    void shardsMoveToDiskAndBackWithTheirRows() throws IOException {
        assertThat(run("heap", 0, 30)).isEqualTo(30);
        assertThat(run("rocksdb", 100, 30)).isEqualTo(60);
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.map(Path::toString).filter(name -> name.endsWith(".data")))
                    .hasSizeGreaterThanOrEqualTo(3);
        }
        assertThat(run("rocksdb", 200, 30)).isEqualTo(90);
        assertThat(run("heap", 300, 30)).isEqualTo(120);
    }
}
