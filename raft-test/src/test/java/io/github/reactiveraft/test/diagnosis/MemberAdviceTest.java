package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.Firewall;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Each test brings about a problem of a member, and does what its sentence says. Then no member may have a problem any
 * more, although no command follows.
 */
@Tag("slow")
@ExtendWith(Quiet.class)
class MemberAdviceTest {

    /** An observation expires after ten seconds. */
    private static final Duration SOON = Duration.ofSeconds(13);

    private final DiagnosedCluster cluster = DiagnosedCluster.ofThree();
    private final String leader = cluster.awaitLeader();
    private final String follower = cluster.others(leader).get(0);
    private final String third = cluster.others(leader).get(1);

    @Test
    void closedMemberIsStartedAgain() {
        cluster.node(follower).close().subscribe();
        assertAdvice(follower, ProblemCode.STOPPED, "start it again");

        restart(follower);

        assertNoProblem();
    }

    @Test
    void deadMajorityIsStartedAgain() {
        cluster.kill(leader);
        cluster.kill(third);
        assertAdvice(follower, ProblemCode.NO_LEADER, "has had no leader");
        assertAdvice(follower, ProblemCode.UNREACHABLE, "again, or fix the network");

        cluster.start(leader);
        cluster.start(third);

        assertNoProblem();
    }

    @Test
    void memberThatReachesNobodyMayBeCutOffItself() {
        cluster.cut(follower, leader);
        assertThat(adviceOf(follower, ProblemCode.UNREACHABLE)).doesNotContain("cut off");
        cluster.cut(follower, third);
        cluster.advance(Duration.ofSeconds(3));
        assertAdvice(follower, ProblemCode.UNREACHABLE, "fix the network", "may be cut off itself");
        assertThat(cluster.diagnosis(follower).members()).hasSize(2);
        assertThat(adviceOf(leader, ProblemCode.UNREACHABLE)).doesNotContain("cut off");

        healNetwork();

        assertNoProblem();
    }

    @Test
    void closedWayIsOpened() {
        cluster.network.firewall().blockOutgoing(NodeId.of(follower), Firewall.Action.REJECT);
        assertAdvice(leader, ProblemCode.ONE_WAY, "open the way from " + follower);

        cluster.network.firewall().open();

        assertNoProblem();
    }

    @Test
    void missingMembersAreStartedAndTheElectionIsAwaited() {
        wipeAll();
        cluster.start("n1");
        assertAdvice("n1", ProblemCode.NOT_STARTED, "start n");

        cluster.start("n2");
        cluster.start("n3");

        assertAdvice("n3", ProblemCode.ELECTION, "wait");
        assertNoProblem();
    }

    @Test
    void differentListsOfMembersAreCorrected() {
        wipeAll();
        cluster.members = new String[] {"n1", "n2"};
        cluster.start("n1");
        cluster.members = new String[] {"n1", "n2", "n3"};
        cluster.start("n2");
        assertAdvice("n1", ProblemCode.DIFFERENT_MEMBERS, "correct the lists, and start those nodes again");

        restart("n1");
        cluster.start("n3");

        assertNoProblem();
    }

    @ParameterizedTest
    @CsvSource({"OTHER_CLUSTER", "OTHER_GROUP"})
    void wrongNameIsCorrected(ProblemCode code) {
        wipeAll();
        cluster.start("n1");
        cluster.start("n2");
        cluster.start("n3", code == ProblemCode.OTHER_CLUSTER ? spec -> spec.cluster("x") : spec -> spec.group("x"));
        assertThat(adviceOf(cluster.awaitLeader(), code))
                .contains("correct the name")
                .doesNotContain("directory");

        assertThatThrownBy(() -> restart("n3")).hasMessageContaining("Give this node its own directory");
        cluster.kill("n3");
        cluster.disks.remove("n3");
        cluster.start("n3");

        assertNoProblem();
    }

