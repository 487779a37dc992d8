package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.JacksonRules.ask;
import static io.github.reactiveraft.spring.JacksonRules.call;
import static io.github.reactiveraft.spring.StockSerializers.field;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Asks a mapper which serializer it uses in each place of a type, and so whether the application has declared a form
 * there. The answer depends on the class of a value, never on its content. For any thread.
 */
final class MapperSerializers {

    /** Stands in for the serializer of a place whose value the application's code writes or replaces. */
    private static final Object OWN_CODE = new Object();

    private final Object mapper;
    private final JacksonRules rules;
    private final Function<Object, @Nullable Object> written;
    private final boolean hasDecorators;
    private final Map<Class<?>, Place> roots = new ConcurrentHashMap<>();

    /** One place for each property writer, so a record that contains its own type has the same places at any depth. */
    private final Map<Object, Place> placesByWriter = new ConcurrentHashMap<>();

    /** @param written what the mapper writes for a constant of an enum */
    MapperSerializers(Object mapper, Function<Object, @Nullable Object> written) {
        this.mapper = mapper;
        this.rules = new JacksonRules(mapper, true);
        this.written = written;
        Object decorators = field(call(mapper, "tokenStreamFactory"), "_generatorDecorators")
                .orElse(List.of());
        this.hasDecorators = decorators instanceof List<?> all && !all.isEmpty();
    }

    /**
     * How the mapper writes the values of one class in one place.
     *
     * @param isDeclared whether the application has chosen the serializer or the format
     * @param typeId where the mapper adds the name of the type; null if it adds none
     * @param parts the places of a record's properties by their names in JSON, or that of a container's content
     * @param isOneValue whether the mapper writes the only part in place of its record
     */
    record Form(boolean isDeclared, JsonTypeInfo.@Nullable As typeId, Map<String, Place> parts, boolean isOneValue) {

        Form(boolean isDeclared, JsonTypeInfo.@Nullable As typeId, Map<String, Place> parts) {
            this(isDeclared, typeId, parts, false);
        }

        private static final String CONTENT = "";
        private static final Form DECLARED = new Form(true, null, Map.of());
    }

    /** The outermost value, a property of a record, or the content of a container. */
    final class Place {

        private final Object type;
        private final @Nullable Object property;
        private final @Nullable Object assigned;
        private final Map<Class<?>, Form> forms = new ConcurrentHashMap<>();

        /**
         * @param property Jackson's writer of the nearest property, whose annotations also apply to its content
         * @param assigned the serializer; null if the mapper looks it up by the class of each value
         */
        private Place(Object type, @Nullable Object property, @Nullable Object assigned) {
            this.type = type;
            this.property = property;
            this.assigned = assigned;
        }

        Form formOf(Object value) {
            return forms.computeIfAbsent(value.getClass(), first -> find(value));
        }

        private Form find(Object value) {
            Object serializer = serializerOf(value);
            if (value instanceof Record && StockSerializers.writesOneValue(serializer)) {
                return ofOneComponent(rules.onlyComponent(value.getClass()));
            } else if (!StockSerializers.isStock(serializer, value)) {
                return Form.DECLARED;
            } else if (value instanceof Record) {
                return call(serializer, "usesObjectId").equals(true)
                        ? Form.DECLARED
                        : new Form(false, typeId(), properties(serializer, value));
            }
            List<JsonFormat.Value> formats = rules.formatsOf((Class<?>) call(serializer, "handledType"), property);
            if (formats.stream().anyMatch(MapperSerializers::hasWritingFeature)) {
                return Form.DECLARED;
            } else if (value instanceof Collection || value instanceof Map || value instanceof Optional) {
                return value instanceof Map && hasDeclaredKeys(serializer)
                        ? Form.DECLARED
                        : new Form(false, defaultTypeId(), Map.of(Form.CONTENT, content(serializer, value)));
            }
            boolean isDeclared = hasDecorators
                    || formats.stream().anyMatch(MapperSerializers::hasForm)
                    || (value instanceof Enum<?> constant && sharesNames(constant.getDeclaringClass()));
            return new Form(isDeclared, null, Map.of());
        }

        /**
         * Returns the form of a record that Jackson writes as one of its components, because of {@code @JsonValue}. The
         * formats of the property that holds the record then apply to that component. If the value is no plain
         * component, the member is null, and the record gets the mapper's form.
         */
        private Form ofOneComponent(@Nullable Object member) {
            if (member == null) {
                return Form.DECLARED;
            }
            Place component = new Place(call(member, "getType"), property, null);
            return new Form(false, typeId(), Map.of((String) call(member, "getName"), component), true);
        }

