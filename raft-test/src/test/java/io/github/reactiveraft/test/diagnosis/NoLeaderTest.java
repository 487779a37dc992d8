package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;

/** Why there is no leader: each test brings about another cause. */
@ExtendWith(Quiet.class)
class NoLeaderTest {

    private final DiagnosedCluster cluster = new DiagnosedCluster();

    /** The others are a majority, but cannot tell that the damaged log had no data. */
    @Test
    void logThatWasDamagedDuringTheBootstrap() {
        List.of("n1", "n2", "n3").forEach(cluster::start);
        cluster.await(() -> cluster.others().stream()
                .anyMatch(name -> cluster.node(name).status().role() == Role.LEADER));
        String damaged = cluster.others().stream()
                .filter(name -> cluster.node(name).status().role() == Role.LEADER)
                .findFirst()
                .orElseThrow();
        List<String> sound = cluster.others(damaged);
        sound.forEach(name -> cluster.cut(damaged, name));
        sound.forEach(cluster::kill);
        cluster.advance(Duration.ofSeconds(2));
        cluster.kill(damaged);
        CrashDisk disk = Objects.requireNonNull(cluster.disks.get(damaged));
        String segment = disk.names("").stream()
                .filter(file -> file.endsWith(".log"))
                .findFirst()
                .orElseThrow();
        for (int position = 0; position < CrashDisk.SECTOR_BYTES; position++) {
            disk.flip(segment, position, 1);
        }
        cluster.network.healAmong(Stream.of("n1", "n2", "n3").map(NodeId::of).toList());
        cluster.start(damaged);
        sound.forEach(cluster::start);
        cluster.advance(Duration.ofSeconds(10));

        cluster.assertNamed(sound.get(0), Cause.VOTE_DENIED, damaged).contains("see 'Damaged data'");

        cluster.others().forEach(cluster::kill);
        cluster.disks.clear();
        List.of("n1", "n2", "n3").forEach(cluster::start);
        cluster.awaitLeader();
        cluster.advance(Duration.ofSeconds(13));
        assertThat(cluster.others()).allMatch(name -> cluster.diagnosis(name).isHealthy());
    }

    @Test
    void majorityThatWasNotStartedYet() {
        cluster.start("n1");

        cluster.assertNamed("n1", Cause.NOT_STARTED, "n2", "n3")
                .isEqualTo("n1 has no leader, because n2 at sim://n2 (n2 refused the connection) and n3 at sim://n3"
                        + " (n3 refused the connection) have never answered: start n2 and n3, or correct the address");
    }

    @Test
    void electionTakesAMoment() {
        cluster.start("n1");
        cluster.start("n2");

        assertThat(cluster.diagnosis("n2").cause()).isEqualTo(Cause.ELECTION);
        cluster.awaitLeader();
        assertThat(cluster.diagnosis("n2").cause()).isNotEqualTo(Cause.ELECTION);
    }

    @Test
    void membersThatHaveDied() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        three.kill("n1");
        three.kill("n2");
        three.advance(Duration.ofSeconds(2));

