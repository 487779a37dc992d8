package io.github.reactiveraft.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.View;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Real nodes with RocksDB, over real connections. */
@Tag("slow")
class StoreOnDiskTest {

    private static final int ROWS = 2_000;
    private static final Table<Long, Long> COUNTS = Table.of("counts", Long.class, Long.class);

    record AddToAll() implements Command<Long> {}

    record SumInCommand() implements Command<Long> {}

    record Nothing() implements Command<Void> {}

    record Sum() implements Query<Long> {}

    private static final Service SERVICE = Service.named("counts")
            .table(COUNTS)
            .command(
                    AddToAll.class,
                    (add, tx) -> LongStream.range(0, ROWS)
                            .map(key -> tx.put(COUNTS, key, tx.get(COUNTS, key).orElse(0L) + 1))
                            .sum())
            .command(SumInCommand.class, (sum, tx) -> carelessSum(tx))
            .voidCommand(Nothing.class, (none, tx) -> {})
            .query(Sum.class, (sum, view) -> carelessSum(view))
            .build();

    @TempDir
    Path root;

    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, RaftNode<ServiceMessage, ServiceMessage, ServiceMessage>> nodes = new TreeMap<>();
    private int memberCount = 3;
    private String featureLevel = "";
    private long expected;

    /** It takes any failure for a result, which must not hide a failure of the store. */
    private static long carelessSum(View view) {
        try {
            return view.scan(COUNTS, Range.all()).mapToLong(row -> row.value()).sum();
        } catch (RuntimeException any) {
            return -1;
        }
    }

    @AfterEach
    void stopAll() {
        Flux.fromIterable(nodes.values()).flatMap(RaftNode::close).blockLast();
    }

