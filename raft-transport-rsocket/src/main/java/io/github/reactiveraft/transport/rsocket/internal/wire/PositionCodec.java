package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.TopicEvent;
import java.nio.ByteBuffer;

/** Encodes the position of a change, big-endian. Clients need to understand only the index at its start. */
public final class PositionCodec {

    private static final int LENGTH = 3 * Long.BYTES + 2 * Integer.BYTES;

    private PositionCodec() {}

    public static Bytes encode(WatchPosition position) {
        return Bytes.of(ByteBuffer.allocate(LENGTH)
                .putLong(position.index())
                .putInt(position.count())
                .putInt(position.total())
                .putLong(position.term())
                .putLong(position.timestamp())
                .array());
    }

    /** Throws {@link RaftException.Rejected} if it is malformed. */
    public static WatchPosition decode(Bytes encoded) {
        ByteBuffer in = encoded.buffer();
        if (in.remaining() != LENGTH) {
            throw new RaftException.Rejected("A position has " + LENGTH + " bytes, not " + in.remaining(), null);
        }
        try {
            return new WatchPosition(in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong());
        } catch (IllegalArgumentException malformed) {
            throw new RaftException.Rejected("Malformed position: " + malformed.getMessage(), malformed);
        }
    }

    /** Decodes a change. */
    public static Change<Bytes> change(Bytes metadata, Bytes value) {
        WatchPosition position = decode(metadata);
        return new Change<>(position.index(), value, position);
    }

    /** A bookmark has one more byte than a position: empty data could be a change. */
    public static Bytes bookmark(WatchPosition position) {
        return Bytes.of(
                ByteBuffer.allocate(LENGTH + 1).put(encode(position).buffer()).array());
    }

    /** Decodes a change of a topic, or a bookmark. */
    public static TopicEvent<Bytes> event(Bytes metadata, Bytes value) {
        if (metadata.length() == LENGTH + 1) {
            byte[] position = new byte[LENGTH];
            metadata.buffer().get(position);
            return TopicEvent.bookmark(decode(Bytes.of(position)));
        }
        return TopicEvent.of(change(metadata, value));
    }
}
