package io.github.reactiveraft.release;

import io.github.reactiveraft.release.TestCompiler.Complaint;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which files among the tests of a release take part. Each one does that still compiles, together with the
 * files that it needs. A complaint of the compiler is a break, unless the import, statement or declaration that it is
 * about names an internal package, or a class or member that was not public.
 */
final class Qualification {

    private final Map<String, TestSource> sources = new HashMap<>();
    private final List<Complaint> complaints;
    private final Map<String, String> notCompiling;
    private final Set<String> usingInternals;

    Qualification(Collection<TestSource> sources, List<Complaint> complaints) {
        sources.forEach(source -> this.sources.put(source.file(), source));
        this.complaints = complaints.stream().distinct().toList();
        Map<String, String> reasons = new TreeMap<>();
        complaints.forEach(complaint -> reasons.putIfAbsent(complaint.file(), reasonFor(complaint)));
        this.notCompiling = withTheirUsers(reasons);
        Map<String, String> naming = new TreeMap<>();
        sources.stream().filter(TestSource::namesInternals).forEach(source -> naming.put(source.file(), "names them"));
        this.usingInternals = withTheirUsers(naming).keySet();
    }

    /** The complaints about code that uses nothing but the API. */
    List<Complaint> breaks() {
        return complaints.stream()
                .filter(complaint -> internalsAt(complaint).isEmpty())
                .toList();
    }

    /** The files that cannot take part, each with the reason. */
    Map<String, String> notCompiling() {
        return notCompiling;
    }

    /** Whether a file uses more than the API, itself or through the files that it needs. */
    boolean usesInternals(String file) {
        return usingInternals.contains(file);
    }

    private String reasonFor(Complaint complaint) {
        Set<String> internals = internalsAt(complaint);
        return "line " + complaint.line()
                + (internals.isEmpty() ? " is broken" : " uses " + String.join(", ", internals));
    }

    private Set<String> internalsAt(Complaint complaint) {
        return Objects.requireNonNull(sources.get(complaint.file()), complaint::toString)
                .internalsAt(complaint.position());
    }

    private Map<String, String> withTheirUsers(Map<String, String> reasons) {
        Map<String, String> all = new TreeMap<>(reasons);
        Deque<String> open = new ArrayDeque<>(reasons.keySet());
        while (!open.isEmpty()) {
            String needed = open.remove();
            String reason = "it needs " + needed.substring(needed.lastIndexOf('/') + 1);
            for (TestSource source : sources.values()) {
                if (source.needs().contains(needed) && all.putIfAbsent(source.file(), reason) == null) {
                    open.add(source.file());
                }
            }
        }
        return all;
    }
}
