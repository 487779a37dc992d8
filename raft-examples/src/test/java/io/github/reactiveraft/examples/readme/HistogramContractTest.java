package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.contract.StateMachineContract;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What docs/develop/own-codecs.md shows about large snapshots and digests. */
class HistogramContractTest implements StateMachineContract<Long, Long, Long> {

    @Override
    public StateMachine<Long, Long, Long> machine() {
        return new Histogram();
    }

    @Override
    public Stream<Long> commands(RandomGenerator random) {
        return random.longs(0, 20).boxed();
    }

    @Override
    public List<Long> queries() {
        return List.of(0L, 7L, 19L);
    }
}
