package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes a record as one byte for its type, then its components in order, big-endian. A component is a {@code long},
 * an {@code int}, a {@code boolean} or another record; or a string in UTF-8, a {@link EncodedValue} or a list, each
 * after an {@code int} with its length. No record may contain its own type, so nesting is bounded. For any thread.
 */
final class RecordCodec {

    private static final int FIRST_BYTES = 96;

    private final Map<Integer, Layout> byNumber = new HashMap<>();
    private final Map<Class<?>, Layout> byType = new HashMap<>();

    private record Layout(int number, Constructor<?> constructor, List<Method> accessors, List<Type> types) {}

    /** The bytes end within a record. */
    static final class Incomplete extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Incomplete() {
            super("The message ends too early");
        }
    }

    RecordCodec(List<Map.Entry<Integer, Class<? extends Record>>> numbered) {
        for (Map.Entry<Integer, Class<? extends Record>> entry : numbered) {
            Class<?> type = entry.getValue();
            Constructor<?>[] constructors = type.getDeclaredConstructors();
            List<RecordComponent> components = List.of(type.getRecordComponents());
            Layout layout = new Layout(
                    entry.getKey(),
                    constructors[0],
                    components.stream().map(RecordComponent::getAccessor).toList(),
                    components.stream().map(RecordComponent::getGenericType).toList());
            if (constructors.length > 1 || byNumber.put(entry.getKey(), layout) != null) {
                throw new IllegalArgumentException(type + " needs a number of its own, and only one constructor");
            }
            byType.put(type, layout);
        }
    }

    /** A codec that decodes only messages of this kind. */
    Codec<RecipeMessage> of(Class<? extends RecipeMessage> kind) {
        return new Codec<>() {
            @Override
            public byte[] encode(RecipeMessage message) {
                return RecordCodec.this.encode(message);
            }

            @Override
            public RecipeMessage decode(ByteBuffer bytes) {
                ByteBuffer in = bytes.slice();
                RecipeMessage message = read(in, kind);
                if (in.hasRemaining()) {
                    throw new IllegalArgumentException(in.remaining() + " bytes follow the end of the message");
                }
                return message;
            }

            @Override
            public RecipeMessage unsharedCopy(RecipeMessage message) {
                return message;
            }
        };
    }

    private Layout layoutOf(Class<?> type) {
        Layout layout = byType.get(type);
        if (layout == null) {
            throw new IllegalArgumentException(type.getName() + " is not part of the recipes' schema");
        }
        return layout;
    }

    byte[] encode(Object record) {
        ByteBuffer out = write(ByteBuffer.allocate(FIRST_BYTES), record);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Returns the buffer to go on with, which is another one if it had to grow. */
    ByteBuffer write(ByteBuffer buffer, Object value) {
        ByteBuffer out = withRoom(buffer, Long.BYTES);
        if (value instanceof Long number) {
            return out.putLong(number);
        } else if (value instanceof Integer number) {
            return out.putInt(number);
        } else if (value instanceof Boolean flag) {
            return out.put((byte) (flag ? 1 : 0));
        } else if (value instanceof String text) {
            byte[] bytes = Codec.utf8().encode(text);
            return withRoom(out.putInt(bytes.length), bytes.length).put(bytes);
        } else if (value instanceof EncodedValue blob) {
            return blob.writeTo(withRoom(out.putInt(blob.length()), blob.length()));
        } else if (value instanceof List<?> list) {
            out.putInt(list.size());
            for (Object element : list) {
                out = write(out, element);
            }
            return out;
        }
        Layout layout = layoutOf(value.getClass());
        out.put((byte) layout.number());
        for (Method accessor : layout.accessors()) {
            try {
                out = write(out, accessor.invoke(value));
            } catch (ReflectiveOperationException bug) {
                throw new IllegalStateException("Cannot read " + accessor, bug);
            }
        }
        return out;
    }

    private static ByteBuffer withRoom(ByteBuffer out, int needed) {
        return out.remaining() >= needed
                ? out
                : ByteBuffer.allocate(2 * out.capacity() + needed).put(out.flip());
    }

    /** Reads the next record; throws {@link IllegalArgumentException} if it is malformed or of another kind. */
    <T> T read(ByteBuffer in, Class<T> kind) {
        try {
            int number = Byte.toUnsignedInt(in.get());
            Layout layout = byNumber.get(number);
            if (layout == null || !kind.isAssignableFrom(layout.constructor().getDeclaringClass())) {
                throw new IllegalArgumentException("Type " + number + " is no " + kind.getSimpleName()
                        + " of these recipes: it comes from another state machine or a newer release");
            }
            Object[] values = new Object[layout.types().size()];
            Arrays.setAll(values, i -> readValue(in, layout.types().get(i)));
            return kind.cast(layout.constructor().newInstance(values));
        } catch (BufferUnderflowException cut) {
            throw new Incomplete();
        } catch (InvocationTargetException invalid) {
            throw new IllegalArgumentException(invalid.getTargetException().getMessage(), invalid);
        } catch (ReflectiveOperationException bug) {
            throw new IllegalStateException("Cannot create a " + kind.getSimpleName(), bug);
        }
    }

    private Object readValue(ByteBuffer in, Type type) {
        if (type.equals(long.class)) {
            return in.getLong();
        } else if (type.equals(int.class)) {
            return in.getInt();
        } else if (type.equals(boolean.class)) {
            return in.get() != 0;
        } else if (type.equals(String.class)) {
            return Codec.utf8().decode(readBytes(in));
        } else if (type.equals(EncodedValue.class)) {
            return new EncodedValue(readBytes(in));
        } else if (type instanceof ParameterizedType list) {
            Object[] elements = new Object[readLength(in)];
            Arrays.setAll(elements, i -> readValue(in, list.getActualTypeArguments()[0]));
            return List.of(elements);
        }
        return read(in, (Class<?>) type);
    }

    private static ByteBuffer readBytes(ByteBuffer in) {
        int length = readLength(in);
        ByteBuffer bytes = in.slice(in.position(), length);
        in.position(in.position() + length);
        return bytes;
    }

    private static int readLength(ByteBuffer in) {
        int length = in.getInt();
        Limits.check("A length in the message", length, 0, Integer.MAX_VALUE);
        if (length > in.remaining()) {
            throw new Incomplete();
        }
        return length;
    }
}
