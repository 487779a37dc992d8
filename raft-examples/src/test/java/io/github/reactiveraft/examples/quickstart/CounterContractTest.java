package io.github.reactiveraft.examples.quickstart;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.contract.StateMachineContract;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

class CounterContractTest implements StateMachineContract<Long, String, Long> {

    @Override
    public StateMachine<Long, String, Long> machine() {
        return new CounterApp.Counter();
    }

    @Override
    public Stream<Long> commands(RandomGenerator random) {
        return random.longs().boxed();
    }

    @Override
    public List<String> queries() {
        return List.of("value");
    }
}
