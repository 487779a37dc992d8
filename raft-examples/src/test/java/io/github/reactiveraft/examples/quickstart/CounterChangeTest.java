package io.github.reactiveraft.examples.quickstart;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.examples.quickstart.CounterApp.Counter;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.test.StepVerifier;

/** The change of docs/develop/first-change.md. */
class CounterChangeTest {

    @Seeds(3)
    void newRuleBeginsWithTheLastRestartAndKeepsThePast(RaftClusters clusters) {
        AtomicBoolean isChanged = new AtomicBoolean();
        RaftCluster<Long, String, Long> cluster =
                clusters.simulated(() -> isChanged.get() ? new ChangedCounter() : new Counter());
        StepVerifier.create(cluster.submit(-5L)).expectNext(-5L).verifyComplete();

        isChanged.set(true);
        long value = -5;
        for (var node : cluster.nodes()) {
            value--;
            StepVerifier.create(cluster.submit(-1L)).expectNext(value).verifyComplete();
            cluster.restart(node);
            StepVerifier.create(cluster.awaitConverged()).verifyComplete();
        }
        cluster.advance(Duration.ofSeconds(2));

        StepVerifier.create(cluster.submit(-1L)).expectNext(-8L).verifyComplete();
        StepVerifier.create(cluster.submit(1L)).expectNext(-7L).verifyComplete();
    }

    private static final class ChangedCounter extends SimpleStateMachine<Long, Long, String, Long> {

        ChangedCounter() {
            super(0L, Codec.int64(), Codecs.of(Codec.int64(), Codec.utf8(), Codec.int64()));
        }

        // snippet: change
        @Override
        public int commandVersion() {
            return 2;
        }

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            if (context.commandVersion() >= 2 && delta < 0) {
                return state();
            }
            return update(state() + delta);
        }
        // end

        @Override
        public Long query(String query) {
            return state();
        }
    }
}
