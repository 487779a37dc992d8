package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.SimpleStateMachine;
import org.junit.jupiter.api.Test;

/** The mistake of docs/develop/first-test.md. The snapshot methods of this kind of state machine are final. */
class FieldBesideTheStateTest {

    private static final class Counter extends SimpleStateMachine<Long, Long, String, Long> {
        private long total;

        Counter() {
            super(0L, Codec.int64(), Codecs.of(Codec.int64(), Codec.utf8(), Codec.int64()));
        }

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            total += delta;
            return total;
        }

        @Override
        public Long query(String query) {
            return state();
        }
    }

    @Test
    void adviceIsToMoveTheFieldIntoTheState() {
        RaftClusters clusters = new RaftClusters(1, "this test");
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Counter::new, RaftClusterSpec::checkSnapshots);
        cluster.submit(1L).block();
        cluster.submit(2L).block();

        assertThatThrownBy(clusters::checkAndClose)
                .hasMessageContaining("restore() does not replace field 'total'")
                .hasMessageContaining("Keep it in the value that you pass to update()")
                .hasMessageNotContaining("snapshot(), and");
    }
}
