package io.github.reactiveraft.reach;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.pitest.mutationtest.engine.MutationIdentifier;

/**
 * One generated change of one class.
 *
 * @param type the class
 * @param line the changed line
 * @param mutation what is changed there, in words that tell it from the line's other mutants
 * @param id PIT's description of the change
 */
record Mutant(MeasuredClass type, SourceLine line, String mutation, MutationIdentifier id) {

    /**
     * Draws a sample. The seed and a mutant's own name decide its rank, so a larger sample contains a smaller one, and
     * a change of other code leaves most of a sample as it is.
     */
    static List<Mutant> sample(List<Mutant> all, long seed, int count) {
        Map<String, Mutant> byRank = new TreeMap<>();
        all.forEach(mutant -> byRank.put(Fingerprints.of(String.valueOf(seed), mutant.name()), mutant));
        return byRank.values().stream().limit(count).toList();
    }

    Reasons.Key key() {
        return new Reasons.Key(line.place(), mutation);
    }

    /** A name that stays when lines move. */
    String name() {
        return Fingerprints.of(key().entry());
    }
}
