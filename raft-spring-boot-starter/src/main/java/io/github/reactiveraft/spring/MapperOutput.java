package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.internal.json.JsonTrees;
import io.github.reactiveraft.tables.internal.json.RecordType;
import io.github.reactiveraft.tables.internal.json.Shown;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.URI;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Lets the application's mapper write each value, and compares that with the service's form. Serializers, filters and
 * modules can hide anything, even depending on the value, so only the output tells. Where it has the same content, the
 * service's form stays. Where it differs, it takes the place of that. For any thread.
 */
final class MapperOutput {

    /** For a value whose whole content the mapper shows. */
    private static final Object ALL = new Object();

    private static final List<Object> SAMPLES = List.of(
            "x",
            true,
            'x',
            (byte) 1,
            (short) 1,
            1,
            1L,
            1f,
            1d,
            new byte[1],
            List.of("x"),
            Set.of("x"),
            Map.of("x", "x"));

    private final Object mapper;
    private final Object withView;
    private final Method writer;
    private final JacksonRules rules;
    private final Map<Class<?>, List<Optional<JacksonRules.Property>>> properties = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<@Nullable Object>> constants = new ConcurrentHashMap<>();

    MapperOutput(Object mapper, Optional<Class<?>> view) {
        this.withView = view.map(type -> JacksonRules.ask(mapper, "writerWithView", type))
                .orElse(mapper);
        this.mapper = mapper;
        this.writer = ClassUtils.getMethod(withView.getClass(), "writeValueAsString", Object.class);
        this.rules = new JacksonRules(mapper, true);
    }

    Shown of(Object value) {
        return new Node(written(value), () -> null);
    }

    private @Nullable Object written(Object value) {
        try {
            return JsonTrees.parse((String) writer.invoke(withView, value));
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException(
                    "The application's Jackson cannot write " + value.getClass().getName()
                            + ", so it is unknown what a browser may see of it: " + failed.getCause(),
                    failed);
        }
    }

    /** Null if the mapper cannot read it. */
    private @Nullable Object readBack(Object tree, Class<?> type) {
        try {
            return ClassUtils.getMethod(mapper.getClass(), "convertValue", Object.class, Class.class)
                    .invoke(mapper, tree, type);
        } catch (ReflectiveOperationException unreadable) {
            return null;
        }
    }

    /** In the order of the components. */
    private List<Optional<JacksonRules.Property>> propertiesOf(Object record) {
        return properties.computeIfAbsent(record.getClass(), type -> {
            Map<String, JacksonRules.Property> byName = rules.propertiesOf(type);
            return Stream.of(type.getRecordComponents())
                    .map(component -> Optional.ofNullable(byName.get(component.getName())))
                    .toList();
        });
    }

    private static Stream<String> leaves(@Nullable Object tree) {
        if (tree instanceof Map<?, ?> fields) {
            return leaves(fields.values());
        }
        return tree instanceof Collection<?> items
                ? items.stream().flatMap(MapperOutput::leaves)
                : Stream.of(String.valueOf(tree));
    }

    /** Neither the zone nor fractions of a second count as hidden, because Jackson's usual formats drop them. */
    private static @Nullable Object comparable(@Nullable Object value) {
        if (value instanceof Optional<?> optional) {
            return comparable(optional.orElse(null));
        } else if (value instanceof Temporal time && time.isSupported(ChronoField.INSTANT_SECONDS)) {
            return time.getLong(ChronoField.INSTANT_SECONDS);
        }
        return value instanceof Temporal time && time.isSupported(ChronoField.NANO_OF_SECOND)
                ? time.with(ChronoField.NANO_OF_SECOND, 0)
                : value;
    }

    private final class Node implements Shown {

        private final @Nullable Object tree;

        /** What the mapper reads for this value as a part of its record, and so with the format of its field. */
        private final Supplier<@Nullable Object> inRecord;

        Node(@Nullable Object tree, Supplier<@Nullable Object> inRecord) {
            this.tree = tree;
            this.inRecord = inRecord;
        }

        @Override
        public @Nullable Object tree() {
            return tree;
        }

        @Override
        public @Nullable Shown match(Object value, Supplier<@Nullable Object> own) {
            if (tree == null || tree == ALL) {
                return tree == null ? null : this;
            } else if (value instanceof Record) {
                return matchRecord(value, own);
            } else if (value instanceof Collection<?> items) {
                return tree instanceof List<?> written && written.size() == items.size() ? this : null;
            } else if (value instanceof Map<?, ?> entries) {
                return tree instanceof Map<?, ?> written && showsKeys(entries, written) ? this : null;
            }
            return isSame(value, String.valueOf(own.get()), tree) ? this : null;
        }

