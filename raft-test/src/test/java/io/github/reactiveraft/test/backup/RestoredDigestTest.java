package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.test.FileSum;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Nodes with real sockets and files restore snapshots whose digests they do or do not arrive at. */
@ExtendWith(Quiet.class)
@Tag("slow")
class RestoredDigestTest {

    private static final int ON = 10_000;
    private static final int OFF = 0;
    private static final LongUnaryOperator FIRST = LongUnaryOperator.identity();
    private static final LongUnaryOperator CHANGED = Math::negateExact;
    private static final LongUnaryOperator THROWING = RestoredDigestTest::noDigest;

    private final Path root;
    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, RaftNode<Long, String, Long>> nodes = new TreeMap<>();

    enum Kind {
        PLAIN,
        BLOCKING,
        FILES;

        Sum with(LongUnaryOperator calculation) {
            return switch (this) {
                case PLAIN -> new PlainSum(calculation);
                case BLOCKING -> new BlockingSum(calculation);
                case FILES ->
                    new FileSum() {
                        @Override
                        public long digest() {
                            return calculation.applyAsLong(sum);
                        }
                    };
            };
        }
    }

    private static class PlainSum extends Sum {

        private final LongUnaryOperator calculation;

        PlainSum(LongUnaryOperator calculation) {
            this.calculation = calculation;
        }

        @Override
        public long digest() {
            return calculation.applyAsLong(sum);
        }
    }

    private static final class BlockingSum extends PlainSum implements BlockingStateMachine<Long, String, Long> {

        BlockingSum(LongUnaryOperator calculation) {
            super(calculation);
        }

        @Override
        public void clear() {
            sum = 0;
        }
    }

