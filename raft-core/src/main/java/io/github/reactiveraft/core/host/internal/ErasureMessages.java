package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.session.Fields;
import java.util.List;

/**
 * The question with which a leader has another host erase its group, and the answer; see
 * {@code docs/internals/wire-format.md}. The decoders throw {@link IllegalArgumentException}, and ignore further
 * fields.
 */
final class ErasureMessages {

    /** Its type as a {@link PeerMessage} of the catalog's group. */
    static final int TYPE = 'E';

    /** An answer must fit into a message. The next erasure names the others. */
    private static final int MAX_LEFTOVERS = 20;

    record Request(ClusterId cluster, String group) {}

    /** @param hasReplica whether the host has erased nothing yet, because it still has a replica of the group */
    record Answer(boolean hasReplica, List<String> leftovers) {}

    private ErasureMessages() {}

    static PeerMessage encode(Request request) {
        return new PeerMessage(TYPE, line(request.cluster(), request.group()));
    }

    static Bytes encode(Answer answer) {
        return line(
                answer.hasReplica(),
                answer.leftovers().stream()
                        .limit(MAX_LEFTOVERS)
                        .map(Fields::escape)
                        .toList());
    }

    static Request request(Bytes bytes) {
        Fields in = fields(bytes);
        return new Request(ClusterId.parse(in.text()), in.text());
    }

    static Answer answer(Bytes bytes) {
        Fields in = fields(bytes);
        return new Answer(in.flag(), List.copyOf(in.set(Fields::unescape)));
    }

    private static Bytes line(Object... fields) {
        return Bytes.of(Codec.utf8().encode(Fields.line(fields)));
    }

    private static Fields fields(Bytes bytes) {
        return new Fields(Codec.utf8().decode(bytes.buffer()));
    }
}
