package io.github.reactiveraft.tables.internal.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** An enum, whose constants are stored by name. So they sort by name, and a release may add one anywhere. */
final class EnumType extends TextualType {

    private final Class<?> type;
    private final List<String> names = new ArrayList<>();
    private final SortedMap<String, Object> constants = new TreeMap<>();

    EnumType(Class<?> type) {
        super(Names.of(type));
        this.type = type;
        for (Object constant : type.getEnumConstants()) {
            String javaName = ((Enum<?>) constant).name();
            String stored = Arrays.stream(type.getFields())
                    .filter(field -> field.getName().equals(javaName))
                    .map(field -> Names.of(field, javaName))
                    .findFirst()
                    .orElseThrow();
            names.add(stored);
            Names.putOnce(constants, stored, constant, "constants of " + name());
        }
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // The list is in the order of this very class.
    String format(Object value, Scope scope) {
        return inForce(names.get(((Enum<?>) type.cast(value)).ordinal()), scope);
    }

    @Override
    Object parse(String text, Scope scope) {
        Object constant = constants.get(text);
        if (constant == null) {
            throw new InvalidValueException(
                    InvalidValueException.quoted(text) + " is not one of " + constants.keySet());
        }
        inForce(text, scope);
        return constant;
    }

    private String inForce(String constant, Scope scope) {
        if (!scope.hidden().isEmpty()) {
            scope.require(name() + "." + constant);
        }
        return constant;
    }

    @Override
    KeyFormat keyFormat() {
        return KeyFormats.STRING.map(
                value -> format(value, Scope.LENIENT), text -> parse((String) text, Scope.LENIENT));
    }

    @Override
    public void describe(Elements elements) {
        if (elements.addType(name(), type, "enum")) {
            names.forEach(constant -> elements.add(name() + "." + constant, Elements.CONSTANT));
        }
    }
}
