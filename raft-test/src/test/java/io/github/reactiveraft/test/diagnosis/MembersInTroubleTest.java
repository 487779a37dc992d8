package io.github.reactiveraft.test.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;

/** What is wrong although there is a leader, and what only a majority of other members can make good. */
@ExtendWith(Quiet.class)
class MembersInTroubleTest {

    private final DiagnosedCluster cluster = DiagnosedCluster.ofThree();
    private final String leader = cluster.awaitLeader();
    private final String follower = cluster.others(leader).get(0);

    private void add(int count) {
        int[] done = {0};
        Flux.range(0, count).concatMap(n -> cluster.node(leader).submit(1L)).subscribe(sum -> done[0]++);
        cluster.await(() -> done[0] == count);
        cluster.advance(Duration.ofMillis(200));
    }

    private CrashDisk disk(String name) {
        return Objects.requireNonNull(cluster.disks.get(name));
    }

    @Test
    void healthyMembersSaySo() {
        add(3);
        cluster.advance(Duration.ofMinutes(5));

        assertThat(List.of("n1", "n2", "n3"))
                .allSatisfy(name -> assertThat(cluster.diagnosis(name))
                        .matches(Diagnosis::isHealthy)
                        .extracting(Diagnosis::sentence)
                        .isEqualTo(
                                name.equals(leader)
                                        ? name + " leads, and nothing is wrong"
                                        : name + " follows " + leader + ", and nothing is wrong"));
    }

    @Test
    void deadFollowerIsMissedByTheLeaderAndByWhoeverAsksForTheCluster() {
        String third = cluster.others(leader, follower).get(0);
        cluster.kill(follower);
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed(leader, Cause.UNREACHABLE, follower)
                .startsWith(leader + " leads, but " + follower + " at sim://" + follower);
        assertThat(cluster.diagnosis(third).cause()).isEqualTo(Cause.HEALTHY);
        cluster.node(third).admin().memberStatuses().subscribe();
        cluster.advance(Duration.ofMillis(500));
        assertThat(cluster.diagnosis(third).sentence())
                .startsWith(third + " follows " + leader + ", but " + follower + " at sim://" + follower);
    }

    @Test
    void changeSaysWhomItWaitsFor() {
        cluster.members = new String[0];
        cluster.start("n4", RaftSettings.Spec::joining);
        cluster.node(leader)
                .admin()
                .changeMembers(Members.of("n1", "n2", "n3", "n4"))
                .subscribe();
        cluster.await(() -> !cluster.diagnosis(leader).isHealthy());
        assertThat(cluster.diagnosis(leader).cause()).isEqualTo(Cause.CHANGING_MEMBERS);
        assertThat(cluster.diagnosis(leader).sentence())
                .contains("the change of the members to [n1, n2, n3, n4] waits for n4 to get the log");

        cluster.kill("n4");

        cluster.assertNamed(leader, Cause.UNREACHABLE, "n4")
                .contains("the change of the members to [n1, n2, n3, n4] waits, because n4 at sim://n4");
    }

    @Test
    void returnedFollowerIsForgiven() {
        cluster.kill(follower);
        cluster.advance(Duration.ofSeconds(5));
        cluster.start(follower);
        cluster.advance(Duration.ofSeconds(1));

        assertThat(cluster.diagnosis(leader)).matches(Diagnosis::isHealthy);
    }

    @Test
    void followerWithAFullDisk() {
        disk(follower).full(true);
        add(200);

        cluster.assertNamed(leader, Cause.DISK_FULL, follower).contains("free some space on " + follower);
        cluster.assertNamed(follower, Cause.DISK_FULL, follower)
                .startsWith(follower + " follows " + leader + ", but it has a full disk");
    }

    @Test
    void memberThatLostItsData() {
        add(3);
        cluster.kill(follower);
        cluster.disks.put(follower, new CrashDisk());
        cluster.start(follower);
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed(leader, Cause.DATA_LOST, follower).contains("in the directory that it had before");
        cluster.assertNamed(follower, Cause.DATA_LOST, follower)
                .startsWith(follower + " does not count towards the quorum, because it lost its data");
    }

    /** If it is started again, nobody needs the lost data. */
    @Test
    void deadMemberIsNamedBeforeTheOneThatLostItsData() {
        add(3);
        cluster.kill(follower);
        cluster.disks.put(follower, new CrashDisk());
        cluster.start(follower);
        String third = cluster.others(leader, follower).get(0);
        cluster.advance(Duration.ofSeconds(1));
        cluster.kill(leader);
        cluster.advance(Duration.ofSeconds(2));

        cluster.assertNamed(third, Cause.UNREACHABLE, leader).contains("start " + leader + " again");
        cluster.assertNamed(follower, Cause.UNREACHABLE, leader);
    }

    @Test
    void memberWithAnOlderCopyOfItsData() {
        CrashDisk older = disk(follower).copy();
        cluster.kill(follower);
        cluster.start(follower);
        cluster.advance(Duration.ofSeconds(1));
        cluster.kill(follower);
        cluster.disks.put(follower, older);
        cluster.start(follower);
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed(follower, Cause.DATA_OUTDATED, follower)
                .contains("outdated data", "in the directory that it had last");
    }

    @Test
    void entriesThatAreDamagedEverywhere() {
        add(40);
        List<String> names = cluster.others();
        names.forEach(cluster::kill);
        names.forEach(name -> {
            String segment = disk(name).names("").stream()
                    .filter(file -> file.endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
            for (int position = 1_000; position < 1_500; position += 16) {
                disk(name).flip(segment, position, 1);
            }
        });
        names.forEach(cluster::start);

        cluster.assertNamed(follower, Cause.LOG_DAMAGED, follower).contains("lost entries by damage");
    }

    @Test
    void closedNode() {
        cluster.node(follower).close().subscribe();
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed(follower, Cause.STOPPED, follower);
    }

    @Test
    void stateMachineThatFails() {
        cluster.node(leader).submit(-1L).subscribe(sum -> {}, failure -> {});
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed(leader, Cause.STOPPED, leader).contains("below zero");
    }

    @Test
    void wrongClock() {
        cluster.kill(follower);
        cluster.setClockWrong(follower, Duration.ofMinutes(5));
        cluster.start(follower);
        add(3);

        cluster.assertNamed(follower, Cause.CLOCK, follower).contains("the log's time is 300 s behind");
    }

    @Test
    void entryThatWaitedForAPausedMemberShowsNoWrongClock() {
        add(1);
        cluster.process(follower).pause();
        cluster.node(leader).submit(1L).subscribe();
        cluster.advance(Duration.ofSeconds(90));

        cluster.process(follower).resume();
        cluster.advance(Duration.ofSeconds(20));

        cluster.assertNamed(follower, Cause.HEALTHY);
    }

    @Test
    void otherTiming() {
        cluster.kill(follower);
        cluster.start(
                follower, spec -> spec.timing(Duration.ofMillis(5), Duration.ofMillis(20), Duration.ofMillis(40)));
        cluster.advance(Duration.ofSeconds(1));

        cluster.assertNamed(follower, Cause.TIMING, follower).contains("give all members the same timing");
    }
}
