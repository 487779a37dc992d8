package io.github.reactiveraft.spring;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.github.reactiveraft.spring.MapperSerializers.Form;
import io.github.reactiveraft.spring.MapperSerializers.Place;
import io.github.reactiveraft.tables.internal.json.JsonTrees;
import io.github.reactiveraft.tables.internal.json.Shown;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets the application's mapper write each value. Serializers, filters and views can omit anything, even depending on
 * the value, so only the output tells what is shown. Which form a shown value has is up to {@link MapperSerializers}:
 * the output takes the place of the service's form exactly where the application has declared one. For any thread.
 */
final class MapperOutput {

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

    private final Object withView;
    private final Method writer;
    private final JacksonRules rules;
    private final MapperSerializers serializers;
    private final boolean unwrapsSingleItems;
    private final Map<Class<?>, List<Optional<JacksonRules.Property>>> properties = new ConcurrentHashMap<>();
    private final Map<Class<?>, Boolean> oneValueRecords = new ConcurrentHashMap<>();

    MapperOutput(Object mapper, Optional<Class<?>> view) {
        this.withView = JacksonRules.call(
                view.map(type -> JacksonRules.call(mapper, "writerWithView", type))
                        .orElseGet(() -> JacksonRules.call(mapper, "writer")),
                "withoutRootName");
        this.writer = ClassUtils.getMethod(withView.getClass(), "writeValueAsString", Object.class);
        this.rules = new JacksonRules(mapper, true);
        this.unwrapsSingleItems = rules.isEnabled("WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED");
        this.serializers = new MapperSerializers(mapper, this::written);
    }

