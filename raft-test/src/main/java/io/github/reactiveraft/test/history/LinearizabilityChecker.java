package io.github.reactiveraft.test.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks whether a history is linearizable: whether each operation can have taken effect at one moment between its call
 * and its return, so that a single copy of the object would have given the same answers. Each key is checked on its
 * own, which is exact because an operation has one key.
 *
 * <p>The check takes time that grows with the length of the history, and exponentially with the number of concurrent
 * operations on one key. About ten clients per key and a few dozen operations with an unknown outcome are fine. The
 * checker gives up on a key after a fixed number of configurations, not after a time, so the same history always gets
 * the same verdict. A configuration is one state of the search: a set of operations that are already ordered, and the
 * model's state after them.
 *
 * <p>Immutable, and thread-safe if the model is.
 *
 * @param <S> states of the model
 * @param <I> inputs
 * @param <O> outputs
 */
public final class LinearizabilityChecker<S, I, O> {

    /** Enough for a million operations under one key without doubt, and within a quarter of a gigabyte. */
    private static final int CONFIGURATION_LIMIT = 2_000_000;

    private final Model<S, I, O> model;
    private final int configurationLimit;

    /** Creates a checker that gives up on a key after visiting two million configurations (states of its search). */
    public LinearizabilityChecker(Model<S, I, O> model) {
        this(model, CONFIGURATION_LIMIT);
    }

    /**
     * Creates a checker that gives up on a key after visiting {@code configurationLimit} configurations (states of its
     * search). Each takes about 120 bytes of memory while its key is checked. An operation without concurrent ones
     * needs one configuration.
     *
     * @throws IllegalArgumentException if the limit is less than 1
     */
    public LinearizabilityChecker(Model<S, I, O> model, int configurationLimit) {
        if (configurationLimit < 1) {
            throw new IllegalArgumentException("The limit must be at least 1, but is " + configurationLimit);
        }
        this.model = Objects.requireNonNull(model, "model");
        this.configurationLimit = configurationLimit;
    }

    /**
     * Checks a history and blocks until the verdict is known. If one key is not linearizable, the verdict is
     * {@link Verdict.Violated}, even if the checker gave up on another key.
     *
     * @param history the operations, in any order; those of one key and time are tried in the given order
     * @throws IllegalArgumentException if the model finds that an output can never be an answer to its input
     */
    public Verdict check(List<Operation<I, O>> history) {
        Map<String, List<Operation<I, O>>> partitions = new LinkedHashMap<>();
        history.forEach(operation -> partitions
                .computeIfAbsent(operation.key(), key -> new ArrayList<>())
                .add(operation));
        int longest = partitions.values().stream().mapToInt(List::size).max().orElse(0);
        long judgedCount = 0;
        long configurationCount = 0;
        List<String> givenUp = new ArrayList<>();
        for (Map.Entry<String, List<Operation<I, O>>> partition : partitions.entrySet()) {
            LinearizationSearch<S, I, O> search =
                    new LinearizationSearch<>(model, new OperationTimeline<>(partition.getValue()), configurationLimit);
            LinearizationSearch.Ending ending = search.run();
            configurationCount += search.configurationCount();
            if (ending == LinearizationSearch.Ending.GIVEN_UP) {
                givenUp.add(partition.getKey());
                continue;
            }
            judgedCount += partition.getValue().size();
            if (ending == LinearizationSearch.Ending.NONE) {
                return new Verdict.Violated(
                        new Verdict.Figures(judgedCount, longest, configurationCount),
                        search.counterexample(partition.getKey()));
            }
        }
        Verdict.Figures figures = new Verdict.Figures(judgedCount, longest, configurationCount);
        return givenUp.isEmpty()
                ? new Verdict.Linearizable(figures)
                : new Verdict.Unknown(figures, reason(givenUp, partitions));
    }

    private String reason(List<String> givenUp, Map<String, List<Operation<I, O>>> partitions) {
        return givenUp.size() + " of " + partitions.size() + " keys given up after " + configurationLimit
                + " configurations each, the first \"" + givenUp.get(0) + "\"";
    }
}
