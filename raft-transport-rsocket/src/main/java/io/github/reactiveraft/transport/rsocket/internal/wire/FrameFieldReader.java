package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Ticket;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of an untrusted frame in order. Each length is checked against the remaining bytes and its limit
 * before memory is allocated. All values are copied, so nothing refers to the buffer afterwards. Throws no exception
 * but {@link MalformedFrameException}.
 */
public final class FrameFieldReader {

    private final ByteBuf in;
    private final int from;

    /** The end of the header, which has all fields; known once the start is read. Entries may follow. */
    private int headerEnd;

    /** Reads the readable bytes of a buffer, which the caller releases. */
    public FrameFieldReader(ByteBuf in) {
        this.in = in;
        this.from = in.readerIndex();
        this.headerEnd = in.writerIndex();
    }

    /** Reads the start up to its lengths, verifies the checksum, and returns the type. */
    int start() {
        int magic = u8("magic");
        int version = u8("version");
        if (magic != WireFormat.MAGIC) {
            throw new MalformedFrameException("Starts with byte " + magic + ", not " + WireFormat.MAGIC);
        }
        int type = u8("type");
        if (version != WireFormat.VERSION && type != WireFormat.REFUSED) {
            throw new MalformedFrameException(
                    Refused.Reason.VERSION,
                    "Protocol version " + version + " is not known, only " + WireFormat.VERSION
                            + ": run the same release on all members",
                    null);
        }
        int flags = u8("flags");
        headerEnd = from + checkedHeaderLength();
        if (flags != 0) {
            throw new MalformedFrameException("Flags " + flags + " are not known");
        }
        return type;
    }

    private int checkedHeaderLength() {
        require(3 * Integer.BYTES, "checksum and lengths");
        int arrived = in.writerIndex() - from;
        long length = in.getUnsignedIntLE(from + WireFormat.LENGTH_AT);
        long entriesLength = in.getUnsignedIntLE(from + WireFormat.ENTRIES_LENGTH_AT);
        in.skipBytes(3 * Integer.BYTES);
        if (length != arrived) {
            throw new MalformedFrameException(
                    "Frame of " + length + " bytes, but " + arrived + " arrived: it was cut or damaged in transit");
        }
        if (entriesLength > remaining()) {
            throw new MalformedFrameException(
                    "Entries of " + entriesLength + " bytes where " + remaining() + " are left");
        }
        int checksum = in.getIntLE(from + WireFormat.CHECKSUM_AT);
        int headerLength = arrived - (int) entriesLength;
        if (FrameChecksum.of(in, from, headerLength) != checksum) {
            throw new MalformedFrameException("Frame checksum does not match: it was damaged in transit");
        }
        return headerLength;
    }

    int u8(String what) {
        require(1, what);
        return in.readUnsignedByte();
    }

    boolean bool(String what) {
        int value = u8(what);
        if (value > 1) {
            throw new MalformedFrameException(what + " is " + value + ", neither 0 nor 1");
        }
        return value == 1;
    }

    long i64(String what) {
        require(Long.BYTES, what);
        return in.readLongLE();
    }

    /** A number that is never negative, such as a term or an index. */
    long count(String what) {
        long value = i64(what);
        if (value < 0) {
            throw new MalformedFrameException(what + " is negative: " + value);
        }
        return value;
    }

    Incarnation incarnation(String what) {
        long drawn = i64(what);
        long start = i64(what);
        long previous = i64(what);
        try {
            return new Incarnation(drawn, start, previous);
        } catch (IllegalArgumentException e) {
            throw new MalformedFrameException(Refused.Reason.MALFORMED, what + ": " + e.getMessage(), e);
        }
    }

    /** A requested number of bytes, within a limit. */
    int size(int max, String what) {
        require(Integer.BYTES, what);
        long size = in.readUnsignedIntLE();
        if (size > max) {
            throw new MalformedFrameException(what + " is " + size + ", at most " + max);
        }
        return (int) size;
    }

