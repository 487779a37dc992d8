package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

class HealthTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** n1 leads, and n4 waits to be added. Batches are small, so that catching up takes many steps. */
    private final SimCluster<Long, String, Long> cluster = SimCluster.of(
            Sum::new,
            spec -> spec.nodes(3)
                    .newcomers(1)
                    .electionsInOrder()
                    .disks(StorageSettings.defaults().withSegmentBytes(1 << 16))
                    .snapshots(new SnapshotPolicy(200, Long.MAX_VALUE, 5))
                    .settings(settings -> settings.readmitEmptyMembers()
                            .limits(RaftLimits.defaults().withBatch(4, 4096))));

    @BeforeEach
    void start() {
        cluster.startAll();
        IntStream.range(0, 3).forEach(this::awaitReady);
        cluster.advance(Duration.ofSeconds(1));
    }

    private RaftNode<Long, String, Long> node(int number) {
        return cluster.node(number).orElseThrow();
    }

    private void await(BooleanSupplier condition) {
        assertThat(cluster.runUntil(condition, LIMIT)).isTrue();
    }

    private void finish(Flux<?> call) {
        CompletableFuture<Void> end = call.then().toFuture();
        await(end::isDone);
        end.join();
    }

    /** Returns the index that has them all. */
    private long add(int count) {
        finish(node(0).submitAll(Flux.range(0, count).map(each -> 1L)));
        return node(0).status().lastApplied();
    }

    /** Returns at the first moment at which it is ready, with the states on the way. */
    private Set<Readiness> awaitReady(int number) {
        Set<Readiness> seen = new LinkedHashSet<>();
        await(() -> {
            cluster.node(number).ifPresent(node -> seen.add(node.health().readiness()));
            return seen.contains(Readiness.READY);
        });
        return seen;
    }

    private void requireLive(int number, Readiness readiness, String reason) {
        Health health = node(number).health();
        assertThat(health).isEqualTo(new Health(readiness, true, health.reason()));
        assertThat(health.reason()).contains(reason);
    }

    @ParameterizedTest(name = "after {0} commands")
    @ValueSource(ints = {100, 350})
    void returningMemberIsReadyOnlyWithWhatItMissed(int count) {
        cluster.kill(2);
        long index = add(count);
        cluster.boot(2);

        assertThat(awaitReady(2)).containsExactly(Readiness.STARTING, Readiness.CATCHING_UP, Readiness.READY);
        assertThat(node(2).status().lastApplied()).isGreaterThanOrEqualTo(index);
    }

    @Test
    void memberThatIsBehindSaysSoInItsDiagnosis() {
        cluster.kill(2);
        add(100);
        cluster.boot(2);

        await(() -> cluster.node(2)
                .filter(node -> node.health().reason().contains("is behind"))
                .isPresent());

        assertThat(node(2).diagnosis().isHealthy()).isFalse();
        assertThat(node(2).diagnosis().sentence()).isEqualTo(node(2).health().reason());
    }

    @Test
    void restartedClusterIsReadyOnlyWithItsState() {
        long index = add(100);
        IntStream.range(0, 3).forEach(cluster::kill);
        IntStream.range(0, 3).forEach(cluster::boot);

        for (int number = 0; number < 3; number++) {
            awaitReady(number);
            assertThat(node(number).status().lastApplied()).isGreaterThan(index);
        }
    }

    @Test
    void rollingUpdateWithEmptyDisksGoesOnAsSoonAsEachIsReady() {
        long index = add(50);
        for (int number : new int[] {2, 1, 0, 1, 2, 0}) {
            cluster.kill(number);
            cluster.renew(number, false);
            cluster.boot(number);

            awaitReady(number);

            assertThat(cluster.checks().membership().voters()).hasSize(3);
            assertThat(cluster.checks().membership().isJoint()).isFalse();
            assertThat(node(number).status().lastApplied()).isGreaterThan(index);
        }
    }

    @Test
    void loadAndTheLossOfAnotherMemberLeaveTheRestReady() {
        cluster.kill(2);
        for (int step = 0; step < 100; step++) {
            node(0).submit(1L).subscribe();
            assertThat(cluster.runUntil(
                            () -> !node(0).health().isReady()
                                    || !node(1).health().isReady(),
                            Duration.ofMillis(50)))
                    .isFalse();
        }
        requireLive(0, Readiness.READY, "n3");
    }

    @Test
    void withoutAQuorumNobodyIsReadyAndAllAreLive() {
        IntStream.range(0, 3).forEach(cluster::disconnect);
        cluster.advance(Duration.ofMillis(1_001));
        IntStream.range(0, 3)
                .forEach(number -> requireLive(
                        number, Readiness.DEGRADED, cluster.id(number).value()));

        cluster.advance(Duration.ofSeconds(40));
        IntStream.range(0, 3).forEach(number -> requireLive(number, Readiness.DEGRADED, "has no leader"));

        IntStream.range(0, 3).forEach(cluster::connect);
        IntStream.range(0, 3).forEach(this::awaitReady);
    }

    @Test
    void memberWithAStalledDiskFallsBehindAndThenSaysWhy() {
        cluster.stallFiles(2, true);
        add(1);
        cluster.advance(Duration.ofSeconds(3));
        assertThat(node(2).health().isReady()).isFalse();
        cluster.advance(Duration.ofSeconds(40));
        requireLive(2, Readiness.DEGRADED, "disk");

        cluster.stallFiles(2, false);
        awaitReady(2);
    }

    @Test
    void blockedNodeIsSoonNotReadyAndLaterNotLive() {
        cluster.pause(2);
        cluster.advance(Duration.ofSeconds(2));
        requireLive(2, Readiness.DEGRADED, "has done nothing");

        cluster.advance(Duration.ofSeconds(30));
        assertThat(node(2).health().isLive()).isFalse();
    }

    @Test
    void learnerIsReadyWhileItIsAMember() {
        requireLive(3, Readiness.STARTING, "waits to be added");
        finish(node(0).admin().changeMembers(Members.of("n1", "n2", "n3").withLearner("n4")));
        awaitReady(3);

        finish(node(0).admin().changeMembers(Members.of("n1")));
        cluster.advance(Duration.ofSeconds(10));

        requireLive(3, Readiness.DEGRADED, "removed");
        requireLive(0, Readiness.READY, "n1 leads");
    }

    @Test
    void closedNodeIsNotLive() {
        RaftNode<Long, String, Long> node = node(2);
        finish(node.close().flux());

        assertThat(node.health().readiness()).isEqualTo(Readiness.STOPPED);
        assertThat(node.health().isLive()).isFalse();
    }
}
