package io.github.reactiveraft.test.backup;

import static io.github.reactiveraft.core.backup.BackupProgress.NONE;
import static io.github.reactiveraft.test.backup.Samples.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.Sum;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class OperatorRequestsTest {

    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(Sum::new);

    private static RaftNode<Long, String, Long> raft(ClusterNode<Long, String, Long> node) {
        return node.raft().orElseThrow();
    }

    private void isRejected(Mono<?> call, String why) {
        assertThatThrownBy(() -> await(cluster.drive(call)))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining(why);
    }

    @BeforeEach
    void start() {
        await(cluster.submit(1L));
        cluster.awaitConverged().block();
    }

    @Test
    void anyMemberMakesAnyVoterTheLeader() {
        for (ClusterNode<Long, String, Long> asked : cluster.nodes()) {
            for (int number : List.of(1, 2, 2, 3)) {
                ClusterNode<Long, String, Long> wanted = cluster.node(number);
                assertThat(await(cluster.drive(raft(asked).admin().transferLeadership(wanted.id()))))
                        .isEqualTo(wanted.id());
                assertThat(wanted.isLeader()).isTrue();
            }
        }
        assertThat(await(cluster.client("operator").admin().transferLeadership()))
                .isEqualTo(cluster.leader().id())
                .isNotEqualTo(cluster.node(3).id());
    }

    @Test
    void unfitSuccessorsAreRefused() {
        ClusterNode<Long, String, Long> down = cluster.followers().get(0);
        RaftNode<Long, String, Long> other = raft(cluster.followers().get(1));
        cluster.crash(down);
        cluster.advance(Duration.ofSeconds(5));
        isRejected(other.admin().transferLeadership(NodeId.of("n9")), "is no voter");
        isRejected(other.admin().transferLeadership(down.id()), "silent or far behind");
        isRejected(other.admin().takeSnapshot(down.id()), "ask that member");
        assertThat(await(cluster.drive(other.admin().transferLeadership()))).isEqualTo(other.id());
    }

    @Test
    void leaderGoesOnIfTheSuccessorIsLostOnTheWay() {
        ClusterNode<Long, String, Long> leader = cluster.leader();
        ClusterNode<Long, String, Long> lost = cluster.followers().get(0);
        cluster.crash(lost);
        await(leader.submit(1L));
        isRejected(raft(leader).admin().transferLeadership(lost.id()), "not seen to take over");
        assertThat(await(leader.submit(1L))).isEqualTo(3);
    }

    @Test
    void backupOfALaggingMemberHasAllThatWasAcknowledged(@TempDir Path directory) {
        ClusterNode<Long, String, Long> slow = cluster.followers().get(0);
        RaftClient<Long, String, Long> client = cluster.client("operator");
        long before = await(client.admin().takeSnapshot(slow.id()));
        assertThat(await(client.admin().takeSnapshot(slow.id()))).isEqualTo(before);
        cluster.slowLink(cluster.leader(), slow, Duration.ofMillis(100));
        await(cluster.leader().submit(1L));
        long acknowledged = raft(cluster.leader()).status().commitIndex();

        List<ByteBuffer> chunks = await(client.admin().takeBackup(slow.id()).collectList());

        assertThat(await(Backups.save(Flux.fromIterable(chunks), directory.resolve("b"), NONE))
                        .index())
                .isEqualTo(acknowledged)
                .isGreaterThan(before);
    }

    @Test
    void leaderThatIsCutOffGivesNoBackup() {
        RaftNode<Long, String, Long> former = raft(cluster.leader());
        cluster.isolate(cluster.leader());
        StepVerifier.create(cluster.drive(former.admin().takeBackup())).verifyError(RaftException.Unavailable.class);
    }

    @Test
    void memberWithoutALeaderGivesAMarkedBackupOfWhatItHasApplied(@TempDir Path directory) {
        RaftClient<Long, String, Long> client = cluster.client("operator");
        Backup whole = saved(client.admin().takeBackup(), directory.resolve("whole"));
        await(cluster.submit(1L));
        cluster.awaitConverged().block();
        ClusterNode<Long, String, Long> left = cluster.followers().get(0);
        cluster.nodes().stream().filter(node -> !node.equals(left)).forEach(cluster::crash);
        cluster.advance(Duration.ofSeconds(5));

        Backup local = saved(client.admin().unsafeLocalBackup(left.id()), directory.resolve("local"));

        assertThat(local.index()).isEqualTo(raft(left).status().lastApplied()).isGreaterThan(whole.index());
        assertThat(Backups.isLocal(local)).isTrue();
        assertThat(Backups.isLocal(whole)).isFalse();
    }

    @Test
    void memberThatHasAppliedNothingRefusesALocalBackup() {
        ClusterNode<Long, String, Long> left = cluster.node(1);
        cluster.nodes().forEach(cluster::crash);
        cluster.restart(left);
        cluster.advance(Duration.ofSeconds(5));

        isRejected(raft(left).admin().unsafeLocalBackup(left.id()).then(), "unsafe-recover");
        isRejected(raft(left).admin().unsafeLocalBackup(cluster.node(2).id()).then(), "ask that member itself");
    }

    @Test
    void erasureNamesTheSnapshotThatABackupStillReads() {
        NodeId member = cluster.followers().get(0).id();
        RaftAdmin admin = raft(cluster.followers().get(0)).admin();
        Disposable backup =
                admin.takeBackup().concatMap(chunk -> Mono.never(), 0).subscribe();
        cluster.advance(Duration.ofSeconds(1));

        assertThat(await(cluster.drive(admin.erase(member))).leftovers())
                .singleElement()
                .asString()
                .contains(".snap is still read for a backup");

        backup.dispose();
        assertThat(await(cluster.client("operator").admin().erase(member)).isComplete())
                .isTrue();
        isRejected(admin.erase(cluster.leader().id()), "ask that member itself");
    }

    @Test
    void fullDiskRefusesAnErasureAndStopsNothing() {
        ClusterNode<Long, String, Long> full = cluster.followers().get(0);
        cluster.fullDisk(full);

        isRejected(raft(full).admin().erase(full.id()), "cannot erase");

        assertThat(await(cluster.submit(1L))).isEqualTo(2);
        cluster.freeDisk(full);
        assertThat(await(cluster.drive(raft(full).admin().erase(full.id()))).isComplete())
                .isTrue();
    }

    private static Backup saved(Flux<ByteBuffer> source, Path file) {
        return await(Backups.save(Flux.fromIterable(await(source.collectList())), file, NONE));
    }

    @Test
    void clientNeverJoinsTwoFiles() {
        ClusterNode<Long, String, Long> source = cluster.followers().get(0);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        Flux<ByteBuffer> chunks = cluster.client("operator")
                .admin()
                .takeBackup(source.id())
                .doOnNext(chunk -> {
                    if (isFirst.getAndSet(false)) {
                        cluster.restart(source);
                    }
                });
        StepVerifier.create(chunks.then()).verifyError(RaftException.Unavailable.class);
    }

    @Test
    void stalledBackupsAreLimitedHoldUpNothingAndEndWithTheNode() {
        RaftNode<Long, String, Long> node = raft(cluster.leader());
        List<Throwable> ends = new ArrayList<>();
        Flux<Object> stalled = node.admin().takeBackup().concatMap(chunk -> Mono.never(), 0);
        Disposable first = stalled.subscribe(chunk -> {}, ends::add);
        for (int i = 0; i < 3; i++) {
            stalled.subscribe(chunk -> {}, ends::add);
        }
        cluster.advance(Duration.ofSeconds(1));
        assertThat(await(cluster.submit(1L))).isEqualTo(2);
        StepVerifier.create(cluster.drive(node.admin().takeBackup())).verifyError(RaftException.Overloaded.class);
        first.dispose();
        assertThat(await(cluster.drive(node.admin().takeBackup().count()))).isGreaterThan(2);

        cluster.stop(cluster.leader()).block();
        assertThat(ends).hasSize(3).hasOnlyElementsOfType(RaftException.Closed.class);
        StepVerifier.create(node.admin().takeSnapshot()).verifyError(RaftException.Closed.class);
    }

    @Test
    void fullDiskFailsTheSnapshotOnly() {
        RaftCluster<Long, String, Long> alone =
                RaftCluster.simulated(Sum::new, spec -> spec.nodes(1).disks(65_536));
        await(alone.submit(1L));
        RaftClient<Long, String, Long> client = alone.client("operator");
        alone.fullDisk(alone.node(1));
        assertThatThrownBy(() -> await(client.admin().takeSnapshot()))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("no room");
        alone.freeDisk(alone.node(1));
        assertThat(await(client.admin().takeSnapshot()))
                .isEqualTo(raft(alone.node(1)).status().lastApplied());
        assertThatThrownBy(() -> await(client.admin().transferLeadership())).hasMessageContaining("only voter");
    }
}
