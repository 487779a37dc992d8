package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.netty.buffer.ByteBuf;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Several commands or linearizable reads in one request, and their results in one answer. Numbers are big-endian. See
 * {@code docs/reference/protocol.md}.
 */
public final class Batch {

    /** Items in one request. */
    public static final int MAX_COUNT = 1_024;

    /** Bytes of one request's data. */
    public static final int MAX_BYTES = 128 * 1024;

    /** Bytes of one answer's data, unless its first item alone takes more. */
    static final int MAX_ANSWER_BYTES = 1024 * 1024;

    private static final byte SUBMIT = 1;
    private static final byte READ = 2;

    private static final byte DONE = 0;
    private static final byte FAILED = 1;
    private static final byte TOO_LARGE = 2;

    private static final int ITEM_HEADER_BYTES = 1 + Integer.BYTES;

    private Batch() {}

    /** The outcome of one item. */
    public sealed interface Answer {

        record Done(Bytes result) implements Answer {}

        /** Failed, or of unknown outcome. The text is a code, a space and a message, as in an application error. */
        record Failed(String text) implements Answer {}

        /** The item may be done, but its result did not fit: the client sends it again, alone. */
        record TooLarge() implements Answer {}
    }

    public static int encodedBytes(BatchItem item) {
        return ITEM_HEADER_BYTES
                + (item.ticket() == null ? 0 : 2 * Long.BYTES)
                + item.payload().length();
    }

    /** Whether an item is small enough to share a request with others. */
    public static boolean isBatchable(BatchItem item) {
        return encodedBytes(item) <= MAX_BYTES / 4;
    }

    /** Encodes items that are {@link #isBatchable batchable}. */
    public static ByteBuf encode(List<BatchItem> items) {
        int length = 0;
        for (BatchItem item : items) {
            length += encodedBytes(item);
        }
        ByteBuf encoded = WireFormat.BUFFERS.buffer(length).writerIndex(length);
        ByteBuffer out = encoded.nioBuffer();
        for (BatchItem item : items) {
            Ticket ticket = item.ticket();
            if (ticket == null) {
                out.put(READ);
            } else {
                out.put(SUBMIT).putLong(ticket.session()).putLong(ticket.packed());
            }
            item.payload().copyTo(out.putInt(item.payload().length()));
        }
        return encoded;
    }

    /**
     * Decodes untrusted items, which share the bytes of the request.
     *
     * @throws RaftException.Rejected if there are none or too many, or one is malformed; then none is executed
     */
    public static List<BatchItem> decode(Bytes data) {
        List<BatchItem> items = new ArrayList<>();
        ByteBuffer in = data.buffer();
        while (in.hasRemaining()) {
            if (items.size() == MAX_COUNT) {
                throw new RaftException.Rejected("A batch takes at most " + MAX_COUNT + " items", null);
            }
            items.add(item(data, in));
        }
        if (items.isEmpty()) {
            throw new RaftException.Rejected("A batch has at least one item", null);
        }
        return items;
    }

    private static BatchItem item(Bytes data, ByteBuffer in) {
        try {
            byte kind = in.get();
            Ticket ticket = switch (kind) {
                case SUBMIT -> Ticket.of(in.getLong(), in.getLong());
                case READ -> null;
                default -> throw new IllegalArgumentException("unknown item type " + kind);
            };
            return new BatchItem(ticket, bytes(data, in));
        } catch (IllegalArgumentException malformed) {
            throw new RaftException.Rejected("Malformed batch: " + malformed.getMessage(), malformed);
        } catch (BufferUnderflowException cutOff) {
            throw new RaftException.Rejected("Malformed batch: it ends within the header of an item", cutOff);
        }
    }

    /** Reads a length and that many bytes from a view of the data. */
    private static Bytes bytes(Bytes data, ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException(length + " bytes announced, but only " + in.remaining() + " left");
        }
        int from = in.position();
        in.position(from + length);
        return data.slice(from, length);
    }

    /**
     * Encodes the outcomes, in the order of the items.
     *
     * @param text describes a failure to the client
     */
    public static ByteBuf encodeAnswers(List<BatchOutcome> outcomes, Function<Throwable, String> text) {
        byte[] kinds = new byte[outcomes.size()];
        Bytes[] contents = new Bytes[kinds.length];
        int length = 0;
        for (int i = 0; i < kinds.length; i++) {
            if (outcomes.get(i) instanceof BatchOutcome.Done done) {
                boolean fits = i == 0 || length + done.result().length() <= MAX_ANSWER_BYTES;
                kinds[i] = fits ? DONE : TOO_LARGE;
                contents[i] = fits ? done.result() : Bytes.empty();
            } else {
                Throwable cause = ((BatchOutcome.Failed) outcomes.get(i)).cause();
                kinds[i] = BatchOutcome.TOO_LARGE.equals(cause) ? TOO_LARGE : FAILED;
                contents[i] = kinds[i] == TOO_LARGE
                        ? Bytes.empty()
                        : Bytes.of(text.apply(cause).getBytes(StandardCharsets.UTF_8));
            }
            length += ITEM_HEADER_BYTES + contents[i].length();
        }
        ByteBuf encoded = WireFormat.BUFFERS.buffer(length).writerIndex(length);
        ByteBuffer out = encoded.nioBuffer();
        for (int i = 0; i < kinds.length; i++) {
            contents[i].copyTo(out.put(kinds[i]).putInt(contents[i].length()));
        }
        return encoded;
    }

    /**
     * Decodes untrusted outcomes, whose results share the bytes of the answer.
     *
     * @return null if they are malformed, or not as many as {@code count}
     */
    public static @Nullable List<Answer> decodeAnswers(Bytes data, int count) {
        List<Answer> answers = new ArrayList<>(count);
        ByteBuffer in = data.buffer();
        try {
            for (int i = 0; i < count; i++) {
                byte kind = in.get();
                Bytes bytes = bytes(data, in);
                answers.add(
                        switch (kind) {
                            case DONE -> new Answer.Done(bytes);
                            case FAILED ->
                                new Answer.Failed(StandardCharsets.UTF_8
                                        .decode(bytes.buffer())
                                        .toString());
                            case TOO_LARGE -> new Answer.TooLarge();
                            default -> throw new IllegalArgumentException("unknown answer type " + kind);
                        });
            }
        } catch (IllegalArgumentException | BufferUnderflowException malformed) {
            return null;
        }
        return in.hasRemaining() ? null : answers;
    }
}
