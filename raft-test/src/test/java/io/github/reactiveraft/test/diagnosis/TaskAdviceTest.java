package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A snapshot, a fetch or a digest of an idle group fails. It is reported while that lasts, and no longer. */
@Tag("slow")
@ExtendWith(Quiet.class)
class TaskAdviceTest {

    private static final int CHUNK_BYTES = 16 << 10;

    private final DiagnosedCluster cluster = new DiagnosedCluster();
    private String leader = "";
    private String follower = "";
    private Mono<ByteBuffer> beforeSnapshot = Mono.empty();
    private int ballastChunks;
    private boolean isDigestFailing;

    /** Its snapshot has the sum, and then a ballast. */
    private final class Machine extends Sum {
        private final String node;

        Machine(String node) {
            this.node = node;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            Flux<ByteBuffer> ballast = Flux.range(0, ballastChunks).map(number -> {
                byte[] chunk = new byte[CHUNK_BYTES];
                new Random(number).nextBytes(chunk);
                return ByteBuffer.wrap(chunk);
            });
            return Flux.concat(node.equals(follower) ? beforeSnapshot : Mono.empty(), super.snapshot(), ballast);
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return super.restore(chunks.reduce((first, later) -> first)
                    .map(first -> first.slice(first.position(), Long.BYTES))
                    .flux());
        }

        @Override
        public long digest() {
            if (isDigestFailing && node.equals(follower)) {
                throw new IllegalStateException("no digest");
            }
            return super.digest();
        }
    }

    @BeforeEach
    void startThree() {
        List.of("n1", "n2", "n3").forEach(this::start);
        leader = cluster.awaitLeader();
        follower = cluster.others(leader).get(0);
        add();
    }

    @Test
    void snapshotThatFailsLateIsTakenAtOnceByTheCommand() {
        beforeSnapshot = failureAfter(Duration.ofSeconds(10));
        beginSnapshot();
        cluster.advance(Duration.ofSeconds(11));
        beforeSnapshot = Mono.empty();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(sentences(ProblemCode.TASK_FAILING))
                .singleElement()
                .asString()
                .contains("no copy", "'raft snapshot --node " + follower + "'")
                .containsPattern("its last attempt at 2026-01-01T00:00:1.Z.* is due at 2026-01-01T00:10:1.Z");

        cluster.await(snapshot(follower)::isDone);

        assertThat(cluster.problems(follower)).isEmpty();
    }

    @Test
    void failureOfASnapshotThatTheLeadersHasOvertakenEnds() {
        beforeSnapshot = failureAfter(Duration.ofSeconds(30));
        beginSnapshot();
        cluster.advance(Duration.ofSeconds(1));
        cluster.others(follower).forEach(other -> cluster.cut(follower, other));
        leaveFollowerBehind();
        cluster.network.healAmong(cluster.others().stream().map(NodeId::of).toList());
        cluster.advance(Duration.ofSeconds(30));
        beforeSnapshot = Mono.empty();

        cluster.await(snapshot(follower)::isDone);

        assertThat(cluster.problems(follower)).isEmpty();
    }

    @Test
    void fetchThatFailsLateIsReportedWithoutAGapUntilItHasRoom() {
        ballastChunks = 40;
        cluster.kill(follower);
        leaveFollowerBehind();
        cluster.network.link(NodeId.of(leader), NodeId.of(follower)).narrow(CHUNK_BYTES);
        start(follower);
        CrashDisk disk = Objects.requireNonNull(cluster.disks.get(follower));
        Disposable limit = Flux.interval(Duration.ofMillis(50), cluster.simulation.scheduler())
                .subscribe(tick -> disk.full(size(disk) > 25 * CHUNK_BYTES));
        cluster.simulation.runUntil(() -> !sentences(ProblemCode.NO_SPACE).isEmpty(), Duration.ofMinutes(1));

        for (int second = 0; second < 90; second++) {
            assertThat(sentences(ProblemCode.NO_SPACE)).as("after %d s", second).hasSize(1);
            cluster.advance(Duration.ofSeconds(1));
        }
        limit.dispose();
        disk.full(false);

        cluster.advance(Duration.ofSeconds(80));
        assertThat(cluster.problems(follower)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void digestIsTriedAgainWithoutACommandOrEndsWithARestart(boolean isRestarted) {
        isDigestFailing = true;
        add();
        cluster.advance(Duration.ofMinutes(1));
        assertThat(sentences(ProblemCode.TASK_FAILING))
                .singleElement()
                .asString()
                .contains("correct digest()");

        isDigestFailing = false;
        if (isRestarted) {
            cluster.kill(follower);
            start(follower);
        }

        cluster.advance(Duration.ofSeconds(isRestarted ? 2 : 15));
        assertThat(cluster.problems(follower)).isEmpty();
    }

    private static long size(CrashDisk disk) {
        return disk.names("").stream().mapToLong(disk::size).sum();
    }

    private void start(String name) {
        cluster.machines = () -> new Machine(name);
        cluster.start(name, spec -> spec.snapshots(new SnapshotPolicy(1_000, 16 << 20, 0)));
    }

    private void leaveFollowerBehind() {
        cluster.advance(Duration.ofSeconds(5));
        for (int round = 0; round < 3; round++) {
            add();
            cluster.await(snapshot(leader)::isDone);
        }
    }

    private Mono<ByteBuffer> failureAfter(Duration time) {
        return Mono.delay(time, cluster.simulation.scheduler()).then(Mono.error(new IOException("no copy")));
    }

    private void beginSnapshot() {
        cluster.node(follower).admin().takeSnapshot(NodeId.of(follower)).subscribe(taken -> {}, failure -> {});
    }

    private CompletableFuture<?> snapshot(String name) {
        return cluster.node(name).admin().takeSnapshot(NodeId.of(name)).toFuture();
    }

    private void add() {
        cluster.await(cluster.node(leader).submit(1L).toFuture()::isDone);
        cluster.advance(Duration.ofMillis(200));
    }

    private List<String> sentences(ProblemCode code) {
        return cluster.problems(follower).stream()
                .filter(problem -> problem.code() == code)
                .map(Problem::sentence)
                .toList();
    }
}
