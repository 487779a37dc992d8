package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The only {@link ServiceMessage}. Nobody changes its arrays. */
public final class JsonMessage implements ServiceMessage {

    private static final byte[] END = {'}'};

    private static final Codec<ServiceMessage> CODEC = new Codec<>() {
        @Override
        public byte[] encode(ServiceMessage message) {
            JsonMessage own = of(message);
            return own.lastValue == null ? own.start.clone() : own.bytes();
        }

        @Override
        public ServiceMessage decode(ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(buffer.position(), bytes);
            return new JsonMessage(bytes);
        }

        @Override
        public ServiceMessage unsharedCopy(ServiceMessage message) {
            return message;
        }

        @Override
        public int encodedLength(ServiceMessage message) {
            JsonMessage own = of(message);
            return own.start.length + (own.lastValue == null ? 0 : own.lastValue.length + END.length);
        }
    };

    public static final Codecs<ServiceMessage, ServiceMessage, ServiceMessage> CODECS = new JsonCodecs();

    /** All of it, unless there is a {@link #lastValue}. */
    private final byte[] start;

    private final byte @Nullable [] lastValue;

    /** The sortable key of a changed row, on the member that has applied it; no part of the message. */
    private final byte @Nullable [] key;

    /** The codecs of every service. */
    public static class JsonCodecs implements Codecs<ServiceMessage, ServiceMessage, ServiceMessage> {

        @Override
        public Codec<ServiceMessage> commandCodec() {
            return CODEC;
        }

        @Override
        public Codec<ServiceMessage> queryCodec() {
            return CODEC;
        }

        @Override
        public Codec<ServiceMessage> resultCodec() {
            return CODEC;
        }

        @Override
        public String topicOf(ServiceMessage change) {
            return Changes.topicOf(of(change).start);
        }

        @Override
        public byte @Nullable [] keyOf(ServiceMessage change) {
            return of(change).key;
        }
    }

    public JsonMessage(byte[] bytes) {
        this(bytes, null, null);
    }

    /**
     * An object that shares the value of its last field. Each member keeps each change, which few are ever asked for.
     */
    JsonMessage(byte[] start, byte @Nullable [] lastValue, byte @Nullable [] key) {
        this.key = key;
        this.start = start;
        this.lastValue = lastValue;
    }

    private static JsonMessage of(ServiceMessage message) {
        return message instanceof JsonMessage own
                ? own
                : new JsonMessage(Codec.utf8().encode(message.json()));
    }

    public static byte[] bytesOf(ServiceMessage message) {
        return of(message).bytes();
    }

    private byte[] bytes() {
        return lastValue == null ? start : Json.concat(start, lastValue, END);
    }

    @Override
    public String json() {
        return Json.text(bytes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonMessage message && Arrays.equals(bytes(), message.bytes());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes());
    }

    @Override
    public String toString() {
        return json();
    }
}