        three.assertNamed("n3", Cause.UNREACHABLE, "n1", "n2")
                .contains("n1 at sim://n1 (n1 refused the connection)", " not answered for ", "start n1 and n2 again");
    }

    @Test
    void memberThatIsCutOff() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        three.cut("n1", "n2");
        three.cut("n1", "n3");
        three.advance(Duration.ofSeconds(2));

        three.assertNamed("n1", Cause.UNREACHABLE, "n2", "n3").contains("(no answer)", "fix the network");
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, OTHER_CLUSTER", "GROUP, OTHER_GROUP"})
    void membersWithOtherNames(Reason reason, Cause cause) {
        cluster.start("n1");
        for (String other : List.of("n2", "n3")) {
            cluster.start(other, spec -> {
                if (reason == Reason.CLUSTER) {
                    spec.cluster("other");
                } else {
                    spec.group("other");
                }
            });
        }
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed("n1", cause, "n2", "n3")
                .contains("n2 at sim://n2 (This is " + reason.name().toLowerCase(Locale.ROOT) + " other)");
        cluster.assertNamed(cluster.awaitLeader(), cause, "n1");
    }

    @ParameterizedTest
    @CsvSource({
        "TARGET, n3, WRONG_ADDRESS, 'as n3 answers there: correct the address of n2'",
        "VERSION, n2, OTHER_VERSION, install the same release on n2",
        "OVERLOADED, n2, OVERLOADED, see what keeps n2 busy",
        "NOT_RUNNING, n2, UNREACHABLE, 'is starting or stopping: wait a moment'",
        "MALFORMED, n2, REFUSED, (as the test says) refuses requests"
    })
    void memberThatRefusesRequests(Reason reason, String answering, Cause cause, String part) {
        Sender sender = new Sender(NodeId.of(answering), Incarnation.of(5));
        PeerReply refusal = new PeerReply(sender, new Refused(reason, "as the test says"));
        cluster.members = new String[] {"n1", "n2"};
        cluster.start("n1", spec -> {}, ChangedPeers.answering("n2", refusal));
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed("n1", cause, "n2").contains(part);
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new UnknownHostException("n2.invalid"), Cause.UNKNOWN_HOST, "has an unknown host name"),
                Arguments.of(new SSLHandshakeException("expired"), Cause.TLS, "(expired) cannot be reached by TLS"),
                Arguments.of(new ProtocolException("closed"), Cause.NOT_A_MEMBER, "another program listens there"),
                Arguments.of(new ConnectException("refused"), Cause.NOT_STARTED, "(refused) has never answered"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void memberThatCannotBeReached(Exception failure, Cause cause, String part) {
        PeerException wrapped = new PeerException("n2 cannot be reached", false, failure);
        cluster.members = new String[] {"n1", "n2"};
        cluster.start("n1", spec -> {}, ChangedPeers.failing("n2", wrapped));
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed("n1", cause, "n2").contains("n2 at sim://n2", part);
    }

    @Test
    void leaderThatDoesNotReachThisMember() {
        cluster.start("n1");
        PeerException cut = new PeerException("no route", false, null);
        cluster.start("n2", spec -> {}, ChangedPeers.failing("n1", cut));
        cluster.start("n3", spec -> {}, ChangedPeers.failing("n1", cut));
        String leader = cluster.awaitLeader();
        cluster.advance(Duration.ofSeconds(2));

        cluster.assertNamed("n1", Cause.ONE_WAY, leader)
                .contains("nothing comes from " + leader, "that it can reach n1 at sim://n1");
        cluster.assertNamed(leader, Cause.ONE_WAY, "n1").contains("n1 at sim://n1 (no route) sends requests");
    }

    @Test
    void stalledLeaderOfAnEarlierTermIsNotTakenForThePresentOne() {
        cluster.members = new String[] {"n1", "n2", "n3", "n4", "n5"};
        NodeId stalled = NodeId.of("n2");
        PeerReply outdated =
                new PeerReply(new Sender(stalled, Incarnation.of(5)), new Status(Role.LEADER, 0, stalled, 0, 0, 0));
        cluster.start("n1", spec -> {}, ChangedPeers.answering("n2", outdated));
        PeerException cut = new PeerException("no route", false, null);
        List.of("n3", "n4", "n5").forEach(other -> cluster.start(other, spec -> {}, ChangedPeers.failing("n1", cut)));
        String leader = cluster.awaitLeader();
        cluster.advance(Duration.ofSeconds(8));

        cluster.assertNamed("n1", Cause.ONE_WAY, leader).contains("nothing comes from " + leader);
    }

    @Test
    void processThatDoesNothing() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        three.process("n1").pause();
        three.advance(Duration.ofSeconds(1));

        three.assertNamed("n1", Cause.PROCESS_STALLED, "n1").contains("it has done nothing for ");

        three.process("n1").resume();
        three.assertNamed("n1", Cause.STALLED_LATELY, "n1").contains("but it was paused for ");
    }

    @Test
    void diskThatStalls() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        String leader = three.awaitLeader();
        three.process(leader).stallFiles(true);
        three.node(leader).submit(1L).subscribe(sum -> {}, failure -> {});
        three.await(() -> three.node(leader).status().storage() == StorageHealth.STALLED);

        three.assertNamed(leader, Cause.DISK_STALLED, leader)
                .startsWith(leader + " has no leader, because it has a disk that finishes no writes: ");
    }

    @Test
    void memberWhoseDiskStoresNoVote() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        String leader = three.awaitLeader();
        List<String> rest = three.others(leader);
        three.process(rest.get(0)).stallFiles(true);
        three.kill(leader);
        three.advance(Duration.ofSeconds(3));

        three.assertNamed(rest.get(1), Cause.DISK_STALLED, rest.get(0)).contains("stores no vote");
    }

    @Test
    void fullDisk() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        String leader = three.awaitLeader();
        CrashDisk disk = Objects.requireNonNull(three.disks.get(leader));
        disk.full(true);
        Flux.range(0, 500).concatMap(n -> three.node(leader).submit(1L)).subscribe(sum -> {}, failure -> {});
        three.await(() -> three.node(leader).status().storage() == StorageHealth.FULL);

        three.assertNamed(leader, Cause.DISK_FULL, leader).contains("free some space on " + leader);
    }

    /** The third one reaches both, so it keeps the leader in office. */
    @Test
    void memberThatDoesNotReachTheLeader() {
        DiagnosedCluster three = DiagnosedCluster.ofThree();
        String leader = three.awaitLeader();
        String other = three.others(leader).get(0);
        three.cut(leader, other);
        three.advance(Duration.ofSeconds(8));

        three.assertNamed(other, Cause.UNREACHABLE, leader);
    }

    @Test
    void emptyMemberThatWouldBootstrapAloneJoinsInstead() {
        cluster.start("n1");
        cluster.start("n2");
        String leader = cluster.awaitLeader();
        cluster.members = new String[] {"n3"};
        cluster.start("n3");
        cluster.advance(Duration.ofSeconds(3));

        cluster.assertNamed("n3", Cause.HEALTHY).contains("n3 follows " + leader);
    }

    @Test
    void memberThatBootstrappedAloneBesideAClusterWithoutAnId() {
        cluster.maxFeatureLevel = 0;
        cluster.start("n1");
        cluster.start("n2");
        String leader = cluster.awaitLeader();
        cluster.members = new String[] {"n3"};
        cluster.start("n3");
        cluster.advance(Duration.ofSeconds(3));

        cluster.assertNamed("n3", Cause.DIFFERENT_MEMBERS, "n3").contains("n3 with [n3]", " with [n1, n2, n3]");
        cluster.assertNamed(leader, Cause.DIFFERENT_MEMBERS, "n3").contains("n3 at sim://n3 refuses this node");
    }

    @Test
    void memberThatNeverVotesWithoutAReason() {
        PeerReply no = new PeerReply(new Sender(NodeId.of("n2"), Incarnation.of(5)), new PreVoteReply(0, false));
        cluster.members = new String[] {"n1", "n2"};
        cluster.start("n1", spec -> {}, ChangedPeers.answering("n2", no));
        assertThat(cluster.diagnosis("n1").cause()).isEqualTo(Cause.ELECTION);
        cluster.advance(Duration.ofSeconds(6));

        cluster.assertNamed("n1", Cause.UNEXPLAINED, "n1").contains("though a majority answers");
    }

    @Test
    void leaderThatDoesNotReachThisMemberIsNamedBeforeAbsentMembers() {
        cluster.members = new String[] {"n1", "n2", "n3", "n4", "n5"};
        PeerException cut = new PeerException("no route", false, null);
        List<String> others = List.of("n2", "n3", "n4", "n5");
        cluster.start("n1");
        others.forEach(other -> cluster.start(other, spec -> {}, ChangedPeers.failing("n1", cut)));
        String leader = cluster.awaitLeader();
        others.stream().filter(other -> !other.equals(leader)).forEach(follower -> cluster.cut("n1", follower));
        cluster.advance(Duration.ofSeconds(5));

        cluster.assertNamed("n1", Cause.ONE_WAY, leader).contains("nothing comes from " + leader);
    }
}
