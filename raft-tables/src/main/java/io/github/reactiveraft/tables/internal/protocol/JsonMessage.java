package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.store.ValueChunks;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import org.jspecify.annotations.Nullable;

/** A message that the library has written. */
public final class JsonMessage extends MessageBytes implements ServiceMessage {

    public JsonMessage(byte[] bytes) {
        super(bytes);
    }

    /**
     * An object that shares the value of its last field. Each member keeps each change, which few are ever asked for.
     */
    JsonMessage(byte[] start, byte[][] rest, byte @Nullable [] key) {
        super(start, rest, key);
    }

    /** For a message that stays on the heap, as an outcome does in its session. */
    public static JsonMessage inChunks(byte[] bytes) {
        return bytes.length <= ValueChunks.CHUNK_BYTES
                ? new JsonMessage(bytes)
                : new JsonMessage(new byte[0], ValueChunks.split(bytes), null);
    }

    public static byte[] bytesOf(ServiceMessage message) {
        return contentOf(message).bytes();
    }

    public static MessageBytes contentOf(ServiceMessage message) {
        return message instanceof MessageBytes own
                ? own
                : new JsonMessage(Codec.utf8().encode(message.json()));
    }
}