    Ticket ticket() {
        long session = i64("session");
        long packed = i64("sequence");
        try {
            return Ticket.of(session, packed);
        } catch (IllegalArgumentException e) {
            throw new MalformedFrameException(Refused.Reason.MALFORMED, "ticket: " + e.getMessage(), e);
        }
    }

    EntryId entryId(String what) {
        long term = count(what);
        long index = count(what);
        try {
            return new EntryId(term, index);
        } catch (IllegalArgumentException e) {
            throw new MalformedFrameException(Refused.Reason.MALFORMED, what + ": " + e.getMessage(), e);
        }
    }

    /** The name of a cluster or group. It has no control characters, because it will be logged. */
    String name(String what) {
        String name = text(u8(what), what);
        for (int i = 0; i < name.length(); i++) {
            if (Character.isISOControl(name.charAt(i))) {
                throw new MalformedFrameException(what + " has control characters");
            }
        }
        return name;
    }

    String message(String what) {
        require(Short.BYTES, what);
        int length = in.readUnsignedShortLE();
        if (length > WireFormat.MESSAGE_BYTES) {
            throw new MalformedFrameException(what + " of " + length + " bytes, at most " + WireFormat.MESSAGE_BYTES);
        }
        return text(length, what);
    }

    NodeId node(String what) {
        NodeId node = nodeOrNull(what);
        if (node == null) {
            throw new MalformedFrameException(what + " is missing");
        }
        return node;
    }

    /** Returns null for an empty name, which means an unknown node. */
    @Nullable
    NodeId nodeOrNull(String what) {
        String name = text(u8(what), what);
        try {
            return name.isEmpty() ? null : new NodeId(name);
        } catch (IllegalArgumentException e) {
            // The message does not quote the name, which may hold anything.
            throw new MalformedFrameException(Refused.Reason.MALFORMED, what + " is not a valid node id", null);
        }
    }

    /** An element of a list, by its code; codes start with 1. */
    <T> T choice(List<T> choices, String what) {
        int code = u8(what);
        if (code < 1 || code > choices.size()) {
            throw new MalformedFrameException(what + " has the unknown code " + code);
        }
        return choices.get(code - 1);
    }

    /** So many bytes, as a copy. */
    ByteBuffer bytes(int length, String what) {
        require(length, what);
        return ByteBuffer.wrap(copy(length));
    }

    /** The rest of the header, within a limit. */
    Bytes rest(int max, String what) {
        if (remaining() > max) {
            throw new MalformedFrameException(what + " of " + remaining() + " bytes, at most " + max);
        }
        return Bytes.of(copy(remaining()));
    }

    /** The entries after the header, which its checksum does not cover. Nothing may be left of the header. */
    byte[] entries() {
        requireEnd(remaining());
        return copy(in.readableBytes());
    }

    /** Fails if bytes remain. */
    void end() {
        requireEnd(in.readableBytes());
    }

    private static void requireEnd(int remaining) {
        if (remaining > 0) {
            throw new MalformedFrameException(remaining + " bytes too many");
        }
    }

    private byte[] copy(int length) {
        byte[] copy = new byte[length];
        in.readBytes(copy);
        return copy;
    }

    private int remaining() {
        return headerEnd - in.readerIndex();
    }

    private String text(int length, String what) {
        require(length, what);
        byte[] bytes = copy(length);
        String text = new String(bytes, StandardCharsets.UTF_8);
        // Invalid bytes become this character, but so does its own encoding.
        if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))) {
            throw new MalformedFrameException(Refused.Reason.MALFORMED, what + " is not valid UTF-8", null);
        }
        return text;
    }

    private void require(int length, String what) {
        if (remaining() < length) {
            throw new MalformedFrameException(
                    "Ends within " + what + ": " + length + " bytes expected, " + remaining() + " left");
        }
    }
}
