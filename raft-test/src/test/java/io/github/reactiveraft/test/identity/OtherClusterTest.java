package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.compat.LegacyRestore;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A node with the name of a member, and the data of another cluster. */
@ExtendWith(Quiet.class)
class OtherClusterTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");
    private final Host n3 = hosts.host("n3");

    @BeforeEach
    void readmitEmptyMembers() {
        hosts.all().forEach(host -> host.settings(RaftSettings.Spec::readmitEmptyMembers));
    }

    /** Both logs begin with the same terms and indexes, so they would seem to match. */
    @Test
    void memberThatBootstrappedAloneAfterLosingItsDiskIsKeptOut() {
        bootstrapAgainWhileTheOthersAreDown();

        hosts.forbid(Cause.REMOVED, Cause.DATA_OUTDATED, Cause.STOPPED);
        n2.start();
        n3.start();
        hosts.awaitReady("n2", "n3");
        hosts.advance(A_WHILE);

        assertThat(n2.add(10)).isEqualTo(11);
        assertThatThrownBy(n1::sum).isInstanceOf(RaftException.Unavailable.class);
        assertThat(n1.node().diagnosis().sentence()).contains("has probably lost its disk and bootstrapped again");
        assertReportsOtherCluster(n2.isLeader() ? n2 : n3, n1);
        n3.kill();
        hosts.advance(A_WHILE);
        assertThat(n2.isLeader()).as("n1 gives it no vote").isFalse();
    }

    @Test
    void memberThatBootstrappedAloneKeepsItsClusterIfTheOthersAreStopped() {
        bootstrapAgainWhileTheOthersAreDown();
        n2.start();
        hosts.advance(A_WHILE);
        assertThat(n1.node().diagnosis().sentence()).contains("stop the nodes of the other one, and restart n1");

        n2.kill();
        n1.kill();
        n1.start();
        hosts.awaitReady("n1");

        assertThat(n1.add(1)).isEqualTo(501);
    }

    @Test
    void memberThatBootstrappedAloneIsReaddedOnceItIsEmpty() {
        growFromOneNode();
        n1.wipe();
        hosts.lead("n2");
        n1.start();
        hosts.advance(A_WHILE);

        n1.wipe().joining().start();
        hosts.awaitReady("n1");

        assertThat(n1.clusterId()).isEqualTo(n2.clusterId());
        assertThat(n1.sum()).isEqualTo(1);
    }

    private void bootstrapAgainWhileTheOthersAreDown() {
        growFromOneNode();
        n2.kill();
        n3.kill();
        n1.wipe().start();
        hosts.awaitReady("n1");
        n1.add(500);
    }

    private void growFromOneNode() {
        hosts.bootstrap("n1");
        n1.add(1);
        n2.start();
        n3.start();
        n1.change(Members.of("n1", "n2", "n3"));
        hosts.awaitReady("n2", "n3");
    }

    @Test
    void nodeThatBootstrappedAloneCannotBeAddedByHand() {
        hosts.bootstrap("n1", "n2", "n3");
        n1.add(1);
        Host stranger = hosts.host("n4").initialMembers("n4").start();
        hosts.awaitReady("n4");
        stranger.add(500);
        Members before = n1.members();

        assertThatThrownBy(() -> n1.change(before.with("n4")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContainingAll(
                        "n4 cannot be added",
                        n1.clusterId().toString(),
                        stranger.clusterId().toString());

        assertThat(n1.members()).isEqualTo(before);
        assertThat(n1.sum()).isEqualTo(1);
        assertThat(stranger.sum()).isEqualTo(500);
    }

    /** Its term and its indexes are higher than any of the running cluster. */
    @Test
    void backupThatIsRestoredOnTheMachineOfAMemberDisturbsNobody(@TempDir Path directory) throws IOException {
        hosts.bootstrap("n2", "n1", "n3");
        n2.add(1);
        CrashDisk restored = new CrashDisk();
        BackupRestorer.onOneNode(
                        backup(n2, directory),
                        n1.id,
                        Members.of("n1"),
                        Instant.parse("2060-01-01T00:00:00Z"),
                        new SplittableRandom(1))
                .into(restored, BackupProgress.NONE);
        long term = n2.node().status().term();

        hosts.forbid(Cause.REMOVED, Cause.DATA_OUTDATED, Cause.STOPPED);
        n1.disk(restored).initialMembers("n1").start();
        hosts.advance(A_WHILE);

        assertThat(n2.add(10)).isEqualTo(11);
        assertThat(n1.sum()).isEqualTo(1);
        assertThat(n2.node().status().term()).isEqualTo(term);
        assertReportsOtherCluster(n2, n1);
        n2.kill().start();
        n3.kill().start();
        hosts.awaitReady("n2", "n3");
    }

    /** A restore on every member names directories that the others do not have yet. */
    @Test
    void loneMemberServesBesideARestoreOfItsOwnBackup(@TempDir Path directory) throws IOException {
        hosts.bootstrap("n1");
        n1.add(1);
        CrashDisk restored = new CrashDisk();
        Instant now = Instant.parse("2060-01-01T00:00:00Z");
        LegacyRestore.onEveryMember(backup(n1, directory), n2.id, Members.of("n1", "n2", "n3"), now, now)
                .into(restored, BackupProgress.NONE);

        n2.disk(restored).initialMembers("n1", "n2", "n3").start();
        hosts.advance(A_WHILE);

        assertThat(n1.add(10)).isEqualTo(11);
    }

    /** It may have been empty, but nobody can tell that from the log of a cluster without an id. */
    @Test
    void memberWithAnUnreadableLogAndNoIdIsAdmittedOnlyOnceItIsEmpty() {
        CrashDisk damaged = new CrashDisk();
        n3.disk(damaged)
                .initialMembers("n1", "n2", "n3")
                .options(server -> server.maxFeatureLevel(0))
                .start();
        n1.initialMembers("n1", "n2", "n3").start();
        hosts.awaitReady("n1", "n3");
        String log = damaged.names("").stream()
                .filter(name -> name.endsWith(".log"))
                .findFirst()
                .orElseThrow();
        LongStream.range(0, damaged.size(log)).forEach(position -> damaged.flip(log, position, 1));
        n3.kill().options(server -> server);
        n1.wipe().start();
        n2.initialMembers("n1", "n2", "n3").start();
        hosts.awaitReady("n1", "n2");

        n3.start();
        hosts.advance(A_WHILE);

        assertThat(n3.node().status().storage()).isEqualTo(StorageHealth.DAMAGED);
        assertThat(hosts.leader().node().diagnosis().sentence())
                .contains("move the directory of n3 aside and start it empty");
        n3.wipe().start();
        hosts.awaitReady("n3");
    }

    private Backup backup(Host host, Path directory) throws IOException {
        ByteBuffer whole = hosts.result(Chunks.join(host.node().admin().takeBackup()));
        byte[] bytes = new byte[whole.remaining()];
        whole.get(bytes);
        Path file = Files.write(directory.resolve("orders.backup"), bytes);
        return Backups.verify(file, BackupProgress.NONE);
    }

    private static void assertReportsOtherCluster(Host leader, Host stranger) {
        Diagnosis diagnosis = leader.node().diagnosis();

        assertThat(leader.isReady()).isTrue();
        assertThat(diagnosis.cause()).as(diagnosis.sentence()).isEqualTo(Cause.OTHER_CLUSTER);
        assertThat(diagnosis.sentence())
                .contains(leader.clusterId().toString(), stranger.clusterId().toString());
    }
}
