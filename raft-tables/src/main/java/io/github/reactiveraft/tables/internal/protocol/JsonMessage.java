package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import java.util.Arrays;

/** The only {@link ServiceMessage}. Nobody changes its array. */
public final class JsonMessage implements ServiceMessage {

    private static final Codec<ServiceMessage> CODEC =
            Codec.of(message -> bytesOf(message).clone(), buffer -> {
                byte[] bytes = new byte[buffer.remaining()];
                buffer.get(buffer.position(), bytes);
                return new JsonMessage(bytes);
            });

    public static final Codecs<ServiceMessage, ServiceMessage, ServiceMessage> CODECS = new JsonCodecs();

    private final byte[] bytes;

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
            return Changes.topicOf(bytesOf(change));
        }
    }

    public JsonMessage(byte[] bytes) {
        this.bytes = bytes;
    }

    public static byte[] bytesOf(ServiceMessage message) {
        return message instanceof JsonMessage own ? own.bytes : Json.utf8(message.json());
    }

    @Override
    public String json() {
        return Json.text(bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JsonMessage message && Arrays.equals(bytes, message.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return json();
    }
}
