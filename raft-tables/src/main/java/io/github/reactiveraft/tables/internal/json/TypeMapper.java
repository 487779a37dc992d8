package io.github.reactiveraft.tables.internal.json;

import io.github.reactiveraft.tables.Default;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the {@link JsonType} of a Java type. An unsupported one gives an {@link IllegalArgumentException}. */
public final class TypeMapper {

    /** Ends a generic record that contains itself with ever longer type arguments. */
    private static final int MAX_NAME_LENGTH = 400;

    private static final ClassValue<JsonType> TYPES = new ClassValue<>() {
        @Override
        protected JsonType computeValue(Class<?> type) {
            return new TypeMapper().map(type, Map.of());
        }
    };

    /** Also those whose parts are being mapped. */
    private final Map<List<?>, JsonType> known = new HashMap<>();

    private TypeMapper() {}

    /** For any thread. */
    public static JsonType of(Class<?> type) {
        return TYPES.get(type);
    }

    /** The type of a generic record, such as {@code Row<K, V>}. */
    public static JsonType of(Class<? extends Record> generic, JsonType... arguments) {
        return new TypeMapper().map(generic, List.of(arguments));
    }

    /** Like {@link #of(Class)}, for a class that must be a record. */
    public static RecordType record(Class<?> type) {
        if (type.isRecord() && of(type) instanceof RecordType record) {
            return record;
        }
        throw new IllegalArgumentException(type.getName() + " must be a record");
    }

    /** The class itself if it is a record; the records that implement it if it is a sealed interface. */
    public static List<Class<?>> records(Class<?> type) {
        return type.isSealed() && type.isInterface()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .<Class<?>>flatMap(subtype -> records(subtype).stream())
                        .distinct()
                        .toList()
                : List.of(type);
    }

    /** The type argument that a class gives to an interface; null if it is {@link Void}. */
    public static @Nullable JsonType argument(Class<?> type, Class<?> generic) {
        Type argument = argument(type, generic, Map.of());
        try {
            return argument == Void.class ? null : new TypeMapper().map(argument, Map.of());
        } catch (IllegalArgumentException unsupported) {
            throw new IllegalArgumentException(
                    "The result of " + type.getSimpleName() + ": " + unsupported.getMessage(), unsupported);
        }
    }

    private static Type argument(Class<?> type, Class<?> generic, Map<Type, Type> variables) {
        if (type == generic) {
            return variables.getOrDefault(generic.getTypeParameters()[0], Object.class);
        }
        Type parent = Arrays.stream(type.getGenericInterfaces())
                .filter(each -> generic.isAssignableFrom(raw(each)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(type.getName() + " must implement " + generic.getSimpleName()));
        Map<Type, Type> inherited = new HashMap<>();
        if (parent instanceof ParameterizedType parameterized) {
            Type[] arguments = parameterized.getActualTypeArguments();
            for (int i = 0; i < arguments.length; i++) {
                inherited.put(raw(parent).getTypeParameters()[i], variables.getOrDefault(arguments[i], arguments[i]));
            }
        }
        return argument(raw(parent), generic, inherited);
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType parameterized ? parameterized.getRawType() : type);
    }

    private JsonType map(Type type, Map<Type, JsonType> variables) {
        if (type instanceof WildcardType wildcard) {
            return map(wildcard.getUpperBounds()[0], variables);
        }
        if (type instanceof ParameterizedType generic) {
            List<JsonType> arguments = Arrays.stream(generic.getActualTypeArguments())
                    .map(argument -> map(argument, variables))
                    .toList();
            return map(raw(generic), arguments);
        }
        JsonType mapped = type instanceof Class<?> plain ? map(plain, List.of()) : variables.get(type);
        if (mapped == null) {
            throw unsupported(type);
        }
        return mapped;
    }

    private JsonType map(Class<?> type, List<JsonType> arguments) {
        if (type.getTypeParameters().length != arguments.size()) {
            throw new IllegalArgumentException(
                    type.getName() + " lacks its type arguments; put it into a record that gives them");
        }
        List<?> id = List.of(type, arguments.stream().map(JsonType::name).toList());
        JsonType found = known.containsKey(id) ? known.get(id) : Scalars.of(type);
        if (found != null) {
            return found;
        } else if (type == Optional.class) {
            return new OptionalType(arguments.get(0));
        } else if (type == List.class || type == Set.class) {
            return new CollectionType(arguments.get(0), type == Set.class);
        } else if (type == SortedSet.class) {
            return CollectionType.sortedSet(arguments.get(0));
        } else if (type == Map.class) {
            return new MapType(arguments.get(0), arguments.get(1));
        } else if (type.isEnum()) {
            return new EnumType(type);
        } else if (type.isRecord()) {
            return record(id, type, arguments);
        } else if (type.isSealed()
                && arguments.isEmpty()
                && records(type).stream().allMatch(Class::isRecord)) {
            SealedType sealed = new SealedType(type);
            known.put(id, sealed);
            records(type).forEach(subtype -> sealed.add((RecordType) map(subtype, List.of())));
            return sealed;
        }
        throw unsupported(type);
    }

    private static IllegalArgumentException unsupported(Type type) {
        return new IllegalArgumentException(
                type.getTypeName() + " is not supported; use a record, a sealed interface of"
                        + " records, an enum, List, Set, Map, Optional, String, a primitive, byte[], BigDecimal, BigInteger, UUID,"
                        + " SortedSet, Currency, Locale, URI or a value of java.time");
    }

    private RecordType record(List<?> id, Class<?> type, List<JsonType> arguments) {
        String name = Names.of(type)
                + (arguments.isEmpty()
                        ? ""
                        : arguments.stream().map(JsonType::name).collect(Collectors.joining(",", "<", ">")));
        if (name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("the type arguments of " + type.getName() + " are nested too deeply");
        }
        RecordType record = new RecordType(name, type, RecordAccess.constructor(type));
        known.put(id, record);
        Map<Type, JsonType> variables = new HashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            variables.put(type.getTypeParameters()[i], arguments.get(i));
        }
        for (RecordComponent component : type.getRecordComponents()) {
            try {
                record.add(field(record, component, map(component.getGenericType(), variables)));
            } catch (IllegalArgumentException unsupported) {
                throw new IllegalArgumentException(
                        type.getSimpleName() + "." + component.getName() + ": " + unsupported.getMessage(),
                        unsupported);
            }
        }
        return record;
    }

    private static RecordField field(RecordType owner, RecordComponent component, JsonType type) {
        String name = Names.of(component, component.getName());
        Default declared = component.getAnnotation(Default.class);
        boolean isNullable = !component.getType().isPrimitive()
                && Stream.<AnnotatedElement>of(component, component.getAnnotatedType(), component.getAccessor())
                        .flatMap(element -> Arrays.stream(element.getAnnotations()))
                        .anyMatch(annotation ->
                                annotation.annotationType().getSimpleName().equals("Nullable"));
        if (declared != null && isNullable) {
            throw new IllegalArgumentException("a missing field is either null or its @Default; remove one annotation");
        }
        Object fallback = declared == null ? type.absent() : type.parseDefault(declared.value());
        return new RecordField(
                name,
                Json.concat(Json.write(out -> out.writeString(name)), Json.utf8(":")),
                owner.fields().size(),
                owner.name() + "." + name,
                type,
                fallback == null && !isNullable,
                fallback,
                RecordAccess.accessor(component));
    }
}
