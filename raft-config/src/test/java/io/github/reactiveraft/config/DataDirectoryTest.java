package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceBuilder;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

/** What can happen to the directory of a real node, and what it then tells. */
@Tag("slow")
class DataDirectoryTest {

    record Note(String text, String author) {}

    record Put(int key) implements Command<Void> {}

    record Count() implements Query<Long> {}

    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final Table<Integer, Note> NOTES = Table.of("notes", Integer.class, Note.class);

    @TempDir
    Path root;

    private final List<RaftNode<?, ?, ?>> started = new ArrayList<>();

    private static ServiceBuilder notes() {
        return Service.named("notes")
                .voidCommand(Put.class, (put, tx) -> tx.put(NOTES, put.key(), new Note("x".repeat(3_000), "ann")))
                .query(Count.class, (count, view) -> view.count(NOTES, Range.all()));
    }

    private Path directory() {
        return root.resolve("n1");
    }

    private RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> start(
            StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine, String store) {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster",
                "notes",
                "node",
                "n1",
                "members",
                "n1=127.0.0.1:0",
                "directory",
                directory().toString(),
                "store",
                store,
                "segment-bytes",
                "4k",
                "timeout",
                "1m",
                "warm-up",
                "off"));
        var node = Objects.requireNonNull(config.server(machine).start().block(WAIT));
        started.add(node);
        return node;
    }

    private RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> start(String store) {
        return start(notes().table(NOTES).build().machine(), store);
    }

    @AfterEach
    void stop() {
        Flux.fromIterable(started).concatMap(RaftNode::close).blockLast(WAIT);
    }

    private static void putAndCompact(RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node, int from) {
        Flux.range(from, 20)
                .concatMap(key -> ServiceClient.of(node).submit(new Put(key)))
                .blockLast(WAIT);
        node.admin().takeSnapshot().block(WAIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "identity"})
    void nodeStopsWhenItsFilesAreGone(String name) throws IOException {
        var node = start("heap");
        ServiceClient.of(node).submit(new Put(1)).block(WAIT);

        Files.move(directory().resolve(name), root.resolve("elsewhere"));

        StepVerifier.create(node.terminated())
                .expectErrorSatisfies(end -> assertThat(end).hasMessageContaining("was deleted, moved or replaced"))
                .verify(WAIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap", "rocksdb"})
    void compactionMakesRoomAndLosesNothing(String store) {
        var node = start(store);
        putAndCompact(node, 0);
        putAndCompact(node, 20);
        ServiceClient.of(node).submit(new Put(40)).block(WAIT);
        RaftStorage storage = RaftStorage.in(directory());
        assertThatThrownBy(storage::compact).isInstanceOf(StorageException.class);
        stop();
        int segmentCount = storage.inspect().log().segments().size();

        storage.compact();

        assertThat(storage.inspect().snapshots()).hasSize(1);
        assertThat(storage.inspect().log().segments()).hasSizeLessThan(segmentCount / 4);
        assertThat(storage.inspect().findings()).isEmpty();
        assertThat(ServiceClient.of(start(store)).read(new Count()).block(WAIT)).isEqualTo(41);
    }

    @Test
    void newIndexIsFollowedByASnapshot() {
        putAndCompact(start("rocksdb"), 0);
        stop();

        var node = start(notes().table(NOTES.index("author")).build().machine(), "rocksdb");

        StepVerifier.create(Flux.interval(Duration.ofMillis(20), Schedulers.parallel())
                        .onBackpressureLatest()
                        .any(tick -> Stream.of(directory().toFile().list())
                                        .filter(name -> name.endsWith(".snap"))
                                        .count()
                                == 2))
                .expectNext(true)
                .expectComplete()
                .verify(WAIT);
        assertThat(ServiceClient.of(node).read(new Count()).block(WAIT)).isEqualTo(20);
    }

    @Test
    void failingSnapshotsShowUntilOneSucceeds() {
        AtomicBoolean fails = new AtomicBoolean(true);
        var node = start(
                new ForwardingStateMachine<>(notes().table(NOTES).build().machine()) {
                    @Override
                    public Publisher<ByteBuffer> snapshot() {
                        return fails.get() ? Flux.error(new IOException("no copy")) : super.snapshot();
                    }
                },
                "heap");
        NodeMetrics metrics = node.measure(new NodeMetrics.Listener() {}).orElseThrow();

        assertThatThrownBy(() -> putAndCompact(node, 0)).hasMessageContaining("no copy");
        assertThat(node.diagnosis().isHealthy()).isFalse();
        assertThat(node.diagnosis().sentence()).contains("cannot take a snapshot", "no copy");
        assertThat(metrics.failingTaskCount()).isOne();
        assertThat(node.health().isReady()).isTrue();

        fails.set(false);
        putAndCompact(node, 0);
        assertThat(node.diagnosis().isHealthy()).isTrue();
        assertThat(metrics.failingTaskCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0", "\u200B ", "\u00C2\u00A0", "\uFEFF"})
    void pastedSpacesAreNoPartOfASetting(String space) {
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster" + space,
                "\u201Cnotes\u201D",
                "node",
                space + "n1",
                "members",
                "'n1=127.0.0.1:7001'" + space,
                "directory",
                space + directory()));

        assertThat(config.directory()).isEqualTo(directory());
        assertThat(config.settings().cluster()).isEqualTo("notes");
        assertThat(config.listenAddress()).isEqualTo("127.0.0.1:7001");
    }
}
