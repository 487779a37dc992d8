package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** An operator deploys a stricter release, goes back, and does what the message of a stopped member says. */
@ExtendWith(Quiet.class)
@Tag("slow")
class ReplayAdviceTest {

    private static final Duration SOON = Duration.ofSeconds(2);
    private static final Duration SILENCE = Duration.ofSeconds(20);

    private final SortedMap<NodeId, Throwable> stopped = new TreeMap<>();
    private SnapshotPolicy snapshots = SnapshotPolicy.never();

    private static final class Strict extends Sum {

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            return super.apply(delta > 10 ? 0 : delta, context);
        }
    }

    private static final class Blocking extends Sum implements BlockingStateMachine<Long, String, Long> {

        @Override
        public void clear() {
            sum = 0;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void firstMemberOfADeployIsSentBackToItsLastRelease(int size) {
        var cluster = started(size);
        submit(cluster, 0, 50);

        deploy(cluster, 0, Strict::new);

        assertThat(takeMessage(cluster, 0))
                .contains("Start the release that ran here last")
                .doesNotContain("digest-entries")
                .hasSizeLessThan(560);
        deploy(cluster, 0, Sum::new);
        assertAllHave(cluster, 55);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "3, false", "0, true", "3, true"})
    void rollbackInTheMiddleOfADeployHeals(int laterCount, boolean blocks) {
        var cluster = withAnOrderInTheMiddleOfADeploy();
        deploy(cluster, 1, Strict::new);
        takeMessage(cluster, 1);
        deploy(cluster, 1, Sum::new);
        close(cluster, 0);
        for (int i = 0; i < laterCount; i++) {
            submit(cluster, 1, 1);
        }
        Supplier<StateMachine<Long, String, Long>> former = blocks ? Blocking::new : Sum::new;

        deploy(cluster, 0, former);

        List<Object> changes = new ArrayList<>();
        cluster.node(0).orElseThrow().watch(1).subscribe(changes::add);
        List<Object> wanted = new ArrayList<>();
        cluster.node(2).orElseThrow().watch(1).subscribe(wanted::add);
        assertAllHave(cluster, 55 + laterCount);
        assertThat(changes).isEqualTo(wanted);
        deploy(cluster, 0, Strict::new);
        takeMessage(cluster, 0);
    }

    @Test
    void rollbackHealsWhileCommandsComeIn() {
        var cluster = withAnOrderInTheMiddleOfADeploy();
        close(cluster, 0);
        submit(cluster, 1, 1);

        start(cluster, 0, Sum::new);
        for (int i = 0; i < 1_000; i++) {
            cluster.submit(1, 1L);
            cluster.advance(Duration.ofMillis(1));
        }

        assertAllHave(cluster, 1_056);
    }

    @Test
    void membersThatHaveOnlyASnapshotConfirmARollback() {
        var cluster = withAnOrderInTheMiddleOfADeploy();
        close(cluster, 0);
        submit(cluster, 1, 1);
        int follower = cluster.isLeader(1) ? 2 : 1;
        cluster.node(follower).orElseThrow().admin().takeSnapshot().subscribe();
        cluster.advance(SOON);
        cluster.crash(follower);
        start(cluster, follower, Sum::new);

        deploy(cluster, 0, Sum::new);

        assertAllHave(cluster, 56);
    }

    @Test
    void rollbackWaitsForTheOthers() {
        var cluster = withAnOrderInTheMiddleOfADeploy();
        close(cluster, 1);

        deploy(cluster, 0, Sum::new);

        assertThat(takeMessage(cluster, 0)).contains("start it when the others are ready with this release");
        start(cluster, 1, Sum::new);
        cluster.advance(SOON);
        deploy(cluster, 0, Sum::new);
        assertAllHave(cluster, 55);
    }

    @Test
    void oneMemberWithTheNewReleaseConfirmsNothing() {
        var cluster = withAnOrderInTheMiddleOfADeploy();
        cluster.crash(2);

        deploy(cluster, 1, Strict::new);

        takeMessage(cluster, 1);
    }

    @Test
    void membersThatAreDeployedAtOnceDoNotConfirmEachOther() {
        var cluster = started(3);
        submit(cluster, 0, 50);
        List.of(0, 1, 2).forEach(node -> close(cluster, node));

        List.of(0, 1, 2).forEach(node -> start(cluster, node, Strict::new));

        assertThat(cluster.runUntil(() -> isReady(cluster, 0) || isReady(cluster, 1) || isReady(cluster, 2), SILENCE))
                .isFalse();
        assertThat(stopped).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void killedMembersDoNotConfirmTheirUncheckedReplay(boolean areRestartedAgain) throws IOException {
        var cluster = started(3);
        submit(cluster, 0, 50);
        cluster.kill(1);
        cluster.kill(2);
        close(cluster, 0);
        List.of(1, 2).forEach(node -> start(cluster, node, Strict::new));
        if (areRestartedAgain) {
            cluster.advance(SILENCE);
            List.of(1, 2).forEach(node -> deploy(cluster, node, Strict::new));
        }

        deploy(cluster, 0, Strict::new);

        assertThat(takeMessage(cluster, 0)).contains("If too few can confirm it");
        for (int node : List.of(1, 2)) {
            close(cluster, node);
            cluster.disk(node).disk().delete("state-digest");
        }
        List.of(0, 1, 2).forEach(node -> start(cluster, node, Sum::new));
        assertAllHave(cluster, 55);
    }

    @Test
    void snapshotAndAnotherKillDoNotHideAnUncheckedReplay() {
        var cluster = started(3);
        cluster.advance(SILENCE);
        submit(cluster, 0, 50);
        List.of(1, 2).forEach(cluster::kill);
        close(cluster, 0);
        List.of(1, 2).forEach(node -> start(cluster, node, Strict::new));
        cluster.advance(SOON);
        for (int node : List.of(1, 2)) {
            await(cluster, cluster.node(node).orElseThrow().admin().takeSnapshot());
        }
        List.of(1, 2).forEach(node -> start(cluster, node, Strict::new));
        cluster.advance(SOON);

        deploy(cluster, 0, Strict::new);

        takeMessage(cluster, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstNewMemberOfADeployByReplacementStops(boolean isStricter) {
        var cluster = started(3, 1);
        submit(cluster, 0, 50);
        cluster.advance(SILENCE);
        start(cluster, 3, isStricter ? Strict::new : Sum::new);

        changeMembers(cluster, Members.of("n1", "n2", "n4"));

        assertThat(stopped.keySet()).isEqualTo(isStricter ? Set.of(cluster.id(3)) : Set.of());
        assertThat(stopped.values()).allMatch(cause -> cause.toString().contains("is not that of the majority"));
    }

    @Test
    void leaderThatHasAppliedItsWholeLogSendsThat() {
        snapshots = SnapshotPolicy.defaults();
        var cluster = started(1, 1);
        submit(cluster, 0, 50);
        await(cluster, cluster.node(0).orElseThrow().admin().takeSnapshot());

        start(cluster, 1, Sum::new);
        changeMembers(cluster, Members.of("n1", "n2"));

        var changes = cluster.node(1).orElseThrow().watch(1).take(2).count().toFuture();
        cluster.advance(SOON);
        assertThat(changes).isCompletedWithValue(2L);
    }

    /** If the leader sent its whole log, the new members would replay it differently, and outvote the leader. */
    @Test
    void snapshotKeepsThePastAlsoForMembersThatJoinLater() {
        snapshots = SnapshotPolicy.defaults();
        var cluster = started(1, 2);
        submit(cluster, 0, 50);
        await(cluster, cluster.node(0).orElseThrow().admin().takeSnapshot());

        deploy(cluster, 0, Strict::new);
        List.of(1, 2).forEach(node -> start(cluster, node, Strict::new));
        changeMembers(cluster, Members.of("n1", "n2", "n3"));

        assertAllHave(cluster, 55);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void erasureKeepsThePastAlsoForMembersThatJoinLater(boolean isLeaderDeployed) {
        snapshots = SnapshotPolicy.defaults();
        var cluster = started(1, 2);
        submit(cluster, 0, 50);
        await(cluster, cluster.node(0).orElseThrow().admin().erase(cluster.id(0)));

        if (isLeaderDeployed) {
            deploy(cluster, 0, Strict::new);
        }
        List.of(1, 2).forEach(node -> start(cluster, node, Strict::new));
        changeMembers(cluster, Members.of("n1", "n2", "n3"));

        assertAllHave(cluster, 55);
    }

    /** A member of release 0.6 is as late, because it has no digest of that entry before the silence. */
    @Test
    void newMemberStopsAlthoughAnotherAnswersLate() {
        var cluster = started(3, 1);
        submit(cluster, 0, 50);
        cluster.advance(SILENCE);
        int late = cluster.isLeader(1) ? 2 : 1;
        start(cluster, 3, Strict::new);
        cluster.pause(late);

        changeMembers(cluster, Members.of("n1", "n2", "n3", "n4"));
        cluster.advance(SILENCE);
        cluster.resume(late);
        cluster.advance(SILENCE);

        assertThat(stopped).containsOnlyKeys(cluster.id(3));
    }

    @Test
    void memberThatWasEmptiedForADeployStops() {
        var cluster = started(3);
        submit(cluster, 0, 50);
        cluster.crash(2);
        cluster.advance(SILENCE);
        changeMembers(cluster, Members.of("n1", "n2"));
        cluster.renew(2, false);
        start(cluster, 2, Strict::new);

        changeMembers(cluster, Members.of("n1", "n2", "n3"));

        assertThat(stopped).containsOnlyKeys(cluster.id(2));
        assertThat(stopped.values()).singleElement().asString().contains("is not that of the majority");
    }

    @Test
    void killedMemberConfirmsAgainWhenAllHaveAgreed() {
        var cluster = started(3);
        cluster.kill(1);
        deploy(cluster, 1, Sum::new);
        cluster.advance(SILENCE);
        deploy(cluster, 0, Strict::new);
        submit(cluster, 1, 50);

        deploy(cluster, 0, Sum::new);

        assertAllHave(cluster, 55);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void rollbackUnderLoadHealsWithARestartedWitness(int witness, boolean isSentBack) {
        var cluster = withAnOrderInTheMiddleOfADeploy();
        List<SimSubmission<Long>> load = new ArrayList<>();
        int other = 3 - witness;
        submitMany(cluster, other, load);
        close(cluster, witness);
        if (isSentBack) {
            submitMany(cluster, other, load);
            deploy(cluster, witness, Strict::new);
            takeMessage(cluster, witness);
        }
        deploy(cluster, witness, Sum::new);
        close(cluster, 0);

        start(cluster, 0, Sum::new);
        submitMany(cluster, other, load);

        cluster.advance(SILENCE);
        assertAllHave(
                cluster,
                55 + load.stream().filter(one -> one.result().isPresent()).count());
    }

    /** Returns while the last commands are still on their way. */
    private static void submitMany(SimCluster<Long, String, Long> cluster, int node, List<SimSubmission<Long>> load) {
        for (int i = 0; i < 100; i++) {
            load.add(cluster.submit(node, 1L));
            cluster.advance(Duration.ofMillis(1));
        }
    }

    /** The first member has the stricter release, and has ignored an order that the others have taken. */
    private SimCluster<Long, String, Long> withAnOrderInTheMiddleOfADeploy() {
        var cluster = started(3);
        deploy(cluster, 0, Strict::new);
        submit(cluster, 1, 50);
        assertThat(stopped).isEmpty();
        return cluster;
    }

    private SimCluster<Long, String, Long> started(int size) {
        return started(size, 0);
    }

    private SimCluster<Long, String, Long> started(int size, int newcomerCount) {
        SimCluster<Long, String, Long> cluster = SimCluster.of(
                Sum::new,
                spec -> spec.nodes(size)
                        .newcomers(newcomerCount)
                        .seed(1)
                        .replicasMayDiffer()
                        .snapshots(snapshots)
                        .disks(StorageSettings.defaults().withSegmentBytes(4096))
                        .settings(settings -> settings.digests(10_000)));
        cluster.onNodeFailure((node, isStart, cause) -> stopped.put(node, cause));
        IntStream.range(0, size).forEach(node -> start(cluster, node, Sum::new));
        cluster.advance(SOON);
        submit(cluster, 0, 5);
        return cluster;
    }

    private static void changeMembers(SimCluster<Long, String, Long> cluster, Members wanted) {
        await(
                cluster,
                cluster.node(0).orElseThrow().admin().changeMembers(wanted).then());
        cluster.advance(Duration.ofSeconds(1));
    }

    private static void await(SimCluster<Long, String, Long> cluster, Mono<?> call) {
        var result = call.toFuture();
        cluster.runUntil(result::isDone, SILENCE);
        assertThat(result).isCompleted();
    }

    private String takeMessage(SimCluster<Long, String, Long> cluster, int node) {
        assertThat(stopped).containsOnlyKeys(cluster.id(node));
        String message = String.valueOf(stopped.values().iterator().next().getMessage());
        stopped.clear();
        assertThat(message).contains("the replay of its log");
        return message;
    }

    private void assertAllHave(SimCluster<Long, String, Long> cluster, long sum) {
        cluster.advance(SILENCE);
        assertThat(stopped).isEmpty();
        List<Long> sums = new ArrayList<>();
        for (int node = 0; node < cluster.size(); node++) {
            cluster.node(node).orElseThrow().read("").subscribe(sums::add);
        }
        cluster.advance(SOON);
        assertThat(sums).hasSize(cluster.size()).containsOnly(sum);
    }

    private static void submit(SimCluster<Long, String, Long> cluster, int node, long delta) {
        SimSubmission<Long> submission = cluster.submit(node, delta);
        assertThat(cluster.runUntil(() -> submission.result().isPresent(), SOON))
                .isTrue();
        cluster.advance(Duration.ofMillis(200));
    }

    /** Returns as soon as the member is ready or has stopped, as a script does. */
    private void deploy(
            SimCluster<Long, String, Long> cluster, int node, Supplier<StateMachine<Long, String, Long>> release) {
        close(cluster, node);
        start(cluster, node, release);
        assertThat(cluster.runUntil(() -> isReady(cluster, node) || stopped.containsKey(cluster.id(node)), SILENCE))
                .isTrue();
    }

    private static boolean isReady(SimCluster<Long, String, Long> cluster, int node) {
        return cluster.node(node).filter(running -> running.health().isReady()).isPresent();
    }

    private static void close(SimCluster<Long, String, Long> cluster, int node) {
        cluster.node(node).ifPresent(running -> {
            var closed = running.close().toFuture();
            assertThat(cluster.runUntil(closed::isDone, SILENCE)).isTrue();
        });
    }

    private static void start(
            SimCluster<Long, String, Long> cluster, int node, Supplier<StateMachine<Long, String, Long>> release) {
        cluster.install(node, release);
        cluster.start(node);
        cluster.connect(node);
    }
}
