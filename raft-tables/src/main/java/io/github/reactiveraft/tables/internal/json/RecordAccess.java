package io.github.reactiveraft.tables.internal.json;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Gets handles for the constructors and accessors of users' records, which need not be public. */
final class RecordAccess {

    private RecordAccess() {}

    /** Takes an Object[] with the components, and returns an Object. */
    static MethodHandle constructor(Class<?> record) {
        Class<?>[] parameters = Arrays.stream(record.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        try {
            return lookup(record)
                    .findConstructor(record, MethodType.methodType(void.class, parameters))
                    .asFixedArity()
                    .asType(MethodType.genericMethodType(parameters.length))
                    .asSpreader(Object[].class, parameters.length);
        } catch (ReflectiveOperationException closed) {
            throw inaccessible(record, closed);
        }
    }

    /** Takes the record as an Object, and returns an Object. */
    static MethodHandle accessor(RecordComponent component) {
        try {
            return lookup(component.getDeclaringRecord())
                    .unreflect(component.getAccessor())
                    .asType(MethodType.genericMethodType(1));
        } catch (IllegalAccessException closed) {
            throw inaccessible(component.getDeclaringRecord(), closed);
        }
    }

    private static MethodHandles.Lookup lookup(Class<?> record) throws IllegalAccessException {
        Module own = RecordAccess.class.getModule().addReads(record.getModule());
        return record.getModule().isOpen(record.getPackageName(), own)
                ? MethodHandles.privateLookupIn(record, MethodHandles.lookup())
                : MethodHandles.lookup();
    }

    private static IllegalArgumentException inaccessible(Class<?> record, ReflectiveOperationException cause) {
        return new IllegalArgumentException(
                record.getName() + " is not accessible: add 'opens " + record.getPackageName()
                        + " to io.github.reactiveraft.tables;' to its module-info.java",
                cause);
    }
}