    Shown of(Object value) {
        return new Node(written(value), serializers.root(value), null);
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

    /** In the order of the components. */
    private List<Optional<JacksonRules.Property>> propertiesOf(Class<?> record) {
        return properties.computeIfAbsent(record, type -> {
            Map<String, JacksonRules.Property> byName = rules.propertiesOf(type);
            return Stream.of(type.getRecordComponents())
                    .map(component -> Optional.ofNullable(byName.get(component.getName())))
                    .toList();
        });
    }

    /** The name that the mapper's stock serializer gives to the key of a map. */
    private Object keyOf(Object key) {
        return !(key instanceof String) && written(Map.of(key, "x")) instanceof Map<?, ?> alone && alone.size() == 1
                ? alone.keySet().iterator().next()
                : key.toString();
    }

    private static @Nullable Object[] valuesOf(Object record) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            Method accessor = components[i].getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            values[i] = ReflectionUtils.invokeMethod(accessor, record);
        }
        return values;
    }

    private static @Nullable Object withoutTypeId(@Nullable Object tree, JsonTypeInfo.@Nullable As typeId) {
        if (typeId == JsonTypeInfo.As.WRAPPER_OBJECT && tree instanceof Map<?, ?> wrapper && wrapper.size() == 1) {
            return wrapper.values().iterator().next();
        }
        return typeId != null && tree instanceof List<?> wrapper && wrapper.size() == 2 ? wrapper.get(1) : tree;
    }

    private final class Node implements Shown {

        private final @Nullable Object tree;
        private final Place place;

        /** Null until the node has been matched with its value. */
        private final @Nullable Form form;

        Node(@Nullable Object tree, Place place, @Nullable Form form) {
            this.tree = tree;
            this.place = place;
            this.form = form;
        }

        @Override
        public @Nullable Object tree() {
            return tree;
        }

        @Override
        public @Nullable Shown match(Object value) {
            if (form != null) {
                return this;
            }
            Form found = place.formOf(value);
            if (found.isDeclared()) {
                return null;
            } else if (value instanceof Optional) {
                return new Node(tree, serializers.content(found), null);
            }
            Object content = withoutTypeId(tree, found.typeId());
            if (found.isOneValue()) {
                return new Node(
                        Collections.singletonMap(
                                found.parts().keySet().iterator().next(), content),
                        place,
                        found);
            }
            // Output that cannot be split into the value's items or fields gives null, and so is shown unchanged.
            if (value instanceof Collection<?> items) {
                Object all = unwrapsSingleItems && items.size() == 1 ? Collections.singletonList(content) : content;
                return all instanceof List<?> list && list.size() == items.size() ? new Node(all, place, found) : null;
            }
            boolean hasFields = value instanceof Record || value instanceof Map;
            return hasFields && !(content instanceof Map) ? null : new Node(content, place, found);
        }

        @Override
        public @Nullable Shown part(Object whole, Object part) {
            Form matched = Objects.requireNonNull(form);
            if (tree instanceof List<?> items) {
                return new Node(items.get((Integer) part), serializers.content(matched), null);
            }
            Map<?, ?> written = (Map<?, ?>) Objects.requireNonNull(tree);
            if (whole instanceof Map) {
                Object key = keyOf(part);
                return written.containsKey(key) ? new Node(written.get(key), serializers.content(matched), null) : null;
            }
            return propertiesOf(whole.getClass())
                    .get((Integer) part)
                    .map(property -> field(whole, (Integer) part, property, written))
                    .orElse(null);
        }

        @Override
        public @Nullable String nameOf(Class<?> record, int position) {
            return oneValueRecords.computeIfAbsent(record, rules::isOneValue)
                    ? null
                    : propertiesOf(record)
                            .get(position)
                            .map(JacksonRules.Property::name)
                            .orElseGet(() -> record.getRecordComponents()[position].getName());
        }

        private @Nullable Shown field(Object record, int position, JacksonRules.Property property, Map<?, ?> written) {
            Form owner = Objects.requireNonNull(form);
            Place inner = serializers.property(owner, property.name());
            Pattern unwrapped = property.unwrapped();
            if (unwrapped == null && written.containsKey(property.name())) {
                return new Node(written.get(property.name()), inner, null);
            }
            @Nullable Object[] values = valuesOf(record);
            Object value = Objects.requireNonNull(values[position]);
            if (unwrapped == null) {
                Form found = inner.formOf(value);
                return !found.isDeclared() && isOnlyEmpty(record.getClass(), values, position, property.name())
                        ? new Node(null, inner, found)
                        : null;
            }
            boolean isStock = isStockRecord(value, inner);
            if (!isStock && written.containsKey(property.name())) {
                return new Node(written.get(property.name()), inner, null);
            }
            Map<Object, Object> fields = new LinkedHashMap<>();
            written.forEach((name, item) -> unwrapped
                    .matcher((String) name)
                    .results()
                    .filter(found -> isStock || !owner.parts().containsKey(name))
                    .forEach(found -> fields.put(found.group(1), item)));
            return isStock || !fields.isEmpty() ? new Node(fields, inner, null) : null;
        }

        private boolean isStockRecord(Object value, Place at) {
            Form found = at.formOf(value);
            return !found.isDeclared()
                    && (value instanceof Optional<?> optional
                            ? optional.isPresent() && isStockRecord(optional.get(), serializers.content(found))
                            : value instanceof Record);
        }

        /** Whether the mapper has left a field out because it is empty or zero, and would write another value. */
        private boolean isOnlyEmpty(Class<?> type, @Nullable Object[] values, int position, String name) {
            Class<?> declared = type.getRecordComponents()[position].getType();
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

        private boolean shows(Class<?> type, @Nullable Object[] values, String name) {
            Class<?>[] parameters = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            try {
                Object sample = BeanUtils.instantiateClass(type.getDeclaredConstructor(parameters), values);
                return written(sample) instanceof Map<?, ?> fields && fields.containsKey(name);
            } catch (BeanInstantiationException | NoSuchMethodException refusedByConstructor) {
                return false;
            } catch (IllegalStateException ofMapper) {
                // The sample of a collection has items of another type, which the mapper notices only by writing them.
                return true;
            }
        }
    }
}
