package io.github.reactiveraft.release;

import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * What a source file among the tests of a release uses of that release.
 *
 * @param file its path from the root of the project
 * @param needs the other source files of tests that it uses
 */
record TestSource(String file, Set<String> needs, List<Part> parts) {

    /**
     * An import, a statement or a declaration.
     *
     * @param internals the classes and members outside the API that it names, without those of the parts within it
     */
    record Part(long start, long end, Set<String> internals) {}

    boolean namesInternals() {
        return parts.stream().anyMatch(part -> !part.internals().isEmpty());
    }

    /** The internals that the smallest part around a position names. */
    Set<String> internalsAt(long position) {
        return parts.stream()
                .filter(part -> part.start() <= position && position < part.end())
                .min(Comparator.comparingLong(part -> part.end() - part.start()))
                .map(Part::internals)
                .orElse(Set.of());
    }
}
