package io.github.reactiveraft.test.history;

import java.util.List;

/**
 * Why a history is not linearizable: the longest valid order of operations, and where it ends. {@code toString} returns
 * a readable report.
 *
 * @param key the key of these operations
 * @param prefix the longest valid order that was found
 * @param state the state after these operations
 * @param stuck the operations that could come next in time, but do not fit the state; the first of them returned first
 */
public record Counterexample(String key, List<Operation<?, ?>> prefix, Object state, List<Operation<?, ?>> stuck) {

    /** A longer order is cut in the report: what led here is near its end. */
    private static final int SHOWN_COUNT = 20;

    /** Copies the lists. */
    public Counterexample {
        prefix = List.copyOf(prefix);
        stuck = List.copyOf(stuck);
    }

    @Override
    public String toString() {
        StringBuilder report = new StringBuilder(1_000);
        report.append("Key \"").append(key).append("\" is not linearizable.\n");
        report.append("No order explains more than these operations:\n");
        int hiddenCount = Math.max(0, prefix.size() - SHOWN_COUNT);
        if (hiddenCount > 0) {
            report.append("  (").append(hiddenCount).append(" before)\n");
        }
        appendLines(report, prefix.subList(hiddenCount, prefix.size()));
        report.append("They leave the state ").append(state).append(", in which none of these can come next:\n");
        appendLines(report, stuck);
        return report.toString();
    }

    private static void appendLines(StringBuilder report, List<Operation<?, ?>> operations) {
        if (operations.isEmpty()) {
            report.append("  (none)\n");
        }
        operations.forEach(operation -> report.append("  ").append(operation).append('\n'));
    }
}
