package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.json.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The schema that the log has put in force, as this release sees it. All that the release has beyond it is hidden, so
 * that its replicas do exactly what those of the earlier release do, also when they replay the log (ADR 0065).
 *
 * @param elements in force; see {@link Elements}
 * @param scope hides the other elements of this release, and refuses them when reading
 * @param stateScope the same for the state, whose bytes and order must not depend on the version of Jackson
 */
record RecordSchema(SortedMap<String, String> elements, Scope scope, Scope stateScope) {

    /**
     * @param own the elements of this release
     * @throws IllegalStateException if this release cannot work with the schema in force
     */
    static RecordSchema of(Map<String, String> inForce, Map<String, String> own) {
        SortedMap<String, String> elements = Collections.unmodifiableSortedMap(new TreeMap<>(inForce));
        List<String> conflicts = conflicts(elements, own);
        if (!conflicts.isEmpty()) {
            throw new IllegalStateException("This release cannot work with the cluster's data, which is unharmed: "
                    + String.join("; ", conflicts)
                    + ". Run the release that the cluster has switched to, or one that only adds to it. To rename"
                    + " something, keep its former name in @StoredAs");
        }
        Set<String> hidden = new TreeSet<>(own.keySet());
        hidden.removeAll(elements.keySet());
        Scope scope = new Scope(Set.copyOf(hidden), true).in(Scope.Form.REPLICATED);
        hidden.add(Scope.DECIMAL_FLOATS);
        return new RecordSchema(elements, scope, new Scope(Set.copyOf(hidden), true).in(Scope.Form.REPLICATED));
    }

    private static List<String> conflicts(SortedMap<String, String> inForce, Map<String, String> own) {
        List<String> conflicts = new ArrayList<>();
        inForce.forEach((name, theirs) -> {
            String ours = own.get(name);
            String owner = name.endsWith(Elements.DEFAULT)
                    ? name.substring(0, name.length() - Elements.DEFAULT.length())
                    : Elements.owner(name);
            if (ours != null && !ours.equals(theirs)) {
                conflicts.add(name + " is " + theirs + " in the cluster, but " + ours + " here");
            } else if (ours == null && (owner.isEmpty() || own.containsKey(owner))) {
                conflicts.add(name + " is missing here");
            }
        });
        own.forEach((name, ours) -> {
            boolean isOptional = own.containsKey(name + Elements.DEFAULT);
            if (!inForce.containsKey(Elements.owner(name)) || !Elements.isField(name, ours)) {
                return;
            } else if (!inForce.containsKey(name) && !isOptional) {
                conflicts.add(name + " is new, so stored data lacks it (give it a @Default, or make it an Optional)");
            } else if (inForce.containsKey(name) && isOptional && !inForce.containsKey(name + Elements.DEFAULT)) {
                conflicts.add(name + " is required in the cluster, but optional here (add a new field instead)");
            }
        });
        return conflicts;
    }

    boolean has(String element) {
        return elements.containsKey(element);
    }

    /** Whether all of this release is in force. */
    boolean isComplete() {
        return scope.hidden().isEmpty();
    }
}
