package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.machine.HandlerInspector;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds handlers of a service that keep state in a field, or modify a stored value. It tries a handler before the real
 * run, and reads its code. For one thread.
 */
public final class HandlerCheck implements HandlerInspector {

    /** Each of the first calls of a handler is checked. Of later ones, only every {@link #STRIDE}th is. */
    private static final int FIRST_CALLS = 200;

    private static final int STRIDE = 17;

    private final Consumer<AssertionError> mistakes;
    private final BiConsumer<String, RuntimeException> failures;
    private final Map<Key, HandlerCode> codes = new HashMap<>();
    private final Map<Key, Integer> callCounts = new HashMap<>();

    /** Two releases have handlers of the same name. */
    private record Key(String name, Class<?> source) {}

    /**
     * @param mistakes gets what is found, and may throw it
     * @param failures gets what handlers throw in their real runs
     */
    public HandlerCheck(Consumer<AssertionError> mistakes, BiConsumer<String, RuntimeException> failures) {
        this.mistakes = mistakes;
        this.failures = failures;
    }

    @Override
    public void inspect(String name, Object source, Call call, Supplier<Transaction> transactions) {
        Key key = new Key(name, source.getClass());
        int count = callCounts.merge(key, 1, Integer::sum);
        if (count > FIRST_CALLS && count % STRIDE != 0) {
            return;
        }
        HandlerCode code = codes.computeIfAbsent(key, absent -> new HandlerCode(source.getClass()));
        HandlerFields before = new HandlerFields(source, code);
        HandlerTrial trial = new HandlerTrial(call, transactions.get());
        code.add(trial.running());
        code.addIfUnknown(name.substring(name.indexOf(' ') + 1));
        HandlerFields after = new HandlerFields(source, code);
        Optional<String> changed = before.changedIn(after);
        if (changed.isEmpty() && count == 1) {
            // Only the first run has shown which fields of other classes the handler uses.
            new HandlerTrial(call, transactions.get());
            changed = after.changedIn(new HandlerFields(source, code));
        }
        changed.map(Mistake::stateIn)
                .or(() -> trial.modification().map(Mistake::modifiedCollection))
                .or(() -> trial.lostChange()
                        .filter(table -> !name.startsWith("query "))
                        .map(Mistake::modifiedArray))
                .ifPresent(
                        mistake -> mistakes.accept(new ReplicasDiffer("The handler of the " + name + " " + mistake)));
    }

    @Override
    public void onFailure(String name, RuntimeException thrown) {
        failures.accept(name, thrown);
    }
}