        private @Nullable Shown matchRecord(Object record, Supplier<@Nullable Object> own) {
            if (tree instanceof Map<?, ?> fields) {
                if (fields.isEmpty()
                        || propertiesOf(record).stream()
                                .flatMap(Optional::stream)
                                .anyMatch(property ->
                                        property.unwrapped() != null || fields.containsKey(property.name()))) {
                    return this;
                }
            }
            // A wrapper names the type or the root.
            if (tree instanceof Map<?, ?> wrapper
                    && wrapper.size() == 1
                    && wrapper.values().iterator().next() instanceof Map<?, ?> inner) {
                return new Node(inner, inRecord).matchRecord(record, own);
            }
            // It has a form of its own, such as an array or one value. For a record without fields, that value masks
            // its type.
            List<String> written = new ArrayList<>(leaves(tree).toList());
            List<String> content = leaves(own.get()).toList();
            return (tree instanceof Map || !content.isEmpty())
                            && content.stream().allMatch(written::remove)
                    ? new Node(ALL, inRecord)
                    : null;
        }

        private boolean showsKeys(Map<?, ?> entries, Map<?, ?> written) {
            Set<String> names = new HashSet<>();
            return entries.keySet().stream().map(this::nameOf).allMatch(names::add)
                    && names.containsAll(written.keySet());
        }

        private String nameOf(Object key) {
            return String.valueOf(key instanceof Enum && isDistinct(key) ? written(key) : key);
        }

        private boolean isDistinct(Object constant) {
            List<@Nullable Object> all = constants.computeIfAbsent(
                    ((Enum<?>) constant).getDeclaringClass(),
                    type -> Stream.of(type.getEnumConstants())
                            .<@Nullable Object>map(MapperOutput.this::written)
                            .toList());
            return Collections.frequency(all, written(constant)) == 1;
        }

        /** A text or a number is not read back, because a mapper that encrypts it would also decrypt it. */
        private boolean isSame(Object value, String own, Object written) {
            if (own.equals(written.toString())) {
                return true;
            } else if (value instanceof Number) {
                return written.toString().matches("-?\\d{1,999}(\\.\\d{1,999})?([eE][-+]?\\d{1,4})?")
                        && new BigDecimal(own).compareTo(new BigDecimal(written.toString())) == 0;
            } else if (value instanceof Enum) {
                return written.equals(written(value)) && isDistinct(value);
            } else if (value instanceof String
                    || value instanceof UUID
                    || value instanceof URI
                    || value instanceof byte[]) {
                return false;
            }
            Object wanted = comparable(value);
            if (written instanceof Long millis && Objects.equals(wanted, Math.floorDiv(millis, 1_000L))) {
                return true;
            }
            return Objects.equals(wanted, comparable(readBack(written, value.getClass())))
                    || Objects.equals(wanted, comparable(inRecord.get()));
        }

        @Override
        public @Nullable Shown part(Object whole, Object part) {
            if (tree instanceof List<?> items) {
                return new Node(
                        items.get((Integer) part),
                        () -> inRecord.get() instanceof List<?> read && read.size() == items.size()
                                ? read.get((Integer) part)
                                : null);
            } else if (!(tree instanceof Map<?, ?> written)) {
                return this;
            } else if (whole instanceof Map) {
                return written.containsKey(nameOf(part)) ? new Node(written.get(nameOf(part)), () -> null) : null;
            } else {
                return propertiesOf(whole)
                        .get((Integer) part)
                        .map(property -> field(whole, (Integer) part, property, written))
                        .orElse(null);
            }
        }

        private @Nullable Shown field(Object record, int position, JacksonRules.Property property, Map<?, ?> written) {
            RecordType type = TypeMapper.record(record.getClass());
            Pattern unwrapped = property.unwrapped();
            if (written.containsKey(property.name())) {
                return new Node(
                        written.get(property.name()),
                        () -> Optional.ofNullable(readBack(written, record.getClass()))
                                .map(read -> type.valuesOf(read)[position])
                                .orElse(null));
            } else if (unwrapped != null) {
                Map<Object, Object> inner = new LinkedHashMap<>();
                written.forEach((name, value) ->
                        unwrapped.matcher((String) name).results().forEach(found -> inner.put(found.group(1), value)));
                return new Node(inner, () -> null);
            }
            return isOnlyEmpty(type, type.valuesOf(record), position, property.name())
                    ? new Node(ALL, () -> null)
                    : null;
        }

        /** Whether the mapper has left a field out because it is empty or zero, and would write another value. */
        private boolean isOnlyEmpty(RecordType type, @Nullable Object[] values, int position, String name) {
            Class<?> declared = type.javaType().getRecordComponents()[position].getType();
            Optional<Object> sample = SAMPLES.stream()
                    .filter(one -> ClassUtils.isAssignableValue(declared, one))
                    .findFirst();
            Object value = values[position];
            boolean isEmpty = ObjectUtils.isEmpty(value)
                    || Boolean.FALSE.equals(value)
                    || (value instanceof Number number && number.doubleValue() == 0);
            if (!isEmpty || sample.isEmpty() || shows(type, values, name)) {
                return false;
            }
            values[position] = sample.get();
            return shows(type, values, name);
        }

        private boolean shows(RecordType type, @Nullable Object[] values, String name) {
            try {
                return written(type.construct(values)) instanceof Map<?, ?> fields && fields.containsKey(name);
            } catch (IllegalArgumentException refusedByConstructor) {
                return false;
            } catch (IllegalStateException ofMapper) {
                // The sample of a collection has items of another type, which the mapper notices only by writing them.
                return true;
            }
        }
    }
}
