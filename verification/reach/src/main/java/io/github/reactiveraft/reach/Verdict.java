package io.github.reactiveraft.reach;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is known about a mutant.
 *
 * @param kind whether anything has detected it
 * @param detail what has detected it, or what it has survived
 * @param survived the fingerprints of the tests and seeds that have passed with it, and so need not run again
 */
record Verdict(Kind kind, String detail, Set<String> survived) {

    enum Kind {
        KILLED,
        SURVIVED,
        /** The JVM refuses the class, which says nothing about the tests. */
        NOT_LINKED
    }

    static Verdict parse(List<String> lines) {
        return new Verdict(Kind.valueOf(lines.get(0)), lines.get(1), Set.copyOf(lines.subList(2, lines.size())));
    }

    String text() {
        return Stream.concat(Stream.of(kind.name(), detail), survived.stream().sorted())
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