    /** Its restored digest is 0. */
    private static final class ForgetfulSum extends Sum {

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }
    }

    RestoredDigestTest(@TempDir Path root) {
        this.root = root;
    }

    private static long noDigest(long sum) {
        throw new AssertionError("There is no digest of " + sum);
    }

    private String address(int node) {
        return "127.0.0.1:" + ports.get(node - 1);
    }

    private Path directory(int node) {
        return root.resolve("n" + node);
    }

    /** The first node bootstraps a cluster of its own, and the others wait to be added. */
    private RaftNode<Long, String, Long> start(int node, Sum machine, int digestEntryCount) {
        RaftSettings settings = RaftSettings.of(spec -> (node == 1 ? spec.members("n1") : spec.joining())
                .cluster("c")
                .node("n" + node)
                .digests(digestEntryCount)
                .snapshots(new SnapshotPolicy(1_000, Long.MAX_VALUE, 0))
                .timing(Duration.ofMillis(50), Duration.ofMillis(300), Duration.ofMillis(900)));
        RaftNode<Long, String, Long> started = await(RaftServer.of(machine, settings)
                .transport(RSocketRaftTransport.listening(address(node)))
                .storage(RaftStorage.in(directory(node))
                        .with(new StorageSettings(4_096))
                        .log())
                .warmUp(false)
                .start());
        nodes.put(node, started);
        return started;
    }

    @AfterEach
    void stopAll() {
        await(Flux.fromIterable(nodes.values()).flatMap(RaftNode::close).count());
        nodes.clear();
    }

    /** Leaves a sum of 7 in the second of two snapshots, so that the log no longer has its first entries. */
    private RaftNode<Long, String, Long> fill(Sum machine) {
        RaftNode<Long, String, Long> node = start(1, machine, ON);
        await(node.submitAll(Flux.just(0L).repeat(300)).count());
        for (long delta : List.of(3L, 4L)) {
            await(node.submit(delta));
            await(node.admin().takeSnapshot());
        }
        return node;
    }

    private void fillAndStop(Sum machine) {
        fill(machine);
        stopAll();
    }

    /** As a learner, so that the first node goes on if it fails. */
    private void add(int node) {
        RaftNode<Long, String, Long> first = Objects.requireNonNull(nodes.get(1));
        await(first.read(""));
        Members wanted =
                Members.of("n1").at("n1", address(1)).withLearner("n" + node).at("n" + node, address(node));
        first.admin().changeMembers(wanted).onErrorComplete().subscribe();
    }

    private long sumAfterRestore(RaftNode<Long, String, Long> node) {
        await(node.statuses().filter(status -> status.lastApplied() > 0).next());
        assertThat(directory(2)).isDirectoryContaining("glob:**.snap");
        return await(node.read("", ReadMode.local(ReadToken.start())));
    }

    private static void assertStops(Mono<?> end) {
        assertThatThrownBy(() -> await(end))
                .isInstanceOf(RaftException.Fatal.class)
                .hasMessageContainingAll(
                        "is not the one that was captured", "snapshot()", "divergence.md", "digest-entries=0");
    }

    private Map<Path, ByteBuffer> snapshots() throws IOException {
        Map<Path, ByteBuffer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory(1))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".snap")).toList()) {
                contents.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @EnumSource
    void nodeWithAnotherDigestStopsAndKeepsItsFiles(Kind kind) throws IOException {
        fillAndStop(kind.with(FIRST));
        Map<Path, ByteBuffer> before = snapshots();

        RaftNode<Long, String, Long> node = start(1, kind.with(CHANGED), ON);
        assertStops(node.read("", ReadMode.local(ReadToken.start())));
        assertStops(node.terminated());

        assertThat(snapshots()).hasSize(2).isEqualTo(before);
        assertThat(await(start(1, kind.with(FIRST), ON).read(""))).isEqualTo(7);
    }

    @Test
    void restoredDigestOfZeroIsCompared() {
        fillAndStop(new ForgetfulSum());

        assertStops(start(1, new ForgetfulSum(), ON).terminated());
    }

    @Test
    void programWithoutADigestMayGetOne() {
        fillAndStop(Kind.PLAIN.with(sum -> 0));

        assertThat(await(start(1, new Sum(), ON).read(""))).isEqualTo(7);
    }

    @Test
    void exceptionOfDigestIsAMismatchOnlyIfTheCapturedStateHadADigest() {
        fillAndStop(Kind.BLOCKING.with(THROWING));
        RaftNode<Long, String, Long> node = start(1, Kind.BLOCKING.with(FIRST), ON);
        await(node.submit(1L));
        await(node.admin().takeSnapshot());
        stopAll();

        assertStops(start(1, Kind.BLOCKING.with(THROWING), ON).terminated());
    }

    @ParameterizedTest
    @EnumSource
    void shortRunWithoutDigestsAllowsAnotherCalculationAlsoOnANewMember(Kind kind) {
        fillAndStop(kind.with(FIRST));
        start(1, kind.with(FIRST), OFF);
        stopAll();

        start(1, kind.with(CHANGED), ON);
        RaftNode<Long, String, Long> second = start(2, kind.with(CHANGED), ON);
        add(2);

        assertThat(sumAfterRestore(second)).isEqualTo(7);
    }

    @Test
    void receivedSnapshotIsCompared() {
        fill(new Sum());
        RaftNode<Long, String, Long> second = start(2, new ForgetfulSum(), ON);

        add(2);

        assertStops(second.terminated());
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "FILES"})
    void snapshotThatIsReceivedWithoutDigestsLosesItsOwn(Kind kind) {
        fill(kind.with(FIRST));
        RaftNode<Long, String, Long> second = start(2, kind.with(FIRST), OFF);
        add(2);
        sumAfterRestore(second);
        stopAll();

        assertThat(sumAfterRestore(start(2, kind.with(CHANGED), ON))).isEqualTo(7);
    }

    private Backup backupOfLostCluster() throws IOException {
        Backup backup = await(Backups.save(fill(new Sum()).admin().takeBackup(), root.resolve("backup"), NONE));
        stopAll();
        Files.move(directory(1), root.resolve("lost"));
        return backup;
    }

    @Test
    void backupWithAnotherDigestIsRestoredAlsoAfterARestartAndOnANewMember() throws IOException {
        Backups.restore(backupOfLostCluster(), NodeId.of("n1"), Members.of("n1"), directory(1), NONE);
        assertThat(await(start(1, Kind.PLAIN.with(CHANGED), ON).read(""))).isEqualTo(7);
        stopAll();

        start(1, Kind.PLAIN.with(CHANGED), ON);
        RaftNode<Long, String, Long> second = start(2, Kind.PLAIN.with(CHANGED), ON);
        add(2);

        assertThat(sumAfterRestore(second)).isEqualTo(7);
    }

    @Test
    void backupWithAnotherDigestIsRestoredOnEveryMember() throws IOException {
        Backup backup = backupOfLostCluster();
        Instant moment = backup.logTime().plusSeconds(1);
        Backups.restore(backup, moment, NodeId.of("n1"), Members.of("n1"), directory(1), NONE);

        assertThat(await(start(1, Kind.PLAIN.with(CHANGED), ON).read(""))).isEqualTo(7);
    }

    @Test
    void forcedRecoveryComparesTheOldSnapshotAndTheNewOne() {
        RaftNode<Long, String, Long> first = fill(new Sum());
        start(2, new Sum(), ON);
        Members both = Members.of("n1", "n2").at("n1", address(1)).at("n2", address(2));
        await(first.admin().changeMembers(both).count());
        stopAll();
        LostMajority.of(List.of(RaftStorage.in(directory(1)))).unsafeRecover();

        assertStops(Mono.fromSupplier(() -> start(1, new ForgetfulSum(), ON)));
        assertThat(await(start(1, new Sum(), ON).read(""))).isEqualTo(7);
        stopAll();
        assertStops(start(1, new ForgetfulSum(), ON).terminated());
    }
}
