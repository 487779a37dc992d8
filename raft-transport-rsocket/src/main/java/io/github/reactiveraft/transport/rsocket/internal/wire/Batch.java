package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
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

    private static final int SUBMIT = 1;
    private static final int READ = 2;

    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int TOO_LARGE = 2;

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

    public static int encodedBytes(ClientRequest item) {
        return ITEM_HEADER_BYTES
                + (item.ticket() == null ? 0 : 2 * Long.BYTES)
                + item.data().length();
    }

    /** Encodes items that are {@link #isBatchable batchable}. */
    public static ByteBuf encode(List<ClientRequest> items) {
        int length = items.stream().mapToInt(Batch::encodedBytes).sum();
        ByteBuf out = WireFormat.BUFFERS.buffer(length);
        for (ClientRequest item : items) {
            Ticket ticket = item.ticket();
            if (ticket == null) {
                out.writeByte(READ);
            } else {
                out.writeByte(SUBMIT).writeLong(ticket.session()).writeLong(ticket.packed());
            }
            out.writeInt(item.data().length()).writeBytes(item.data().buffer());
        }
        return out;
    }

    /** Whether this is a small command with a ticket, or a small linearizable read. */
    public static boolean isBatchable(ClientRequest item) {
        boolean isCommand = item.operation() == Operation.SUBMIT && item.ticket() != null;
        boolean isRead = item.operation() == Operation.READ && item.index() < 0;
        return (isCommand || isRead) && encodedBytes(item) <= MAX_BYTES / 4;
    }

    /**
     * Decodes untrusted items.
     *
     * @throws RaftException.Rejected if there are none or too many, or one is malformed; then none is executed
     */
    public static List<ClientRequest> decode(ByteBuf in) {
        List<ClientRequest> items = new ArrayList<>();
        while (in.isReadable()) {
            if (items.size() == MAX_COUNT) {
                throw new RaftException.Rejected("A batch takes at most " + MAX_COUNT + " items", null);
            }
            items.add(item(in));
        }
        if (items.isEmpty()) {
            throw new RaftException.Rejected("A batch has at least one item", null);
        }
        return items;
    }

    private static ClientRequest item(ByteBuf in) {
        try {
            int kind = in.readByte();
            Ticket ticket = switch (kind) {
                case SUBMIT -> Ticket.of(in.readLong(), in.readLong());
                case READ -> null;
                default -> throw new IllegalArgumentException("unknown item type " + kind);
            };
            Operation operation = ticket == null ? Operation.READ : Operation.SUBMIT;
            return new ClientRequest(operation, ticket, -1, bytes(in));
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            throw new RaftException.Rejected("Malformed batch: " + malformed.getMessage(), malformed);
        }
    }

    /** Checks the length before memory is allocated for it. */
    private static Bytes bytes(ByteBuf in) {
        int length = in.readInt();
        if (length < 0 || length > in.readableBytes()) {
            throw new IllegalArgumentException(length + " bytes announced, but only " + in.readableBytes() + " left");
        }
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return Bytes.of(bytes);
    }

    /** Encodes the outcomes, in the order of the items. */
    public static ByteBuf encodeAnswers(Answer[] answers) {
        ByteBuf out = WireFormat.BUFFERS.buffer();
        for (Answer answer : answers) {
            boolean isFirst = out.writerIndex() == 0;
            if (answer instanceof Answer.Done done
                    && (isFirst || out.writerIndex() + done.result().length() <= MAX_ANSWER_BYTES)) {
                out.writeByte(DONE)
                        .writeInt(done.result().length())
                        .writeBytes(done.result().buffer());
            } else if (answer instanceof Answer.Failed failed) {
                byte[] text = failed.text().getBytes(StandardCharsets.UTF_8);
                out.writeByte(FAILED).writeInt(text.length).writeBytes(text);
            } else {
                out.writeByte(TOO_LARGE).writeInt(0);
            }
        }
        return out;
    }

    /**
     * Decodes untrusted outcomes.
     *
     * @return null if they are malformed, or not as many as {@code count}
     */
    public static @Nullable List<Answer> decodeAnswers(ByteBuf in, int count) {
        List<Answer> answers = new ArrayList<>(count);
        try {
            for (int i = 0; i < count; i++) {
                int kind = in.readByte();
                Bytes bytes = bytes(in);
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
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return null;
        }
        return in.isReadable() ? null : answers;
    }
}
