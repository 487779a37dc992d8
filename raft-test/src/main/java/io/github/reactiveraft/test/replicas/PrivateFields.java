package io.github.reactiveraft.test.replicas;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks into objects of users' classes, whose fields are private. */
final class PrivateFields {

    private PrivateFields() {}

    /** All fields that hold state, inherited ones first; empty if the object's module does not let us look. */
    static Optional<List<Field>> of(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            List<Field> own = new ArrayList<>();
            for (Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getName().startsWith("this$")) {
                    if (!field.trySetAccessible()) {
                        return Optional.empty();
                    }
                    own.add(field);
                }
            }
            fields.addAll(0, own);
        }
        return Optional.of(fields);
    }

    /** A field that a class declares or inherits, also a static one. */
    static Optional<Field> named(Class<?> type, String name) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> field.getName().equals(name))
                .findFirst();
    }

    /** What a field of {@link #of} holds. */
    static @Nullable Object value(Field field, Object of) {
        try {
            return field.get(of);
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException(field + " was made accessible", closed);
        }
    }
}
