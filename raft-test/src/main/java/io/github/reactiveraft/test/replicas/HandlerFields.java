package io.github.reactiveraft.test.replicas;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the fields and captured variables of a handler hold at one moment. It looks into the application's own objects
 * and the containers of the JDK, but not into loggers, meters and other objects of libraries.
 */
final class HandlerFields {

    private static final int DEEPEST = 8;
    private static final int MOST_OBJECTS = 2_000;

    private final HandlerCode code;
    private final IdentityHashMap<Object, Integer> seen = new IdentityHashMap<>();

    /** By the way from the handler to a field, what that holds apart from the fields of its own objects. */
    private final Map<List<Field>, List<@Nullable Object>> contents = new LinkedHashMap<>();

    HandlerFields(Object handler, HandlerCode code) {
        this.code = code;
        visit(List.of(), handler, 0);
        // Before the first run, nothing is known about the code but its class.
        Stream.concat(
                        code.fields().stream(),
                        code.isUnknown() ? Stream.of(code.host().getDeclaredFields()) : Stream.<Field>empty())
                .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .filter(Field::trySetAccessible)
                .distinct()
                .forEach(field -> visit(List.of(field), PrivateFields.value(field, code.host()), 0));
    }

    private void visit(List<Field> path, @Nullable Object value, int depth) {
        List<@Nullable Object> content = contents.computeIfAbsent(path, absent -> new ArrayList<>());
        if (value == null || value instanceof Enum<?> || depth == DEEPEST) {
            content.add(value);
        } else if (value instanceof Number || value instanceof CharSequence || value instanceof AtomicBoolean) {
            content.add(value.toString());
        } else if (value instanceof Map<?, ?> map) {
            visitAll(
                    path, map.size(), map.entrySet().stream().flatMap(e -> Stream.of(e.getKey(), e.getValue())), depth);
        } else if (value instanceof Collection<?> elements) {
            visitAll(path, elements.size(), elements.stream(), depth);
        } else if (value.getClass().isArray()) {
            int length = Array.getLength(value);
            visitAll(path, length, IntStream.range(0, length).mapToObj(i -> Array.get(value, i)), depth);
        } else if (value instanceof AtomicReference<?> reference) {
            visit(path, reference.get(), depth + 1);
        } else if (!code.isOwn(value.getClass())) {
            content.add(value);
        } else if (isNew(value)) {
            for (Field field : PrivateFields.of(value.getClass()).orElse(List.of())) {
                List<Field> longer = new ArrayList<>(path);
                longer.add(field);
                visit(longer, PrivateFields.value(field, value), depth + 1);
            }
        }
    }

    private boolean isNew(Object value) {
        return seen.merge(value, 1, Integer::sum) <= 2 && seen.size() < MOST_OBJECTS;
    }

    private void visitAll(List<Field> path, int size, Stream<?> elements, int depth) {
        List<@Nullable Object> content = Objects.requireNonNull(contents.get(path));
        content.add(size);
        elements.limit(Math.max(0, MOST_OBJECTS - content.size())).forEach(each -> visit(path, each, depth + 1));
    }

    /** The name of a field that the handler uses, and that holds something else at a later moment. */
    Optional<String> changedIn(HandlerFields later) {
        return contents.entrySet().stream()
                .filter(each ->
                        !each.getKey().isEmpty() && each.getKey().stream().allMatch(this::isUsed))
                .filter(each -> !each.getValue().equals(later.contents.getOrDefault(each.getKey(), each.getValue())))
                .findFirst()
                .map(each -> name(each.getKey().get(each.getKey().size() - 1)));
    }

    private boolean isUsed(Field field) {
        return field.getDeclaringClass().isHidden() || code.fields().contains(field);
    }

    private static String name(Field field) {
        if (field.getDeclaringClass().isHidden() || field.isSynthetic()) {
            return "a captured variable of type " + field.getType().getSimpleName();
        }
        return (Modifier.isStatic(field.getModifiers()) ? "the static field " : "the field ")
                + MethodCallScanner.simple(field.getDeclaringClass().getName()) + "." + field.getName();
    }
}
