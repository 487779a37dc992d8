package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a cluster's data and commands consist of, as the log has put it in force.
 *
 * @param elements names with descriptions; see {@link Elements}
 * @param retired the names of former elements, which must not be used again: old rows may still have such a field
 * @param additions the elements that are not in force yet, but that a leader may have stored
 * @param revocable the elements that have come into force since the last migration or retirement
 * @param keyRetentionMillis empty below command version 3
 */
public record Schema(
        long revision,
        Map<String, String> elements,
        Set<String> retired,
        long quota,
        Optional<Map<String, String>> additions,
        Optional<Set<String>> revocable,
        Optional<Long> keyRetentionMillis) {

    /** Of a new cluster. */
    public static final Schema NONE =
            new Schema(0, Map.of(), Set.of(), 0, Optional.empty(), Optional.empty(), Optional.empty());

    /** The element that every schema has. Its description is the name of the service. */
    public static final String SERVICE = "service";

    /** The element that says which keys the data has, such as {@code 2 of 4}. Only a sharded service has it. */
    static final String SHARD = "raft-shard";

    /** The name of the table that holds the rows of an element, if it has any. */
    public static Optional<String> tableOf(String element) {
        String name = element.substring(element.indexOf(' ') + 1);
        if (element.startsWith("consumer ")) {
            return Optional.of(Definition.Outbox.tableName(name));
        }
        return element.startsWith("table ") ? Optional.of(name) : Optional.empty();
    }

    public boolean has(String element) {
        return elements.containsKey(element);
    }

    /** Whether the element is in force, or has been. */
    public boolean hasHad(String element) {
        return has(element) || retired.contains(element);
    }

    /** The elements that are in force or added. */
    public Map<String, String> stored() {
        if (additions.isEmpty()) {
            return elements;
        }
        Map<String, String> all = new TreeMap<>(additions.get());
        all.putAll(elements);
        return all;
    }

    public boolean isStored(String element) {
        return has(element)
                || additions.filter(added -> added.containsKey(element)).isPresent();
    }

    public Schema withAdditions(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(additions.orElse(Map.of()));
        all.putAll(more);
        return new Schema(revision, elements, retired, quota, Optional.of(all), revocable, keyRetentionMillis);
    }

    /** This schema, if it has only added to the one before it, so that releases without these additions still work. */
    public Schema revocableTo(Schema before) {
        Set<String> names = new TreeSet<>(elements.keySet());
        names.removeAll(before.elements.keySet());
        names.addAll(before.revocable.orElse(Set.of()));
        return new Schema(revision, elements, retired, quota, additions, Optional.of(names), keyRetentionMillis);
    }

    /** Whether the release before the last switch could still run. It could not if a field has become optional. */
    public boolean isRevocable() {
        Set<String> added = revocable.orElse(Set.of());
        return !added.isEmpty()
                && added.stream()
                        .filter(name -> name.endsWith(Elements.DEFAULT))
                        .allMatch(name -> added.contains(Binding.fieldOf(name)));
    }

    public Schema withLimits(long nextQuota, Optional<Long> nextRetention) {
        return new Schema(revision, elements, retired, nextQuota, additions, revocable, nextRetention);
    }

    /** The next schema, in which these elements are additions again, as before their switch. */
    public Schema suspending(Set<String> names) {
        Map<String, String> inForce = new TreeMap<>(elements);
        Map<String, String> added = new TreeMap<>(stored());

        inForce.keySet().removeAll(names);
        added.keySet().removeAll(inForce.keySet());

        return new Schema(revision + 1, inForce, retired, quota, Optional.of(added), revocable, keyRetentionMillis);
    }

    /** Whether a rollback has taken an element out of force. */
    boolean isSuspended(String element) {
        return !has(element) && isStored(element) && revocable.orElse(Set.of()).contains(element);
    }

    /**
     * This schema without an added element, unless something else needs it. The unique indexes of a removed table are
     * removed too, and so are the types that nothing uses any more.
     *
     * @param kept elements that stay in any case
     */
    Schema withoutAddition(String name, Set<String> kept) {
        Map<String, String> stored = stored();
        String indexes = tableOf(name).map(table -> "unique " + table + "(").orElse(null);
        List<String> staying = stored.keySet().stream()
                .filter(other -> has(other) || kept.contains(other) || Definition.isDeclared(other))
                .filter(other -> !other.equals(name) && (indexes == null || !other.startsWith(indexes)))
                .toList();
        Map<String, String> added = new TreeMap<>(additions.orElse(Map.of()));
        added.keySet().retainAll(new TypeUses(stored).of(staying));
        return new Schema(revision, elements, retired, quota, Optional.of(added), revocable, keyRetentionMillis);
    }

    /** The next schema, from which there is no way back. */
    public Schema followedBy(BuiltIn.SetSchema next) {
        SortedSet<String> gone = new TreeSet<>(retired);
        for (String name : elements.keySet()) {
            // Nothing is stored any more of a type that has left as a whole, so its names are free.
            boolean isOfLeftType = !next.elements().containsKey(Elements.owner(name)) && !Definition.isDeclared(name);
            if (!next.elements().containsKey(name) && !isOfLeftType) {
                gone.add(name);
            }
        }
        Map<String, String> added = new TreeMap<>(additions.orElse(Map.of()));
        added.keySet().removeAll(next.elements().keySet());
        Optional<Map<String, String>> rest = added.isEmpty() ? Optional.empty() : Optional.of(added);
        return new Schema(
                next.revision(), next.elements(), gone, next.quota(), rest, Optional.empty(), keyRetentionMillis);
    }
}
