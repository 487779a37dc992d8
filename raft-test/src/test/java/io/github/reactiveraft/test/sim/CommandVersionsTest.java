package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@DisplayName("Releases of a state machine mix: all replicas switch at the same entry, when all understand it")
class CommandVersionsTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private SimCluster<String, String, String> cluster = cluster(Integer.MAX_VALUE);

    /** n1 leads at first. */
    private static SimCluster<String, String, String> cluster(int maxFeatureLevel) {
        return SimCluster.of(
                () -> new Release(2),
                spec -> spec.electionsInOrder()
                        .maxFeatureLevel(maxFeatureLevel)
                        .newcomers(1)
                        .snapshots(new SnapshotPolicy(20, Long.MAX_VALUE, 0))
                        .settings(settings -> settings.digests(1)));
    }

    /** Answers with the version in force. Release 1 takes the command "new" for any other one. */
    private record Release(int commandVersion) implements StateMachine<String, String, String> {

        @Override
        public int commandVersionOf(String command) {
            return command.equals("new") ? commandVersion : 1;
        }

        @Override
        public String apply(String command, ApplyContext<String> context) {
            return command + " in " + context.commandVersion();
        }

        @Override
        public String query(String question) {
            return "";
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return Mono.empty();
        }

        @Override
        public Codec<String> commandCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> resultCodec() {
            return Codec.utf8();
        }
    }

    private void start(int... versions) {
        IntStream.range(0, versions.length).forEach(node -> cluster.install(node, () -> new Release(versions[node])));
        cluster.startAll();
        cluster.runUntil(() -> cluster.isLeader(0), LIMIT);
    }

    private void restart(int node, int version) {
        cluster.kill(node);
        cluster.install(node, () -> new Release(version));
        cluster.boot(node);
        cluster.advance(Duration.ofSeconds(4));
    }

    private <T> T result(Mono<T> call) {
        CompletableFuture<T> result = call.toFuture();
        assertThat(cluster.runUntil(result::isDone, LIMIT)).isTrue();
        return result.join();
    }

    private String submit(int node, String command) {
        return result(cluster.node(node).orElseThrow().submit(command));
    }

    private void assertRefused(int node, String why) {
        assertThatThrownBy(() -> submit(node, "new"))
                .hasCauseInstanceOf(RaftException.NewerVersion.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void newCommandIsRefusedUntilTheLastMemberIsUpgraded(int maxFeatureLevel) {
        cluster = cluster(maxFeatureLevel);
        start(1, 2, 2);
        assertRefused(1, "has version 2, but 1 is in force (n1 understands 1)");
        assertThatThrownBy(() -> result(cluster.client("c1", LIMIT, 0).submit("new")))
                .hasCauseInstanceOf(RaftException.NewerVersion.class);
        restart(2, 1);
        restart(0, 2);
        assertRefused(0, "(n3 understands 1)");
        cluster.kill(2);
        assertRefused(1, "(n3 does not answer)");
        assertThat(submit(0, "old")).isEqualTo("old in 1");
        assertThat(cluster.checks().membership().isPlain())
                .as("release 0.1 can come back")
                .isEqualTo(maxFeatureLevel == 0);

        restart(2, 2);

        assertThat(submit(0, "old")).isEqualTo("old in 2");
        assertThat(submit(2, "new")).isEqualTo("new in 2");
        assertThat(cluster.checks().membership().isPlain())
                .as("release 0.1 can come back")
                .isFalse();
    }

    @Test
    void newClusterTakesTheNewestCommandAtOnce() {
        start(2, 2, 2);

        assertThat(submit(1, "new")).isEqualTo("new in 2");
    }

    @Test
    void memberThatIsAloneSwitchesByItself() {
        SimCluster<String, String, String> alone = SimCluster.of(() -> new Release(2), spec -> spec.nodes(1));
        alone.startAll();
        alone.advance(LIMIT);

        CompletableFuture<String> result =
                alone.node(0).orElseThrow().submit("old").toFuture();
        alone.advance(LIMIT);

        assertThat(result).isCompletedWithValue("old in 2");
    }

    @Test
    void commandThatWaitsForItsVersionEndsWithItsNode() {
        cluster.start(0);
        cluster.advance(LIMIT);
        CompletableFuture<String> result =
                cluster.node(0).orElseThrow().submit("new").toFuture();

        result(cluster.node(0).orElseThrow().close());

        assertThatThrownBy(() -> result.getNow("")).hasCauseInstanceOf(RaftException.Closed.class);
    }

    @Test
    void silentMemberHoldsNoCommandUpAfterTheSwitch() {
        start(2, 2, 2);
        cluster.advance(LIMIT);
        cluster.network().model(NetworkModel.reliable().withSilence(NetworkModel.Silence.FOREVER));
        cluster.disconnect(2);
        Duration before = cluster.simulation().elapsed();

        submit(1, "new");

        assertThat(cluster.simulation().elapsed().minus(before)).isLessThan(Duration.ofMillis(500));
    }

    /** The switch is due, but not in the log yet. */
    @Test
    void olderNodeIsNotAddedWhileTheVersionIsSwitched() {
        start(2, 2, 2, 1);
        cluster.node(0).orElseThrow().submit("new").subscribe();

        assertThatThrownBy(() -> result(cluster.node(0)
                        .orElseThrow()
                        .admin()
                        .changeMembers(Members.of("n1", "n2", "n3", "n4"))
                        .then()))
                .hasMessageContaining("n4 cannot be added");
    }

    @Test
    void learnerHoldsTheSwitchUpToo() {
        start(2, 2, 1, 1);
        result(cluster.node(0)
                .orElseThrow()
                .admin()
                .changeMembers(Members.of("n1", "n2").withLearner("n4"))
                .then());

        assertRefused(0, "(n4 understands 1)");
    }

    @Test
    void leaderRefusesWhatAnOlderMemberPassesOn() {
        start(2, 1, 2);

        assertThatThrownBy(() -> submit(1, "new"))
                .hasCauseInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("(n2 understands 1)");
    }

    @Test
    void olderNodeIsNotAdded() {
        start(2, 2, 2, 1);
        submit(0, "new");

        assertThatThrownBy(() -> result(cluster.node(0)
                        .orElseThrow()
                        .admin()
                        .changeMembers(Members.of("n1", "n2", "n3", "n4"))
                        .then()))
                .hasMessageContaining(
                        "n4 cannot be added, because it understands command version 1, and 2 is in force");
    }

    /** After 30 commands, only a snapshot tells of the switch. */
    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void olderReleaseStopsAfterTheSwitchAndLosesNothing(int commandCount) {
        start(2, 2, 2);
        IntStream.range(0, commandCount).forEach(number -> submit(0, "new"));
        List<Throwable> failures = new ArrayList<>();
        cluster.onNodeFailure((node, isStart, cause) -> failures.add(cause));

        restart(2, 1);
        restart(2, 2);

        assertThat(failures)
                .singleElement()
                .asString()
                .contains("Command version 2 is in force", "but this state machine understands 1");
        assertThat(submit(2, "new")).isEqualTo("new in 2");
    }
}
