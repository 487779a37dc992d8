package io.github.reactiveraft.spring;

import io.github.reactiveraft.tables.internal.json.Elements;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JsonParser;

/**
 * Reads and writes the values of a service for the web. They have the service's names and forms, but a field that the
 * application's Jackson would not read or write is left out, and one with its own serializer or format is written in
 * Jackson's form. For any thread.
 */
final class WebJson {

    private static final List<String> MAPPERS =
            List.of("tools.jackson.databind.ObjectMapper", "com.fasterxml.jackson.databind.ObjectMapper");

    private static final List<String> WEB_STACKS = List.of(
            "org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter",
            "org.springframework.http.codec.ServerCodecConfigurer");

    private final Supplier<List<Object>> mappers;
    private final boolean isUnmasked;
    private final Map<Optional<Class<?>>, Optional<MapperOutput>> outputsByView = new ConcurrentHashMap<>();
    private final Map<JsonType, Scope> reading = new ConcurrentHashMap<>();
    private final Map<JsonType, Scope> writing = new ConcurrentHashMap<>();

    /** @param mappers the first is the one that writes responses */
    WebJson(Supplier<List<Object>> mappers) {
        this(mappers, false);
    }

    private WebJson(Supplier<List<Object>> mappers, boolean isUnmasked) {
        this.mappers = SingletonSupplier.of(mappers);
        this.isUnmasked = isUnmasked;
    }

    /**
     * With the mappers that Web MVC or WebFlux use first, and with the primary bean of each version of Jackson. Without
     * one, with all such beans, or with a mapper that has no settings.
     */
    static WebJson of(BeanFactory beans) {
        Environment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        return new WebJson(
                () -> Stream.concat(
                                present(WEB_STACKS)
                                        .flatMap(type -> beans.getBeanProvider(type).stream())
                                        .flatMap(WebJson::firstMapperOf),
                                present(MAPPERS).flatMap(type -> mappersOf(type, beans)))
                        .distinct()
                        .toList(),
                EnabledProperties.isOn(environment, "raft.web.unsafe-unmasked-json", false));
    }

    /** Whether only the fields that Jackson ignores are left out, and the mapper writes nothing. */
    boolean isUnmasked() {
        return isUnmasked;
    }

    private static Stream<Class<?>> present(List<String> names) {
        return names.stream()
                .filter(name -> ClassUtils.isPresent(name, null))
                .map(name -> ClassUtils.resolveClassName(name, null));
    }

    private static Stream<Object> firstMapperOf(Object stack) {
        return properties(stack, "getMessageConverters", "getWriters")
                .flatMap(all -> ((List<?>) all).stream())
                .flatMap(writer -> Stream.concat(Stream.of(writer), properties(writer, "getEncoder")))
                .flatMap(writer -> properties(writer, "getMapper", "getObjectMapper"))
                .filter(mapper -> properties(mapper, "tokenStreamFactory")
                        .flatMap(factory -> properties(factory, "getFormatName"))
                        .anyMatch("JSON"::equals))
                .limit(1);
    }

    private static Stream<Object> properties(Object target, String... getters) {
        return Stream.of(getters)
                .filter(getter -> ClassUtils.hasMethod(target.getClass(), getter))
                .flatMap(getter -> Stream.ofNullable(JacksonRules.ask(target, getter)));
    }

    private static Stream<Object> mappersOf(Class<?> type, BeanFactory beans) {
        ObjectProvider<?> provider = beans.getBeanProvider(type);
        Object unique = provider.getIfUnique();
        List<?> all = unique == null ? provider.stream().toList() : List.of(unique);
        return all.isEmpty()
                ? Stream.of(BeanUtils.instantiateClass(type))
                : all.stream().map(Object.class::cast);
    }

    /**
     * Jackson 2 writes times and {@code Optional} only with modules, which an application that only streams them may
     * not have added.
     */
    private static Object withModules(Object mapper) {
        boolean isBare = mapper.getClass().getName().startsWith("com.fasterxml.")
                && JacksonRules.ask(mapper, "getRegisteredModuleIds") instanceof Set<?> modules
                && modules.isEmpty();
        return isBare
                ? properties(mapper, "copy")
                        .flatMap(copy -> properties(copy, "findAndRegisterModules"))
                        .findAny()
                        .orElseThrow()
                : mapper;
    }

    Object read(Class<?> type, JsonParser in) {
        JsonType json = TypeMapper.of(type);
        return json.readNamed(in, reading.computeIfAbsent(json, first -> scopeOf(json, false)));
    }

    /** Fails at once if the rules cannot be found out. */
    Function<Object, String> writerOf(Class<?> type) {
        return writerOf(type, Optional.empty());
    }

    Function<Object, String> writerOf(Class<?> type, Optional<Class<?>> view) {
        Optional<MapperOutput> output = outputsByView.computeIfAbsent(
                view,
                first -> mappers.get().stream()
                        .filter(mapper -> !isUnmasked)
                        .findFirst()
                        .map(mapper -> new MapperOutput(withModules(mapper), view)));
        JsonType json = TypeMapper.of(type);
        Scope scope = writing.computeIfAbsent(json, first -> scopeOf(json, true));
        return value -> Json.text(json.encode(
                value, scope.showing(output.map(mapper -> mapper.of(value)).orElse(null))));
    }

    private Scope scopeOf(JsonType type, boolean isWriting) {
        Elements elements = new Elements(Set.of());
        type.describe(elements);
        Set<String> hidden = new HashSet<>();
        Map<String, Set<String>> hiddenWithin = new HashMap<>();
        for (Object mapper : mappers.get()) {
            JacksonRules rules = new JacksonRules(mapper, isWriting);
            Map<Class<?>, Map<String, JacksonRules.Property>> all = new HashMap<>();
            elements.records().forEach(record -> all.put(record, rules.propertiesOf(record)));
            hidden.addAll(elements.fields(
                    (record, component) -> !all.getOrDefault(record, Map.of()).containsKey(component)));
            all.forEach((owner, properties) -> properties.forEach((component, property) -> {
                Set<String> inner = new HashSet<>(elements.fields((record, other) -> {
                    JacksonRules.Property field =
                            all.getOrDefault(record, Map.of()).get(other);
                    return field != null
                            && property.content().isAssignableFrom(record)
                            && property.excluded().test(field.name());
                }));
                property.excludedKeys().forEach(key -> inner.add("[" + key + "]"));
                if (!inner.isEmpty()) {
                    elements.fields((record, other) -> record == owner && other.equals(component))
                            .forEach(field -> hiddenWithin
                                    .computeIfAbsent(field, first -> new HashSet<>())
                                    .addAll(inner));
                }
            }));
        }
        return new Scope(hidden, true, Scope.Form.WEB, hiddenWithin);
    }

    /** Whether Jackson alone would give a missing field another value than the service does. */
    static boolean hasDefaults(Class<?> type) {
        Elements elements = new Elements(Set.of());
        TypeMapper.of(type).describe(elements);
        return elements.toMap().entrySet().stream()
                .anyMatch(element -> element.getKey().endsWith(Elements.DEFAULT)
                        && !element.getValue().equals("null"));
    }
}
