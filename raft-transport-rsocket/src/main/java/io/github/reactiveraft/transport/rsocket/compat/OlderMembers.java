package io.github.reactiveraft.transport.rsocket.compat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ErasureCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.PositionCodec;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.function.Tuple2;

/** What a remote client does for members of earlier releases. A prefix is the start of the client's routes. */
public final class OlderMembers {

    private OlderMembers() {}

    /** Decodes a change like {@link PositionCodec#change}, or one of release 0.1, whose metadata is only its index. */
    public static Change<Bytes> anyChange(Bytes metadata, Bytes value) {
        if (metadata.length() != Long.BYTES) {
            return PositionCodec.change(metadata, value);
        }
        long index = metadata.buffer().getLong();
        return new Change<>(index, value, new WatchPosition(index, 0, 0, 0, 0));
    }

    /** A member of release 0.1 knows only indexes, so it sends the command's earlier changes again. */
    public static Flux<Change<Bytes>> withoutRepeats(Flux<Change<Bytes>> changes, WatchPosition after) {
        int seenCount = after.isWhole() ? 0 : after.count();
        return changes.index()
                .skipWhile(next ->
                        next.getT1() < seenCount && next.getT2().position().count() == 0)
                .map(Tuple2::getT2);
    }

    /** A member of release 0.1 does not know the route. While there is one, no other version is in force. */
    public static Mono<CommandVersions> orFirstVersion(Mono<CommandVersions> told, String prefix) {
        return told.onErrorReturn(failure -> ClientErrors.isUnknownRoute(failure, prefix), CommandVersions.parse("1"));
    }

    /**
     * Decodes an answer like {@link ErasureCodec#decode}, or one of release 0.6, whose first line has three fields.
     * Such a member keeps its changes for watches, and asks no other host.
     */
    public static Erasure anyErasure(String text) {
        String first = text.lines().findFirst().orElse("");
        if (first.split(" ", -1).length != 3) {
            return ErasureCodec.decode(text);
        }
        String leftover = "Its release keeps removed data for watches, and in the journal of a host: upgrade it";
        return ErasureCodec.decode(Fields.line(first, Set.of()) + text.substring(first.length()) + "\n"
                + Fields.line("leftover", Fields.escape(leftover)));
    }

    /** A node that does not know a route lists those that it knows. */
    public static boolean knowsNoIds(RaftException failure, String prefix) {
        return ClientErrors.isUnknownRoute(failure, prefix)
                && ReleasedTexts.routesOf(failure).stream()
                        .noneMatch(known -> known.operations().contains(ClientRequest.Operation.IDENTITY.route()));
    }
}