    /** One JVM has only one release, so the transport gives the answers of the other one. */
    @ParameterizedTest
    @CsvSource({
        "VERSION, OTHER_VERSION, install the same release",
        "MALFORMED, REFUSED, see to what",
        "OVERLOADED, OVERLOADED, see what keeps"
    })
    void refusalEndsWithItsReason(Refused.Reason reason, ProblemCode code, String advice) {
        wipeAll();
        AtomicBoolean isRefusing = new AtomicBoolean(true);
        Refused refusal = new Refused(reason, "why");
        UnaryOperator<Mono<PeerReply>> change =
                call -> call.map(reply -> isRefusing.get() ? new PeerReply(reply.from(), refusal) : reply);
        cluster.members = new String[] {"n1", "n2"};
        cluster.start("n1", spec -> {}, transport -> new ChangedPeers(transport, "n2", change));
        cluster.start("n2", spec -> {}, transport -> new ChangedPeers(transport, "n1", change));
        assertAdvice("n1", code, advice);

        isRefusing.set(false);

        assertNoProblem();
    }

    @Test
    void newNodeIsAddedAndTheChangeIsAwaited() {
        cluster.members = new String[0];
        cluster.start("n4", RaftSettings.Spec::joining);
        assertAdvice("n4", ProblemCode.NOT_ADDED, "changeMembers");

        changeMembers(Members.of("n1", "n2", "n3", "n4"));

        assertAdvice(leader, ProblemCode.CHANGING_MEMBERS, "wait");
        assertAdvice("n4", ProblemCode.CATCHING_UP, "n4 ");
        assertNoProblem();
    }

    @Test
    void changeThatWaitsIsCancelledByNamingTheFormerMembers() {
        cluster.members = new String[0];
        cluster.start("n4", RaftSettings.Spec::joining);
        changeMembers(Members.of("n1", "n2", "n3", "n4"));
        assertAdvice(leader, ProblemCode.CHANGING_MEMBERS, "name the former members to cancel it");
        cluster.kill("n4");

        changeMembers(Members.of("n1", "n2", "n3"));

        assertNoProblem();
    }

    @Test
    void removedMemberIsAddedAgain() {
        changeMembers(Members.of(leader, third));
        assertAdvice(follower, ProblemCode.REMOVED, "add it again");

        changeMembers(Members.of("n1", "n2", "n3"));

        assertNoProblem();
    }

    @Test
    void blockedThreadIsFreedAndThePauseIsForgotten() {
        cluster.process(follower).pause();
        assertAdvice(follower, ProblemCode.PROCESS_STALLED, "blocks its thread");

        cluster.process(follower).resume();

        assertAdvice(follower, ProblemCode.STALLED_LATELY, "garbage collection");
        assertNoProblem();
    }

    @Test
    void fullDiskGetsSpace() {
        disk(follower).full(true);
        add(200);
        assertAdvice(leader, ProblemCode.DISK_FULL, "free some space on " + follower);

        disk(follower).full(false);

        assertNoProblem();
    }

    @Test
    void stalledDeviceIsRepaired() {
        cluster.process(follower).stallFiles(true);
        Disposable load = startLoad();
        assertAdvice(follower, ProblemCode.DISK_STALLED, "check the device");
        assertThat(adviceOf(leader, ProblemCode.DISK_STALLED))
                .contains("check the device of " + follower)
                .doesNotContain("space");
        load.dispose();

        cluster.process(follower).stallFiles(false);

        assertNoProblem();
    }

    @Test
    void slowDeviceIsRepaired() {
        cluster.process(follower).delayFiles(Duration.ofMillis(250));
        Disposable load = startLoad();
        assertAdvice(leader, ProblemCode.SLOW_MEMBER, "Check the device");
        load.dispose();

        cluster.process(follower).delayFiles(Duration.ZERO);

        assertNoProblem();
    }

    @Test
    void longWaitEndsWhenLessIsSent() {
        cluster.others().forEach(name -> cluster.process(name).delayFiles(Duration.ofMillis(1_200)));
        Disposable load = startLoad();
        assertAdvice(leader, ProblemCode.LONG_WAIT, "send less");

        load.dispose();

        assertNoProblem();
    }

