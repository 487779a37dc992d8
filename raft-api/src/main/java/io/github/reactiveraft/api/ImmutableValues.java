package io.github.reactiveraft.api;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Recognises values that nobody can modify, and that therefore need no copy. */
final class ImmutableValues {

    private static final List<Class<?>> SIMPLE = List.of(
            String.class,
            Long.class,
            Integer.class,
            Short.class,
            Byte.class,
            Double.class,
            Float.class,
            Boolean.class,
            Character.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            Instant.class,
            Duration.class);

    private static final ClassValue<Boolean> BY_TYPE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isImmutable(type, new ArrayList<>());
        }
    };

    private ImmutableValues() {}

    static boolean has(@Nullable Object value) {
        return value == null || value instanceof String || value instanceof Long || BY_TYPE.get(value.getClass());
    }

    /** @param seen the types that are being checked, because a type may contain itself */
    private static boolean isImmutable(Class<?> type, List<Class<?>> seen) {
        if (type.isPrimitive() || Enum.class.isAssignableFrom(type) || SIMPLE.contains(type) || seen.contains(type)) {
            return true;
        }
        seen.add(type);
        if (type.isRecord()) {
            return Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .allMatch(part -> isImmutable(part, seen));
        }
        return type.isInterface()
                && type.isSealed()
                && Arrays.stream(type.getPermittedSubclasses()).allMatch(part -> isImmutable(part, seen));
    }
}
