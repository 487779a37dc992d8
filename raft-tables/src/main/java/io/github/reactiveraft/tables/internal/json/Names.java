package io.github.reactiveraft.tables.internal.json;

import io.github.reactiveraft.tables.StoredAs;
import java.lang.reflect.AnnotatedElement;
import java.util.Map;
import java.util.regex.Pattern;

/** The names under which things are stored. */
public final class Names {

    private static final Pattern VALID = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$-]{0,127}");

    private Names() {}

    static String of(Class<?> type) {
        return of(type, type.getSimpleName());
    }

    static String of(AnnotatedElement element, String javaName) {
        StoredAs declared = element.getAnnotation(StoredAs.class);
        return checked(declared == null ? javaName : declared.value());
    }

    /** Returns the name, or throws {@link IllegalArgumentException}. */
    public static String checked(String name) {
        if (!VALID.matcher(name).matches()) {
            throw new IllegalArgumentException(InvalidValueException.quoted(name)
                    + " is not a valid name: begin with a letter, and use up to 128 letters, digits, '_' and '-'");
        }
        return name;
    }

    /** Throws {@link IllegalArgumentException} if the name is taken. */
    public static <T> void putOnce(Map<String, T> map, String name, T value, String what) {
        if (map.putIfAbsent(name, value) != null) {
            throw new IllegalArgumentException("Two " + what + " have the name '" + name + "'");
        }
    }
}
