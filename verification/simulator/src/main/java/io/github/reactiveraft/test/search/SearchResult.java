package io.github.reactiveraft.test.search;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a search has found.
 *
 * @param stateCount the number of distinct states that it has seen
 * @param depth the number of steps to the violation, or else to the farthest state
 * @param violation the property that does not hold, and why; null if all hold
 * @param schedule the first state and a shortest way to the violation, as lines of text; empty without a violation
 */
public record SearchResult(
        long stateCount, int depth, @Nullable String violation, List<String> schedule) {}
