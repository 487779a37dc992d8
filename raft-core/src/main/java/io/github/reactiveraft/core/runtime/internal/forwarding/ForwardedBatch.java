package io.github.reactiveraft.core.runtime.internal.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The bytes of several commands that a follower forwards, and of their outcomes; see {@code wire-format.md}. */
public final class ForwardedBatch {

    static final int MAX_COUNT = 1_024;
    static final int MAX_BYTES = 128 * 1024;

    private static final byte DONE = 0;
    private static final byte FAILED = 1;
    private static final byte TOO_LARGE = 2;

    private ForwardedBatch() {}

    /** Encodes a batch. Each command takes fewer bytes in it than {@link ForwardedCommand#byteCount} says. */
    static Bytes encode(List<ForwardedCommand> commands) {
        int length = 0;
        for (ForwardedCommand command : commands) {
            length += 2 * Long.BYTES + Integer.BYTES + command.payload().length();
        }
        ByteBuffer out = ByteBuffer.allocate(length);
        for (ForwardedCommand command : commands) {
            Ticket ticket = Objects.requireNonNull(command.ticket());
            put(out.putLong(ticket.session()).putLong(ticket.packed()), command.payload());
        }
        return Bytes.of(out.array());
    }

    /** Throws {@link RaftException.Rejected} if the bytes are malformed. */
    public static List<BatchItem> decode(Bytes data) {
        List<BatchItem> commands = new ArrayList<>();
        ByteBuffer in = data.buffer();
        try {
            while (in.hasRemaining() && commands.size() < MAX_COUNT) {
                commands.add(new BatchItem(Ticket.of(in.getLong(), in.getLong()), next(data, in)));
            }
        } catch (IllegalArgumentException | BufferUnderflowException malformed) {
            throw new RaftException.Rejected("The batch of commands is malformed: " + malformed, malformed);
        }
        if (in.hasRemaining()) {
            throw new RaftException.Rejected("A batch takes at most " + MAX_COUNT + " commands", null);
        }
        return commands;
    }

    /** Results beyond {@code maxAnswerBytes} are left out, and the follower fetches each of them alone. */
    public static Bytes encodeOutcomes(List<BatchOutcome> outcomes, int maxAnswerBytes) {
        byte[] kinds = new byte[outcomes.size()];
        Bytes[] contents = new Bytes[kinds.length];
        int length = 0;
        for (int i = 0; i < kinds.length; i++) {
            if (outcomes.get(i) instanceof BatchOutcome.Failed failed) {
                kinds[i] = BatchOutcome.TOO_LARGE.equals(failed.cause()) ? TOO_LARGE : FAILED;
                contents[i] = kinds[i] == FAILED ? encodeFailure(failed.cause()) : Bytes.empty();
            } else {
                contents[i] = ((BatchOutcome.Done) outcomes.get(i)).result();
            }
            if (kinds[i] == DONE && length + contents[i].length() > maxAnswerBytes) {
                kinds[i] = TOO_LARGE;
                contents[i] = Bytes.empty();
            }
            length += 1 + Integer.BYTES + contents[i].length();
        }
        ByteBuffer out = ByteBuffer.allocate(length);
        for (int i = 0; i < kinds.length; i++) {
            put(out.put(kinds[i]), contents[i]);
        }
        return Bytes.of(out.array());
    }

    /** Throws {@link RaftException.OutcomeUnknown} if the bytes are malformed. */
    static List<BatchOutcome> decodeOutcomes(NodeId leader, Bytes data, int count) {
        List<BatchOutcome> outcomes = new ArrayList<>(count);
        ByteBuffer in = data.buffer();
        try {
            for (int i = 0; i < count; i++) {
                byte kind = in.get();
                Bytes content = next(data, in);
                outcomes.add(
                        switch (kind) {
                            case DONE -> new BatchOutcome.Done(content);
                            case FAILED ->
                                new BatchOutcome.Failed(ForwardedAnswers.failure(leader, decodeFailure(content)));
                            case TOO_LARGE -> new BatchOutcome.Failed(BatchOutcome.TOO_LARGE);
                            default -> throw new IllegalArgumentException("unknown outcome " + kind);
                        });
            }
        } catch (IllegalArgumentException | BufferUnderflowException malformed) {
            throw new RaftException.OutcomeUnknown(leader + " sent an unreadable answer", malformed);
        }
        return outcomes;
    }

    /** Encodes a failure as four lines, with the fields of the answer that a command would get if it came alone. */
    private static Bytes encodeFailure(Throwable cause) {
        Forwarded answer = ForwardedAnswers.failed(
                cause instanceof RaftException known
                        ? known
                        : new RaftException.OutcomeUnknown("The leader failed to answer: " + cause, cause));
        NodeId hint = answer.leader();
        return Bytes.of(String.join(
                        "\n",
                        answer.outcome().name(),
                        hint == null ? "" : hint.value(),
                        text(answer.payload()),
                        answer.message())
                .getBytes(UTF_8));
    }

    private static Forwarded decodeFailure(Bytes content) {
        String[] lines = text(content).split("\n", 4);
        if (lines.length < 4) {
            throw new IllegalArgumentException("a failure has " + lines.length + " lines");
        }
        return new Forwarded(
                Forwarded.Outcome.valueOf(lines[0]),
                Bytes.of(lines[2].getBytes(UTF_8)),
                lines[3],
                lines[1].isEmpty() ? null : NodeId.of(lines[1]));
    }

    private static String text(Bytes bytes) {
        return UTF_8.decode(bytes.buffer()).toString();
    }

    private static void put(ByteBuffer out, Bytes content) {
        content.copyTo(out.putInt(content.length()));
    }

    /** Reads a length and that many bytes from a view of the data. */
    private static Bytes next(Bytes data, ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException(length + " bytes announced, but only " + in.remaining() + " left");
        }
        int from = in.position();
        in.position(from + length);
        return data.slice(from, length);
    }
}
