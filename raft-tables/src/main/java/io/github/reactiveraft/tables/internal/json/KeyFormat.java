package io.github.reactiveraft.tables.internal.json;

import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The bytes of a value in a key. They sort like the values when compared as unsigned bytes, and no value's bytes are
 * the start of another's, so the parts of a composite key are simply joined.
 */
record KeyFormat(BiConsumer<Object, KeyBuffer> writer, Function<ByteBuffer, Object> reader) {

    byte[] encode(Object value) {
        KeyBuffer out = new KeyBuffer();
        writer.accept(value, out);
        return out.toArray();
    }

    /** The format of another type, whose values convert to this one's. */
    KeyFormat map(UnaryOperator<Object> toThis, UnaryOperator<Object> fromThis) {
        return new KeyFormat((value, out) -> writer.accept(toThis.apply(value), out), reader.andThen(fromThis));
    }
}
