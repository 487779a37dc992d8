package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a cluster's data and commands consist of, as the log has put it in force.
 *
 * @param elements names with descriptions; see {@link Elements}
 * @param retired the names of former elements, which must not be used again: old rows may still have such a field
 */
public record Schema(long revision, Map<String, String> elements, Set<String> retired, long quota) {

    /** Of a new cluster. */
    public static final Schema NONE = new Schema(0, Map.of(), Set.of(), 0);

    /** The element that every schema has. Its description is the name of the service. */
    public static final String SERVICE = "service";

    /** The element that says which keys the data has, such as {@code 2 of 4}. Only a sharded service has it. */
    static final String SHARD = "raft-shard";

    public boolean has(String element) {
        return elements.containsKey(element);
    }

    /** Whether the element is in force, or has been. */
    public boolean hasHad(String element) {
        return has(element) || retired.contains(element);
    }

    public Schema followedBy(BuiltIn.SetSchema next) {
        SortedSet<String> gone = new TreeSet<>(retired);
        for (String name : elements.keySet()) {
            // Nothing is stored any more of a type that has left as a whole, so its names are free.
            boolean isOfLeftType = !next.elements().containsKey(Elements.owner(name)) && !Definition.isDeclared(name);
            if (!next.elements().containsKey(name) && !isOfLeftType) {
                gone.add(name);
            }
        }
        return new Schema(next.revision(), next.elements(), gone, next.quota());
    }
}
