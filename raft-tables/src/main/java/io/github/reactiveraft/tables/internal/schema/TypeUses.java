package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.internal.json.Elements;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Which elements of a schema need which others. It reads their descriptions, so it needs no release's classes. */
final class TypeUses {

    private static final Pattern BETWEEN_NAMES = Pattern.compile("[^\\p{L}\\p{N}_$-]+");

    private final Map<String, List<String>> needs = new HashMap<>();

    TypeUses(Map<String, String> elements) {
        elements.forEach((name, description) -> {
            neededBy(Elements.owner(name)).add(name);
            List<String> needed = neededBy(name);
            if (!name.endsWith(Elements.DEFAULT)) {
                needed.addAll(List.of(BETWEEN_NAMES.split(description)));
            }
            if (name.startsWith("command ") || name.startsWith("event ") || name.startsWith("refusal ")) {
                needed.add(name.substring(name.indexOf(' ') + 1));
            } else if (name.startsWith("consumer ")) {
                needed.add("event " + description);
            } else if (description.equals(Elements.SUBTYPE)) {
                needed.add(name.substring(name.indexOf('.') + 1));
            }
            needed.retainAll(elements.keySet());
        });
    }

    private List<String> neededBy(String name) {
        return needs.computeIfAbsent(name, first -> new ArrayList<>());
    }

    /** These elements, the types that they use at any depth, and all parts of those. */
    Set<String> of(Collection<String> elements) {
        Set<String> found = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(elements);
        while (!open.isEmpty()) {
            String name = open.pop();
            if (found.add(name)) {
                open.addAll(needs.getOrDefault(name, List.of()));
            }
        }
        return found;
    }
}
