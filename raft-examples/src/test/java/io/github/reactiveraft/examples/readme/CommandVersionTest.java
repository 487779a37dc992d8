package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.examples.readme.CappedTally.Add;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** What docs/develop/command-versions.md shows about a new field of a command. */
@ExtendWith(RaftClusterExtension.class)
class CommandVersionTest {

    @Test
    void newFieldIsRefusedUntilAllMembersAreUpgraded(RaftClusters clusters) {
        // snippet: upgrade
        AtomicBoolean isUpgraded = new AtomicBoolean();
        RaftCluster<Add, String, Long> cluster =
                clusters.simulated(() -> isUpgraded.get() ? new CappedTally() : new OldTally());
        Add plain = new Add(5, OptionalLong.empty());
        Add capped = new Add(5, OptionalLong.of(7));
        StepVerifier.create(cluster.submit(plain)).expectNext(5L).verifyComplete();

        isUpgraded.set(true);
        for (ClusterNode<Add, String, Long> node : cluster.nodes()) {
            StepVerifier.create(cluster.submit(capped)).verifyError(RaftException.Rejected.class);
            cluster.restart(node);
            StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        }

        StepVerifier.create(cluster.submit(capped)).expectNext(5L).verifyComplete();
        // end
    }

    /** {@link Tally} with the new type of commands, which all nodes of a simulated cluster share. */
    private static final class OldTally implements StateMachine<Add, String, Long> {

        private final Tally old = new Tally();

        @Override
        public Codec<Add> commandCodec() {
            return Codec.of(Add::encode, bytes -> new Add(old.commandCodec().decode(bytes), OptionalLong.empty()));
        }

        @Override
        public Long apply(Add command, ApplyContext<Long> context) {
            return old.apply(command.delta(), context);
        }

        @Override
        public Long query(String question) {
            return old.query(question);
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return old.snapshot();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return old.restore(chunks);
        }

        @Override
        public Codec<String> queryCodec() {
            return old.queryCodec();
        }

        @Override
        public Codec<Long> resultCodec() {
            return old.resultCodec();
        }
    }
}
