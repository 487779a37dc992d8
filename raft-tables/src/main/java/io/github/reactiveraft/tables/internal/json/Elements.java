package io.github.reactiveraft.tables.internal.json;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Collects the elements of a schema. Each has a name and a description, such as {@code Seat.price} and {@code int}. The
 * name of a part of a type begins with the type's name and a dot.
 */
public final class Elements {

    /** Follows the name of a field, for the element that says what the field is if it is missing. */
    public static final String DEFAULT = " default";

    static final String CONSTANT = "constant";
    public static final String SUBTYPE = "subtype";

    private final Set<String> retired;
    private final SortedMap<String, String> described = new TreeMap<>();
    private final Map<String, Class<?>> types = new TreeMap<>();

    private final Set<String> setsOfRecords = new TreeSet<>();

    /** @param retired the elements to leave out, together with the types that only they use */
    public Elements(Set<String> retired) {
        this.retired = retired;
    }

    /** Adds an element, and returns true, unless it is retired. */
    public boolean add(String name, String description) {
        if (retired.contains(name)) {
            return false;
        }
        described.put(name, description);
        return true;
    }

    /** Returns true if the type is new, so that its parts must be added. */
    boolean addType(String name, Class<?> type, String description) {
        Class<?> known = types.putIfAbsent(name, type);
        if (known != null && known != type) {
            throw new IllegalArgumentException(known.getName() + " and " + type.getName() + " are both stored as '"
                    + name + "': give one of them another name with @StoredAs");
        }
        described.put(name, description);
        return known == null;
    }

    void addSetOfRecords(String element) {
        setsOfRecords.add(element);
    }

    /** The names of the records that are elements of a plain {@code Set}. */
    public Set<String> setsOfRecords() {
        return Collections.unmodifiableSet(setsOfRecords);
    }

    /** The records among its types. */
    public List<Class<?>> records() {
        return types.values().stream().filter(Class::isRecord).toList();
    }

    /** The schema elements of those components of its records that a rule names. */
    public Set<String> fields(BiPredicate<Class<?>, String> isNamed) {
        Set<String> fields = new TreeSet<>();
        types.forEach((name, type) -> Stream.ofNullable(type.getRecordComponents())
                .flatMap(Stream::of)
                .filter(component -> isNamed.test(type, component.getName()))
                .forEach(component -> fields.add(name + "." + Names.of(component, component.getName()))));
        return fields;
    }

    public SortedMap<String, String> toMap() {
        return Collections.unmodifiableSortedMap(described);
    }

    /** The type that an element is a part of; empty if it is not a part of one. */
    public static String owner(String name) {
        return name.substring(0, Math.max(0, name.indexOf('.')));
    }

    /** Whether an element is the field of a record. */
    public static boolean isField(String name, String description) {
        return !owner(name).isEmpty()
                && !name.endsWith(DEFAULT)
                && !description.equals(CONSTANT)
                && !description.equals(SUBTYPE);
    }
}
