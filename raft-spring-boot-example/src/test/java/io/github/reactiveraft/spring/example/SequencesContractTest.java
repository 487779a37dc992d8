package io.github.reactiveraft.spring.example;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.contract.StateMachineContract;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

class SequencesContractTest implements StateMachineContract<String, String, Long> {

    @Override
    public StateMachine<String, String, Long> machine() {
        return new Sequences();
    }

    @Override
    public Stream<String> commands(RandomGenerator random) {
        return random.ints(0, queries().size()).mapToObj(queries()::get);
    }

    @Override
    public List<String> queries() {
        return List.of("invoices", "orders", "\"größe\"\n", "");
    }
}
