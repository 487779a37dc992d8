package io.github.reactiveraft.test.chaos.verdict;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How a run was judged.
 *
 * @param violations the first finding of each kind, with the line that repeats it
 * @param expected the known limits that the run has met
 * @param doubt why there is no complete verdict on safety; empty if there is one
 */
public record Verdicts(
        SortedMap<Finding.Kind, String> violations, SortedSet<KnownLimit> expected, Optional<String> doubt) {

    /** Copies the collections. */
    public Verdicts {
        violations = Collections.unmodifiableSortedMap(new TreeMap<>(violations));
        expected = Collections.unmodifiableSortedSet(new TreeSet<>(expected));
    }

    /** The finding of the gravest kind; empty if there is none. */
    public Optional<String> violation() {
        return violations.values().stream().findFirst();
    }

    /** Whether nothing was violated and nothing is unknown. */
    public boolean isSound() {
        return violations.isEmpty() && doubt.isEmpty();
    }
}
