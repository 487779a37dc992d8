package io.github.reactiveraft.test.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.QueryView;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.Sum;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract finds the mistakes that only a state machine that blocks can make. */
class BlockingContractTest {

    private record Contract(Supplier<Sum> machines) implements BlockingContract<Long, String, Long> {

        @Override
        public StateMachine<Long, String, Long> machine() {
            return machines.get();
        }

        @Override
        public Stream<Long> commands(RandomGenerator random) {
            return random.longs(1, 10).boxed();
        }

        @Override
        public List<String> queries() {
            return List.of("sum");
        }
    }

    private static class Blocking extends Sum implements BlockingStateMachine<Long, String, Long> {

        @Override
        public void clear() {
            sum = 0;
        }
    }

    @Test
    void commandThatDoesNotSeeItsOwnBatchIsFound() {
        Contract contract = new Contract(() -> new Blocking() {
            private long written;

            @Override
            public Long apply(Long delta, ApplyContext<Long> context) {
                written = sum + delta;
                return written;
            }

            @Override
            public void endBatch() {
                sum = written;
            }
        });

        assertThatThrownBy(contract::endsOfBatchesDoNotMatter).hasMessageContaining("with one batch for all");
    }

    @Test
    void clearThatLeavesSomethingIsFound() {
        Contract contract = new Contract(() -> new Blocking() {
            @Override
            public void clear() {}
        });

        assertThatThrownBy(contract::clearLeavesNothingOfAnEarlierRun).hasMessageContaining("used and cleared");
    }

    @Test
    void viewThatShowsLaterCommandsIsFound() {
        Contract contract = new Contract(() -> new Blocking() {
            @Override
            public Optional<QueryView<String, Long>> openView() {
                return Optional.of(this::query);
            }
        });

        assertThatThrownBy(contract::viewKeepsTheStateOfItsMoment).hasMessageContaining("A view differs");
    }
}