    @Test
    void membersMoveBetweenHeapAndDiskAndCatchUpFromEachOther() throws IOException {
        startAll("heap");
        for (String store : List.of("rocksdb", "heap")) {
            for (int n = 0; n < 3; n++) {
                stop(n);
                addAndCompact();
                start(n, store);
                assertOwnState(n);
            }
            addAndCompact();
            addAndCompact();
            assertThat(files(0, "content-*").isEmpty()).isEqualTo(store.equals("heap"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberWithADamagedFileStopsAndIsRepairedByOneRestart(boolean isFoundByCommand) throws IOException {
        startAll("rocksdb");
        addAndCompact();
        assertOwnState(0);
        stop(0);
        Path damaged = damageLargestFile(0);
        assertThat(RaftStorage.in(directory(0)).inspect().findings())
                .anyMatch(finding -> finding.toString().contains(damaged.toString()));
        start(0, "rocksdb");

        if (isFoundByCommand) {
            // Only the leader runs a handler.
            node(1).admin().transferLeadership(node(0).id()).block();
            StepVerifier.create(client(1).submit(new SumInCommand()))
                    .expectNext(expected)
                    .verifyComplete();
        } else {
            StepVerifier.create(ownSum(0)).verifyError(RaftException.class);
        }

        StepVerifier.create(node(0).terminated())
                .verifyErrorSatisfies(failure -> assertThat(failure).hasMessageContaining("is damaged"));
        start(0, "rocksdb");
        assertOwnState(0);
        assertThat(files(0, "content-*.damaged")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"heap", "rocksdb"})
    void aBackupFromDiskIsRestoredForEitherStore(String store) throws IOException {
        memberCount = 1;
        startAll("rocksdb");
        addAndCompact();
        Backup backup = Objects.requireNonNull(
                Backups.save(node(0).admin().takeBackup(), root.resolve("backup"), (done, total) -> {})
                        .block());
        stop(0);
        Files.move(directory(0), root.resolve("old"));

        Backups.restore(
                backup, NodeId.of("n0"), Members.of("n0").at("n0", address(0)), directory(0), (done, total) -> {});
        start(0, store);

        addAndCompact();
        assertOwnState(0);
    }

    @Test
    void aDamagedFileGivesNoBackup() throws IOException {
        memberCount = 1;
        startAll("rocksdb");
        addAndCompact();
        damageLargestFile(0);

        StepVerifier.create(node(0).admin().takeBackup().then())
                .verifyErrorSatisfies(failure -> assertThat(failure).hasMessageContaining("CORRUPT"));
    }

    @Test
    void anInspectionCallsBothSnapshotsCorruptThatShareADamagedFile() throws IOException {
        memberCount = 1;
        startAll("rocksdb");
        addAndCompact();
        // RocksDB may rewrite the file with the rows once, in the background.
        do {
            client(0).submit(new Nothing()).block();
            node(0).admin().takeSnapshot(node(0).id()).block();
        } while (files(0, "content-*.data").stream()
                        .filter(file -> file.toFile().length() > 8_000)
                        .count()
                > 1);
        stop(0);
        Path shared = damageLargestFile(0);

        assertThat(RaftStorage.in(directory(0)).inspect().findings()).hasSize(2).allSatisfy(finding -> {
            assertThat(finding.verdict()).isEqualTo(StorageVerdict.CORRUPT);
            assertThat(finding.toString())
                    .contains(shared.toString())
                    .doesNotContain("starts from a later one", "starts without it");
        });
    }

    @Test
    void aSurvivorOnDiskRecoversAlone() {
        startAll("rocksdb");
        addAndCompact();
        add(0);
        assertOwnState(0);
        stopAll();
        nodes.clear();

        LostMajority.of(List.of(RaftStorage.in(directory(0)))).unsafeRecover();
        start(0, "rocksdb");

        add(0);
    }

    @Test
    void snapshotsAreStreamsUntilTheFeatureSwitch() throws IOException {
        memberCount = 1;
        featureLevel = "0";
        startAll("rocksdb");
        addAndCompact();
        stop(0);

        assertThat(files(0, "{content-*,store.tmp}")).isEmpty();
        start(0, "rocksdb");
        add(0);
    }

    @Test
    void aSecondStartLeavesTheStoreOfTheFirstAlone() {
        memberCount = 1;
        startAll("rocksdb");
        addAndCompact();

        assertThatThrownBy(() -> start(0, "rocksdb")).hasMessageContaining("in use");

        addAndCompact();
        assertThatThrownBy(() -> start(0, "disk")).hasMessageContaining("write heap or rocksdb");
    }

    private void startAll(String store) {
        IntStream.range(0, memberCount).forEach(n -> start(n, store));
    }

    private void start(int n, String store) {
        String members = IntStream.range(0, memberCount)
                .mapToObj(each -> "n" + each + "=" + address(each))
                .collect(Collectors.joining(","));
        NodeConfig config = NodeConfig.of(Map.of(
                "cluster",
                "counts",
                "node",
                "n" + n,
                "members",
                members,
                "directory",
                directory(n).toString(),
                "store",
                store,
                "max-feature-level",
                featureLevel,
                "snapshot-trailing-entries",
                "0",
                "segment-bytes",
                "4k",
                "timeout",
                "1m",
                "warm-up",
                "off"));
        nodes.put(
                n,
                Objects.requireNonNull(config.server(SERVICE.machine()).start().block()));
    }

    private void stop(int n) {
        node(n).close().block();
        nodes.remove(n);
    }

    private void add(int through) {
        expected += ROWS;
        StepVerifier.create(client(through).submit(new AddToAll()))
                .expectNext(expected)
                .verifyComplete();
    }

    /** With more entries than the log that is kept for such a small state. */
    private void addAndCompact() {
        int through = nodes.keySet().iterator().next();
        add(through);
        Flux.range(0, 300).flatMap(n -> client(through).submit(new Nothing())).blockLast();
        Flux.fromIterable(nodes.values())
                .flatMap(node -> node.admin().takeSnapshot(node.id()))
                .blockLast();
    }

    private Mono<Long> ownSum(int n) {
        ReadToken token = ReadToken.start();
        nodes.values().forEach(node -> token.advance(node.status().commitIndex()));
        return client(n).read(new Sum(), ReadMode.local(token));
    }

    private void assertOwnState(int n) {
        StepVerifier.create(ownSum(n)).expectNext(expected).verifyComplete();
    }

    private Path damageLargestFile(int n) throws IOException {
        Path file = Collections.max(
                files(n, "content-*.data"),
                Comparator.comparingLong(each -> each.toFile().length()));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4, 5, 6, 7, 8}), channel.size() / 3);
        }
        return file;
    }

    private List<Path> files(int n, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory(n), glob)) {
            return StreamSupport.stream(files.spliterator(), false).toList();
        }
    }

    private RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> node(int n) {
        return Objects.requireNonNull(nodes.get(n));
    }

    private ServiceClient client(int n) {
        return ServiceClient.of(node(n));
    }

    private Path directory(int n) {
        return root.resolve("n" + n);
    }

    private String address(int n) {
        return "127.0.0.1:" + ports.get(n);
    }
}
