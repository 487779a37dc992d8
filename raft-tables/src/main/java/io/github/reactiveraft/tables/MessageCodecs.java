package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.tables.internal.value.MessageBytes;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The codecs of every service. Commands, queries and results are all encoded as their JSON. */
final class MessageCodecs implements Codecs<ServiceMessage, ServiceMessage, ServiceMessage>, Codec<ServiceMessage> {

    static final MessageCodecs INSTANCE = new MessageCodecs();

    private MessageCodecs() {}

    /** A message from the network, the log or the application. */
    static final class Received extends MessageBytes implements ServiceMessage {

        Received(byte[] json) {
            super(json);
        }

        Received(List<byte[]> parts) {
            super(parts.get(0), parts.stream().skip(1).toArray(byte[][]::new), null);
        }
    }

    @Override
    public Codec<ServiceMessage> commandCodec() {
        return this;
    }

    @Override
    public Codec<ServiceMessage> queryCodec() {
        return this;
    }

    @Override
    public Codec<ServiceMessage> resultCodec() {
        return this;
    }

    @Override
    public String topicOf(ServiceMessage change) {
        return contentOf(change).topic();
    }

    @Override
    public byte @Nullable [] keyOf(ServiceMessage change) {
        return contentOf(change).key();
    }

    @Override
    public byte[] encode(ServiceMessage message) {
        return contentOf(message).copy();
    }

    @Override
    public ServiceMessage decode(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return new Received(bytes);
    }

    @Override
    public ServiceMessage decodeParts(List<byte[]> parts) {
        return new Received(parts);
    }

    @Override
    public ServiceMessage unsharedCopy(ServiceMessage message) {
        return message;
    }

    @Override
    public int encodedLength(ServiceMessage message) {
        return contentOf(message).length();
    }

    private static MessageBytes contentOf(ServiceMessage message) {
        return message instanceof MessageBytes own
                ? own
                : new Received(Codec.utf8().encode(message.json()));
    }
}
