package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.tables.RowSource;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.machine.HandlerInspector;
import io.github.reactiveraft.test.replicas.ClassFile.Member;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a handler on a transaction that is never committed, and what it did to stored values. */
final class HandlerTrial {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Transaction transaction;

    private final List<ReadArray> readArrays = new ArrayList<>();
    private final Set<ByteBuffer> writtenArrays = new HashSet<>();
    private List<Member> running = List.of();
    private boolean hasReadCollection;
    private @Nullable Throwable thrown;

    /** @param now wraps the array that the handler has got */
    private record ReadArray(Object source, ByteBuffer now, ByteBuffer then) {}

    HandlerTrial(HandlerInspector.Call handler, Transaction transaction) {
        this.transaction = transaction;
        Transaction recorded = (Transaction) Proxy.newProxyInstance(
                Transaction.class.getClassLoader(), new Class<?>[] {Transaction.class}, this::invoke);
        try {
            handler.run(recorded);
        } catch (RuntimeException | Error failure) {
            // What the real run throws fails the command.
            thrown = failure;
        }
    }

    private @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, given);
        }
        if (running.isEmpty()) {
            running = STACK.walk(frames -> frames.takeWhile(frame -> frame.getDeclaringClass() != HandlerTrial.class
                            || !frame.getMethodName().equals("<init>"))
                    .map(frame -> new Member(frame.getClassName(), frame.getMethodName(), frame.getDescriptor()))
                    .toList());
        }
        Object result;
        try {
            result = method.invoke(transaction, given);
        } catch (InvocationTargetException failure) {
            throw Objects.requireNonNull(failure.getCause());
        }
        if (method.getName().equals("put")) {
            walk(result, part -> {
                if (part instanceof byte[] array) {
                    writtenArrays.add(ByteBuffer.wrap(array.clone()));
                }
            });
        } else if (given != null && given[0] instanceof RowSource<?, ?> source) {
            return result instanceof Stream<?> rows ? rows.map(row -> read(source, row)) : read(source, result);
        }
        return result;
    }

    private Object read(Object source, Object value) {
        walk(value, part -> {
            hasReadCollection |= part instanceof Collection<?> || part instanceof Map<?, ?>;
            if (part instanceof byte[] array) {
                readArrays.add(new ReadArray(source, ByteBuffer.wrap(array), ByteBuffer.wrap(array.clone())));
            }
        });
        return value;
    }

    private static void walk(@Nullable Object value, Consumer<Object> visitor) {
        if (value == null) {
            return;
        }
        visitor.accept(value);
        if (value instanceof Optional<?> optional) {
            walk(optional.orElse(null), visitor);
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(element -> walk(element, visitor));
        } else if (value instanceof Map<?, ?> map) {
            walk(map.values(), visitor);
        } else if (value instanceof Record) {
            for (Field field : PrivateFields.of(value.getClass()).orElse(List.of())) {
                walk(PrivateFields.value(field, value), visitor);
            }
        }
    }

    /** The methods that were running when the handler first used its transaction. */
    List<Member> running() {
        return running;
    }

    /** Where the handler has tried to modify a list, a set or a map after it had read one. */
    Optional<StackTraceElement> modification() {
        if (!(thrown instanceof UnsupportedOperationException) || !hasReadCollection) {
            return Optional.empty();
        }
        List<StackTraceElement> stack = List.of(thrown.getStackTrace());
        boolean isOfCollection = stack.stream()
                .limit(1)
                .anyMatch(top -> top.getClassName().matches("java\\.util\\.(Collections\\$Unmodif|ImmutableColl).*"));
        return stack.stream()
                .filter(frame -> isOfCollection && !frame.getClassName().startsWith("java."))
                .findFirst();
    }

    /** The table or index of a byte array that the handler has changed, but has not put back like that. */
    Optional<Object> lostChange() {
        return readArrays.stream()
                .filter(array -> thrown == null && !array.now().equals(array.then()))
                .filter(array -> !writtenArrays.contains(array.now()))
                .map(ReadArray::source)
                .findFirst();
    }
}
