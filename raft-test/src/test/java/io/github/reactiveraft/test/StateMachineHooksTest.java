package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** {@link StateMachine#validate} and {@link StateMachine#upgradeCommand}. */
class StateMachineHooksTest {

    /** Its state is the latest command. */
    private static final class Latest implements StateMachine<String, String, String> {

        private final String release;
        private volatile String latest = "none";

        Latest(String release) {
            this.release = release;
        }

        @Override
        public void validate(String command) {
            if (command.startsWith("release")) {
                throw new StackOverflowError("not for clients");
            }
            if (command.equals("second") && latest.equals("none")) {
                throw new IllegalStateException("too early");
            }
        }

        @Override
        public Optional<String> upgradeCommand() {
            return Optional.of(release).filter(own -> !own.isEmpty() && !own.equals(latest));
        }

        @Override
        public String apply(String command, ApplyContext<String> context) {
            latest = command;
            return latest;
        }

        @Override
        public String query(String query) {
            return latest;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Chunks.of(Codec.utf8().encode(latest));
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return Chunks.join(chunks)
                    .doOnNext(whole -> latest = Codec.utf8().decode(whole))
                    .then();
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

    private String release = "";

    @Seeds(2)
    void invalidCommandIsNotLoggedWhereverItIsSubmitted(RaftClusters clusters) {
        RaftCluster<String, String, String> cluster = clusters.simulated(() -> new Latest(""));
        StepVerifier.create(cluster.awaitConverged()).verifyComplete();

        for (Mono<String> call : List.of(
                cluster.leader().submit("release"),
                cluster.followers().get(0).submit("release"),
                cluster.client("c1").submit("release"))) {
            StepVerifier.create(call)
                    .verifyErrorSatisfies(error -> assertThat(error)
                            .isInstanceOf(RaftException.Rejected.class)
                            .hasMessageContaining("not for clients"));
        }

        StepVerifier.create(cluster.read("")).expectNext("none").verifyComplete();
    }

    @Seeds(3)
    void upgradeWaitsUntilAllMembersRunAndOfferTheSame(RaftClusters clusters) {
        RaftCluster<String, String, String> cluster = clusters.simulated(() -> new Latest(release));

        assertThat(afterRestart(cluster, 1, "release a")).isEqualTo("none");
        assertThat(afterRestart(cluster, 2, "release b")).isEqualTo("none");
        assertThat(afterRestart(cluster, 3, "release b")).isEqualTo("none");
        cluster.crash(cluster.node(3));
        assertThat(afterRestart(cluster, 1, "release b")).isEqualTo("none");
        assertThat(afterRestart(cluster, 3, "release b")).isEqualTo("release b");
    }

    @Seeds(3)
    void newLeaderRejectsNothingByAStateThatIsBehindItsLog(RaftClusters clusters) {
        RaftCluster<String, String, String> cluster = clusters.simulated(() -> new Latest(""));
        StepVerifier.create(cluster.submit("first")).expectNextCount(1).verifyComplete();

        cluster.nodes().forEach(cluster::restart);

        StepVerifier.create(cluster.submit("second")).expectNext("second").verifyComplete();
    }

    private @Nullable String afterRestart(RaftCluster<String, String, String> cluster, int node, String next) {
        release = next;
        cluster.restart(cluster.node(node));
        cluster.advance(Duration.ofSeconds(6));
        return cluster.read("").block();
    }
}