    @Test
    void probationIsAwaited() {
        changeMembers(Members.of("n1", "n2", "n3").ledBy(leader));
        cluster.advance(Duration.ofSeconds(1));
        for (int loss = 0; loss < 2; loss++) {
            cluster.await(() -> cluster.node(leader).status().role() == Role.LEADER);
            cluster.advance(Duration.ofSeconds(11));
            cluster.kill(leader);
            cluster.awaitLeader();
            cluster.start(leader);
        }
        assertAdvice(cluster.awaitLeader(), ProblemCode.ON_PROBATION, "no leadership for another");

        cluster.advance(Duration.ofMinutes(1));

        assertNoProblem();
        assertThat(cluster.awaitLeader()).isEqualTo(leader);
    }

    @Test
    void diskOfTheMemberThatDeniesItsVoteGetsSpace() {
        cluster.cut(leader, third);
        add(3);
        disk(follower).full(true);
        Flux.range(0, 500).concatMap(n -> cluster.node(leader).submit(1L)).subscribe(sum -> {}, failure -> {});
        cluster.await(() -> cluster.node(follower).status().storage() == StorageHealth.FULL);
        cluster.kill(leader);
        assertAdvice(third, ProblemCode.VOTE_DENIED, "look at the disk of " + follower);

        disk(follower).full(false);

        cluster.awaitLeader();
        healNetwork();
        cluster.start(leader);
        assertNoProblem();
    }

    @Test
    void damagedLogIsRepairedWhenAllMembersRun() {
        add(40);
        cluster.others().forEach(cluster::kill);
        String segment = disk(follower).names("").stream()
                .filter(file -> file.endsWith(".log"))
                .findFirst()
                .orElseThrow();
        for (int position = 1_000; position < 1_500; position += 16) {
            disk(follower).flip(segment, position, 1);
        }
        cluster.start(follower);
        assertAdvice(follower, ProblemCode.LOG_DAMAGED, "keep all members running");

        cluster.start(leader);
        cluster.start(third);

        assertNoProblem();
    }

    @Test
    void emptyMemberGetsItsDirectoryBack() {
        CrashDisk own = restartWith(new CrashDisk());
        assertAdvice(follower, ProblemCode.DATA_LOST, "with the directory that it had before");

        restartWith(own);

        assertNoProblem();
    }

    @Test
    void memberWhoseDirectoryIsLostIsRemovedAndAddedAgain() {
        restartWith(new CrashDisk());
        assertAdvice(follower, ProblemCode.DATA_LOST, "remove it from the members and add it again");

        changeMembers(Members.of(leader, third));
        cluster.advance(Duration.ofSeconds(1));
        changeMembers(Members.of("n1", "n2", "n3"));

        assertNoProblem();
    }

    @Test
    void memberWithAnOldCopyGetsItsLatestDirectory() {
        CrashDisk older = disk(follower).copy();
        restart(follower);
        cluster.advance(Duration.ofSeconds(1));
        CrashDisk latest = restartWith(older);
        assertAdvice(follower, ProblemCode.DATA_OUTDATED, "in the directory that it had last");

        restartWith(latest);

        assertNoProblem();
    }

    @Test
    void timingIsMadeTheSame() {
        cluster.kill(follower);
        cluster.start(
                follower, spec -> spec.timing(Duration.ofMillis(5), Duration.ofMillis(20), Duration.ofMillis(40)));
        assertAdvice(follower, ProblemCode.TIMING, "give all members the same timing");

        restart(follower);

        assertNoProblem();
    }

    @Test
    void clockIsCorrected() {
        add(1);
        cluster.setClockWrong(leader, Duration.ofHours(5));
        add(1);
        assertThat(adviceOf(leader, ProblemCode.CLOCK))
                .contains("check the clocks")
                .doesNotContain("stop");

        cluster.setClockWrong(leader, Duration.ZERO);

        assertThat(cluster.problems(leader)).isEmpty();
    }

