package io.github.reactiveraft.spring;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.MethodInvoker;

/**
 * Asks a mapper of the application which components of a record it would write or read, and with which settings. It
 * uses reflection, because the application may have Jackson 2, Jackson 3 or neither.
 */
final class JacksonRules {

    private final Object mapper;
    private final boolean isWriting;
    private final boolean isJackson2;
    private final Object config;

    JacksonRules(Object mapper, boolean isWriting) {
        this.mapper = mapper;
        this.isWriting = isWriting;
        this.isJackson2 = ClassUtils.hasMethod(mapper.getClass(), "getSerializationConfig");
        this.config = isJackson2
                ? call(mapper, isWriting ? "getSerializationConfig" : "getDeserializationConfig")
                : call(mapper, isWriting ? "serializationConfig" : "deserializationConfig");
    }

    /**
     * A component that Jackson uses.
     *
     * @param name in JSON
     * @param content the class of its value, or of the items in that
     * @param excluded the names that it leaves out of that
     * @param excludedKeys the keys that it leaves out if it is a map
     * @param unwrapped if its fields are written among those of its owner, finds their own names; otherwise null
     */
    record Property(
            String name,
            Class<?> content,
            Predicate<String> excluded,
            Set<?> excludedKeys,
            @Nullable Pattern unwrapped) {}

    /** By the names of the components. */
    Map<String, Property> propertiesOf(Class<?> type) {
        Object description = describe(type);
        Object annotated = call(description, "getClassInfo");
        Predicate<String> excluded = excludedBy(
                ask(config, "getDefaultPropertyIgnorals", type, annotated),
                ask(config, "getDefaultPropertyInclusions", type, annotated));
        Object value = isWriting ? ask(description, "findJsonValueAccessor") : null;
        if (value != null) {
            String only = (String) call(value, "getName");
            return Map.of(only, new Property(only, Void.class, none -> false, Set.of(), null));
        }
        Object annotations = call(config, "getAnnotationIntrospector");
        Map<String, Property> properties = new HashMap<>();
        for (Object property : (List<?>) call(description, "findProperties")) {
            Object member = ask(property, "getPrimaryMember");
            String name = (String) call(property, "getName");
            if (member != null && !excluded.test(name) && isVisible(property, member)) {
                Object ignorals = ask(annotations, "findPropertyIgnoralByName", config, member);
                Object javaType = call(property, "getPrimaryType");
                boolean isMap = call(javaType, "isMapLikeType").equals(true);
                properties.put(
                        (String) call(property, "getInternalName"),
                        new Property(
                                name,
                                contentOf(javaType),
                                excludedBy(ignorals, ask(annotations, "findPropertyInclusionByName", config, member)),
                                isMap ? namesIn(ignorals) : Set.of(),
                                unwrapped(member)));
            }
        }
        Set<?> ignored = isWriting ? Set.of() : (Set<?>) call(description, "getIgnoredPropertyNames");
        properties
                .entrySet()
                .removeIf(one -> ignored.contains(one.getKey())
                        || ignored.contains(one.getValue().name()));
        return Collections.unmodifiableMap(properties);
    }

    /** Whether one value stands for a whole record, as with {@code @JsonValue}. */
    boolean isOneValue(Class<?> type) {
        return ask(describe(type), "findJsonValueAccessor") != null;
    }

    /** Jackson's member for the component that stands for a whole record; null if no plain component does. */
    @Nullable
    Object onlyComponent(Class<?> type) {
        Object member = ask(describe(type), "findJsonValueAccessor");
        return member != null
                        && annotation("findSerializer", member) == null
                        && annotation("findSerializationConverter", member) == null
                        && Stream.of(type.getRecordComponents())
                                .anyMatch(component -> component.getName().equals(call(member, "getName")))
                ? member
                : null;
    }

    /** Whether a record writes further properties under any names, as with {@code @JsonAnyGetter}. */
    boolean writesAnyNames(Class<?> type) {
        return ask(describe(type), "findAnyGetter") != null;
    }

    /** The formats that the configuration, the class and the property declare for a value. */
    List<JsonFormat.Value> formatsOf(Class<?> type, @Nullable Object property) {
        List<@Nullable Object> formats = new ArrayList<>();
        formats.add(ask(config, "getDefaultPropertyFormat", type));
        if (type.isEnum()) {
            formats.add(ask(config, "getDefaultPropertyFormat", Enum.class));
            formats.add(annotation("findFormat", call(describe(type), "getClassInfo")));
        }
        if (property != null) {
            formats.add(annotation("findFormat", call(property, "getMember")));
        }
        return formats.stream()
                .filter(JsonFormat.Value.class::isInstance)
                .map(JsonFormat.Value.class::cast)
                .toList();
    }