        /** The serializer of a value here. An unwrapping one renames properties, so the plain one is used instead. */
        private Object serializerOf(Object value) {
            if (assigned != null
                    && !(StockSerializers.isOfJackson(assigned.getClass())
                            && assigned.getClass().getSimpleName().equals("UnwrappingBeanSerializer"))) {
                return assigned;
            }
            Object context = rules.context();
            Object actual = call(type, "isPrimitive").equals(true)
                    ? type
                    : call(context, "constructSpecializedType", type, value.getClass());
            return call(context, "findPrimaryPropertySerializer", actual, property);
        }

        private Place content(Object serializer, Object container) {
            Object content = ClassUtils.hasMethod(serializer.getClass(), "getContentSerializer")
                    ? ask(serializer, "getContentSerializer")
                    : field(serializer, "_valueSerializer").orElse(null);
            return hasOwnFilter(serializer, container)
                    ? declared()
                    : new Place(call(type, "getContentType"), property, content);
        }

        private boolean hasDeclaredKeys(Object serializer) {
            Class<?> keys = (Class<?>) call(call(type, "getKeyType"), "getRawClass");
            Object ofKeys = call(serializer, "getKeySerializer");
            boolean isStock = StockSerializers.isStockForKeys(ofKeys)
                    || (keys.isEnum() && StockSerializers.writesOneValue(ofKeys));
            return !isStock || (keys.isEnum() && sharesNames(keys));
        }

        private JsonTypeInfo.@Nullable As typeId() {
            if (property != null && ask(property, "getAnnotation", JsonTypeInfo.class) instanceof JsonTypeInfo info) {
                return info.use() == JsonTypeInfo.Id.NONE ? null : info.include();
            }
            return defaultTypeId();
        }

        private JsonTypeInfo.@Nullable As defaultTypeId() {
            Object names = ask(rules.context(), "findTypeSerializer", type);
            return names == null ? null : (JsonTypeInfo.As) ask(names, "getTypeInclusion");
        }
    }

    Place root(Object value) {
        return roots.computeIfAbsent(
                value.getClass(), type -> new Place(call(mapper, "constructType", type), null, null));
    }

    Place content(Form container) {
        return property(container, Form.CONTENT);
    }

    /** The place of a record's property. One that the serializer does not know counts as the application's own. */
    Place property(Form record, String name) {
        Place place = record.parts().get(name);
        return place == null ? declared() : place;
    }

    private Map<String, Place> properties(Object serializer, Object record) {
        boolean mayBeReplaced = hasOwnFilter(serializer, record) || rules.writesAnyNames(record.getClass());
        Map<String, String> components = new HashMap<>();
        rules.propertiesOf(record.getClass()).forEach((component, found) -> components.put(found.name(), component));
        Map<String, Place> places = new HashMap<>();
        ((Iterator<?>) call(serializer, "properties")).forEachRemaining(writer -> {
            String name = (String) call(writer, "getName");
            Place place = mayBeReplaced ? declared() : placeOf(writer, components.get(name));
            places.merge(name, place, (one, other) -> declared());
        });
        return places;
    }

    /** The place of a property. It counts as declared unless Jackson itself writes the record's component. */
    private Place placeOf(Object writer, @Nullable String component) {
        Object member = ask(writer, "getMember");
        if (!StockSerializers.isOfJackson(writer.getClass())
                || member == null
                || !call(member, "getName").equals(component)
                || rules.annotation("findSerializer", member) != null) {
            return declared();
        }
        Object refined = ask(writer, "getSerializationType");
        Object type = refined == null ? call(writer, "getType") : refined;
        return placesByWriter.computeIfAbsent(writer, first -> new Place(type, writer, ask(writer, "getSerializer")));
    }

    private Place declared() {
        return new Place(Object.class, null, OWN_CODE);
    }

    private boolean hasOwnFilter(Object serializer, Object value) {
        Object filters = rules.filters();
        Object id = field(serializer, "_propertyFilterId", "_filterId").orElse(null);
        if (filters == null || id == null) {
            return false;
        }
        return id.equals(StockSerializers.UNREADABLE)
                || !rules.filter(filters, id, value).stream().allMatch(StockSerializers::isStockFilter);
    }

    /** Whether the mapper writes the same for two constants of an enum, which hides the difference between them. */
    private boolean sharesNames(Class<?> constants) {
        return Stream.of(constants.getEnumConstants())
                        .<@Nullable Object>map(written)
                        .distinct()
                        .count()
                < constants.getEnumConstants().length;
    }

    private static boolean hasForm(JsonFormat.Value format) {
        return format.hasShape() || format.hasPattern() || format.hasTimeZone() || format.hasLocale();
    }

    private static boolean hasWritingFeature(JsonFormat.Value format) {
        return Stream.of(JsonFormat.Feature.values())
                .anyMatch(feature -> feature.name().startsWith("WRITE_") && format.getFeature(feature) != null);
    }
}