    @Test
    void timeOfAnIdleLogFollowsTheCorrectedClocks() {
        cluster.others().forEach(name -> cluster.setClockWrong(name, Duration.ofSeconds(61)));
        add(1);
        cluster.others().forEach(name -> cluster.setClockWrong(name, Duration.ZERO));
        assertAdvice(leader, ProblemCode.CLOCK, "61 s ahead", "if they are right, wait");

        cluster.advance(Duration.ofSeconds(200));

        assertNoProblem();
    }

    @Test
    void memberThatIsBehindIsAwaited() {
        cluster.kill(follower);
        add(100);
        cluster.node(leader).admin().takeSnapshot().subscribe();
        cluster.start(follower);
        assertThat(adviceOf(follower, ProblemCode.BEHIND))
                .contains("is still loading the state: wait")
                .doesNotContain("entries");

        assertNoProblem();
    }

    @Test
    void snapshotIsTakenWhenItsDiskHasSpace() {
        add(3);
        disk(leader).full(true);
        cluster.node(leader).admin().takeSnapshot().subscribe(taken -> {}, failure -> {});
        assertAdvice(leader, ProblemCode.NO_SPACE, "remove the cause");

        disk(leader).full(false);

        assertNoProblem();
    }

    @Test
    void snapshotIsTakenWhenTheCauseOfItsFailureIsRemoved() {
        AtomicBoolean isFailing = new AtomicBoolean(true);
        cluster.machines = () -> new Sum() {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                return isFailing.get() ? Flux.error(new IOException("no copy")) : super.snapshot();
            }
        };
        restart(follower);
        add(3);
        cluster.node(follower).admin().takeSnapshot(NodeId.of(follower)).subscribe(taken -> {}, failure -> {});
        cluster.advance(Duration.ofMinutes(2));
        assertAdvice(follower, ProblemCode.TASK_FAILING, "no copy", "remove the cause");

        isFailing.set(false);

        assertNoProblem();
    }

    private void assertAdvice(String reporter, ProblemCode code, String... parts) {
        assertThat(adviceOf(reporter, code)).contains(parts);
    }

    /** Waits until the member reports this problem. */
    private String adviceOf(String reporter, ProblemCode code) {
        cluster.simulation.runUntil(() -> find(reporter, code).isPresent(), SOON);
        return find(reporter, code)
                .orElseThrow(() -> new AssertionError("No " + code + " among " + cluster.problems(reporter)))
                .sentence();
    }

    private Optional<Problem> find(String reporter, ProblemCode code) {
        return cluster.problems(reporter).stream()
                .filter(problem -> problem.code() == code)
                .findFirst();
    }

    private void assertNoProblem() {
        cluster.advance(SOON);
        assertThat(cluster.others().stream().flatMap(name -> cluster.problems(name).stream()))
                .isEmpty();
    }

    private void add(int count) {
        int[] done = {0};
        Flux.range(0, count).concatMap(n -> cluster.node(leader).submit(1L)).subscribe(sum -> done[0]++);
        cluster.await(() -> done[0] == count);
        cluster.advance(Duration.ofMillis(200));
    }

    private Disposable startLoad() {
        return Flux.interval(Duration.ofMillis(100), cluster.simulation.scheduler())
                .subscribe(tick -> cluster.node(leader).submit(1L).subscribe());
    }

    /** A change that a later one replaces fails. */
    private void changeMembers(Members wanted) {
        cluster.node(leader).admin().changeMembers(wanted).subscribe(done -> {}, replaced -> {});
    }

    private void healNetwork() {
        cluster.network.healAmong(List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3")));
    }

    private void restart(String name) {
        cluster.kill(name);
        cluster.start(name);
    }

    /** Returns the directory that the follower had. */
    private CrashDisk restartWith(CrashDisk directory) {
        cluster.kill(follower);
        CrashDisk former = disk(follower);
        cluster.disks.put(follower, directory);
        cluster.start(follower);
        return former;
    }

    private void wipeAll() {
        cluster.others().forEach(cluster::kill);
        cluster.disks.clear();
    }

    private CrashDisk disk(String name) {
        return Objects.requireNonNull(cluster.disks.get(name));
    }
}