    /** Returns Jackson's context for finding serializers. That is not thread-safe, so each call makes a new one. */
    Object context() {
        return call(mapper, isJackson2 ? "getSerializerProviderInstance" : "_serializationContext");
    }

    /** Null if the mapper has no filters. */
    @Nullable
    Object filters() {
        return ask(config, "getFilterProvider");
    }

    Optional<Object> filter(Object filters, Object id, Object value) {
        return Optional.ofNullable(
                isJackson2
                        ? ask(filters, "findPropertyFilter", id, value)
                        : ask(filters, "findPropertyFilter", context(), id, value));
    }

    /** @param feature a constant of {@code SerializationFeature} */
    boolean isEnabled(String feature) {
        String name = (isJackson2 ? "com.fasterxml" : "tools") + ".jackson.databind.SerializationFeature";
        return Stream.of(ClassUtils.resolveClassName(name, config.getClass().getClassLoader())
                        .getEnumConstants())
                .anyMatch(constant -> constant.toString().equals(feature)
                        && call(config, "isEnabled", constant).equals(true));
    }

    /** Asks the mapper's introspector, which also knows mix-ins, about a class or a member. */
    @Nullable
    Object annotation(String question, Object annotated) {
        Object annotations = call(config, "getAnnotationIntrospector");
        return isJackson2 ? ask(annotations, question, annotated) : ask(annotations, question, config, annotated);
    }

    private static @Nullable Pattern unwrapped(Object member) {
        return ask(member, "getAnnotation", JsonUnwrapped.class) instanceof JsonUnwrapped names && names.enabled()
                ? Pattern.compile("^" + Pattern.quote(names.prefix()) + "(.+)" + Pattern.quote(names.suffix()) + "$")
                : null;
    }

    private Set<?> namesIn(@Nullable Object ignorals) {
        return ignorals == null
                ? Set.of()
                : (Set<?>) call(ignorals, isWriting ? "findIgnoredForSerialization" : "findIgnoredForDeserialization");
    }

    private boolean isVisible(Object property, Object member) {
        Class<?> type = contentOf(call(property, "getPrimaryType"));
        Object annotated = call(
                isJackson2
                        ? call(config, "introspectClassAnnotations", call(mapper, "constructType", type))
                        : describe(type),
                "getClassInfo");
        Object isIgnorable = annotation("isIgnorableType", annotated);
        Object reference = annotation("findReferenceType", member);
        return call(property, isWriting ? "couldSerialize" : "couldDeserialize").equals(true)
                && (reference == null || call(reference, "isBackReference").equals(false))
                && !Boolean.TRUE.equals(isIgnorable)
                && !Boolean.TRUE.equals(ask(call(config, "getConfigOverride", type), "getIsIgnoredType"));
    }

    private Object describe(Class<?> type) {
        Object javaType = call(mapper, "constructType", type);
        if (isJackson2) {
            return call(config, "introspect", javaType);
        }
        Object introspector = call(config, "classIntrospectorInstance");
        return call(
                introspector,
                isWriting ? "introspectForSerialization" : "introspectForDeserialization",
                javaType,
                call(introspector, "introspectClassAnnotations", javaType));
    }

    private static Class<?> contentOf(Object javaType) {
        Object content = call(javaType, "getRawClass") == Optional.class
                ? ask(javaType, "containedType", 0)
                : ask(javaType, "getContentType");
        return content == null ? (Class<?>) call(javaType, "getRawClass") : contentOf(content);
    }

    private Predicate<String> excludedBy(@Nullable Object ignorals, @Nullable Object inclusions) {
        Set<?> ignored = namesIn(ignorals);
        Set<?> included = inclusions == null ? null : (Set<?>) ask(inclusions, "getIncluded");
        return name -> ignored.contains(name) || (included != null && !included.contains(name));
    }

    static Object call(Object target, String method, @Nullable Object... arguments) {
        return Objects.requireNonNull(ask(target, method, arguments), method);
    }

    static @Nullable Object ask(Object target, String method, @Nullable Object... arguments) {
        MethodInvoker invoker = new MethodInvoker();
        invoker.setTargetObject(target);
        invoker.setTargetMethod(method);
        invoker.setArguments(arguments);
        try {
            invoker.prepare();
            return invoker.invoke();
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("The application's Jackson does not tell how it treats a field", failed);
        }
    }
}
