package io.github.reactiveraft.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.util.ReflectionUtils;

/**
 * Knows the serializers that Jackson 2 and 3 use if nothing is declared. Any other one may mask its value, so an
 * unknown one counts as declared.
 */
final class StockSerializers {

    /** Stands for the value of a field that the module system does not open. It is no stock serializer. */
    static final Object UNREADABLE = new Object();

    private static final Set<DateTimeFormatter> STOCK_FORMATS =
            Set.of(DateTimeFormatter.ISO_INSTANT, DateTimeFormatter.ISO_OFFSET_DATE_TIME);

    private StockSerializers() {}

    static boolean isStock(Object serializer, Object value) {
        return isOfJackson(serializer.getClass())
                && serializer.getClass().getSimpleName().matches("(" + namesFor(value) + ")Serializer")
                && fields(serializer, field -> field.getType() == DateTimeFormatter.class)
                        .allMatch(STOCK_FORMATS::contains);
    }

    /** Whether this is Jackson's serializer for a member with {@code @JsonValue}. */
    static boolean writesOneValue(Object serializer) {
        return isOfJackson(serializer.getClass())
                && serializer.getClass().getSimpleName().equals("JsonValueSerializer");
    }

    static boolean isStockForKeys(Object serializer) {
        return isOfJackson(serializer.getClass())
                && serializer.getClass().getName().matches(".*(KeySerializer|KeySerializers\\$\\w+)");
    }

    /** Whether a filter only chooses properties, and leaves it to Jackson to write them. */
    static boolean isStockFilter(Object filter) {
        return Stream.of(filter.getClass().getMethods())
                .filter(method -> method.getName().matches("serializeAs(Field|Property)"))
                .allMatch(method -> isOfJackson(method.getDeclaringClass()));
    }

    static boolean isOfJackson(Class<?> type) {
        return type.getName().startsWith("tools.jackson.") || type.getName().startsWith("com.fasterxml.jackson.");
    }

    /** Reads a field that Jackson has no getter for. Empty if no field with one of these names has a value. */
    static Optional<Object> field(Object target, String... names) {
        return fields(target, field -> List.of(names).contains(field.getName())).findFirst();
    }

    private static String namesFor(Object value) {
        if (value instanceof Record) {
            return "Bean|UnrolledBean|ToEmptyObject|Unknown";
        } else if (value instanceof Collection) {
            return "Collection|IndexedList|IndexedStringList|StringCollection";
        } else if (value instanceof Map) {
            return "Map";
        } else if (value instanceof Optional) {
            return "Optional|Jdk8Optional";
        } else if (value instanceof Enum) {
            return "Enum|JsonValue";
        } else if (value instanceof byte[]) {
            return "ByteArray";
        }
        String own = value instanceof ZoneId ? "ZoneId" : value.getClass().getSimpleName();
        if (value instanceof Number || value instanceof Boolean) {
            return own + "|Number|IntLike";
        }
        return own + "|ToString|JDKStringLike";
    }

    private static Stream<Object> fields(Object target, Predicate<Field> isWanted) {
        List<Object> values = new ArrayList<>();
        ReflectionUtils.doWithFields(
                target.getClass(),
                field -> Optional.ofNullable(field.trySetAccessible() ? field.get(target) : UNREADABLE)
                        .ifPresent(values::add),
                field -> !Modifier.isStatic(field.getModifiers()) && isWanted.test(field));
        return values.stream();
    }
}
