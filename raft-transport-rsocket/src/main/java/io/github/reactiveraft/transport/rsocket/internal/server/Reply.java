package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.transport.rsocket.internal.wire.PositionCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.util.ByteBufPayload;
import io.rsocket.util.DefaultPayload;
import java.nio.ByteBuffer;

/**
 * An answer to a client. It is encoded as the last step before RSocket takes the payload, because a payload that waited
 * would leak if the client cancels.
 */
interface Reply {

    Payload payload();

    static Reply of(long number) {
        return () -> DefaultPayload.create(bytes(number));
    }

    static Reply of(Bytes data) {
        return () -> ByteBufPayload.create(Unpooled.wrappedBuffer(data.buffer()));
    }

    static Reply of(Bytes data, long index) {
        return () -> ByteBufPayload.create(Unpooled.wrappedBuffer(data.buffer()), metadata(index));
    }

    static Reply of(Change<Bytes> change, boolean withPosition) {
        if (!withPosition) {
            return of(change.value(), change.index());
        }
        return () -> ByteBufPayload.create(
                Unpooled.wrappedBuffer(change.value().buffer()),
                Unpooled.wrappedBuffer(PositionCodec.encode(change.position()).buffer()));
    }

    static Reply of(TopicEvent<Bytes> event) {
        Change<Bytes> change = event.change();
        if (change != null) {
            return of(change, true);
        }
        return () -> ByteBufPayload.create(
                Unpooled.EMPTY_BUFFER,
                Unpooled.wrappedBuffer(PositionCodec.bookmark(event.position()).buffer()));
    }

    static ByteBuf metadata(long index) {
        return Unpooled.wrappedBuffer(bytes(index));
    }

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
