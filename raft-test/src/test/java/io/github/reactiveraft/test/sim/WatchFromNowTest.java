package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member that starts gets old changes first, which a watch from now on must leave out. */
class WatchFromNowTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final SimCluster<Long, String, Long> cluster = SimCluster.of(
            Sum::new,
            spec -> spec.disks(new StorageSettings(1 << 16))
                    .snapshots(new SnapshotPolicy(1_000, 1 << 20, 0))
                    .settings(RaftSettings.Spec::readmitEmptyMembers));
    private final List<Object> seen = new ArrayList<>();

    private void add(int node, int count) {
        List<Long> results = new ArrayList<>();
        IntStream.range(0, count)
                .forEach(each -> cluster.node(node).orElseThrow().submit(1L).subscribe(results::add));
        assertThat(cluster.runUntil(() -> results.size() == count, TIMEOUT)).isTrue();
    }

    private void watch(RaftClient<Long, String, Long> client) {
        client.watch().map(Change::value).subscribe(seen::add, seen::add);
    }

    private static void start(SimCluster<?, ?, ?> of, int node) {
        of.start(node);
        of.connect(node);
        assertThat(of.runUntil(() -> of.node(node).isPresent(), TIMEOUT)).isTrue();
    }

    private int leader() {
        assertThat(cluster.runUntil(() -> IntStream.range(0, 3).anyMatch(cluster::isLeader), TIMEOUT))
                .isTrue();
        return IntStream.range(0, 3).filter(cluster::isLeader).findFirst().orElseThrow();
    }

    @ParameterizedTest(name = "wiped {0}, snapshot {1}, clock off by {2} s, remote {3}")
    @CsvSource({
        "false, false, 0, false", "false, false, 30, false", "false, false, -30, true", "false, true, 0, true",
        "false, true, -30, false", "true, false, 30, false", "true, true, 0, false", "true, true, -30, false"
    })
    void memberThatCatchesUpDeliversAllNewChangesAndNoOldOne(
            boolean isWiped, boolean hasSnapshot, int skew, boolean isRemote) {
        cluster.startAll();
        int leader = leader();
        int watched = (leader + 1) % 3;
        add(leader, 5);
        cluster.advance(Duration.ofSeconds(1));
        cluster.crash(watched);
        add(leader, 5);
        if (hasSnapshot) {
            cluster.node(leader).orElseThrow().admin().takeSnapshot().subscribe();
        }
        cluster.advance(Duration.ofSeconds(1));
        if (isWiped) {
            cluster.giveUp(watched);
            cluster.renew(watched, false);
        }
        cluster.disconnect(watched);
        cluster.wallClockJump(watched, Duration.ofSeconds(skew));
        start(cluster, watched);
        watch(
                isRemote
                        ? cluster.client("watches", TIMEOUT, watched)
                        : cluster.node(watched).orElseThrow());
        cluster.advance(Duration.ofMillis(100));

        add(leader, 2);
        cluster.connect(watched);
        cluster.advance(TIMEOUT);
        add(watched, 1);
        cluster.advance(Duration.ofSeconds(1));

        assertThat(seen).containsExactly(11L, 12L, 13L);
    }

    @Test
    void newChangeIsNotMissedWhenTheLogTimeJumpsAfterIt() {
        cluster.startAll();
        int leader = leader();
        int watched = (leader + 1) % 3;
        List<Integer> others = List.of(leader, (leader + 2) % 3);
        add(leader, 1);
        cluster.advance(Duration.ofSeconds(1));
        cluster.crash(watched);
        cluster.start(watched);
        cluster.disconnect(watched);
        assertThat(cluster.runUntil(() -> cluster.node(watched).isPresent(), TIMEOUT))
                .isTrue();
        watch(cluster.node(watched).orElseThrow());
        cluster.advance(Duration.ofSeconds(1));
        add(leader, 1);

        others.forEach(cluster::crash);
        for (int other : others) {
            cluster.start(other);
            cluster.wallClockJump(other, Duration.ofMinutes(10));
            cluster.connect(other);
        }
        add(leader(), 1);
        cluster.connect(watched);
        cluster.advance(TIMEOUT);

        assertThat(seen).containsExactly(2L, 3L);
    }

    @ParameterizedTest(name = "feature level {0}")
    @CsvSource({"0", "1"})
    void restartOfAllMembersRepeatsNothing(int level) {
        SimCluster<Long, String, Long> all = SimCluster.of(Sum::new, spec -> spec.maxFeatureLevel(level));
        IntStream.range(0, 3).forEach(node -> start(all, node));
        all.node(0).orElseThrow().submit(1L).subscribe();
        all.advance(TIMEOUT);
        IntStream.range(0, 3).forEach(all::crash);
        for (int node = 0; node < 3; node++) {
            start(all, node);
            watch(all.node(node).orElseThrow());
        }

        all.node(0).orElseThrow().submit(1L).subscribe();
        all.advance(TIMEOUT);

        assertThat(seen).containsExactly(2L, 2L, 2L);
    }
}
