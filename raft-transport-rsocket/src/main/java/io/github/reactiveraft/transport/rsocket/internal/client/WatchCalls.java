package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.transport.rsocket.compat.OlderMembers;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.PositionCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.rsocket.Payload;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Watches one member, until it is lost or removed. */
final class WatchCalls {

    private final ClusterLinks links;
    private final PinnedRequests requests;

    WatchCalls(ClusterLinks links, PinnedRequests requests) {
        this.links = links;
        this.requests = requests;
    }

    /**
     * A client that has not found its cluster yet cannot name its id. If the node refused the watch for that, the
     * client's next commands could overtake it. So the watch begins without an id, and its changes wait until the node
     * has proved to be of the client's cluster.
     */
    Flux<Change<Bytes>> fromNow() {
        ClientRequest request = ClientRequest.watch(-1, Bytes.empty());
        return atTarget(target -> {
            if (links.binding().isSettled()) {
                return watch(target, () -> requests.payload(request), OlderMembers::anyChange);
            }
            Mono<?> proof =
                    links.binding().bound().then(links.reports(target, requests).next());
            return watch(target, () -> request.payload(requests.prefix()), OlderMembers::anyChange)
                    .switchOnFirst((first, all) -> first.hasValue() ? proof.thenMany(all) : all);
        });
    }

    Flux<Change<Bytes>> from(long index) {
        return stream(ClientRequest.watch(index, Bytes.empty()), OlderMembers::anyChange);
    }

    Flux<Change<Bytes>> after(WatchPosition position) {
        ClientRequest request = ClientRequest.watch(position.nextIndex(), PositionCodec.encode(position));
        return OlderMembers.withoutRepeats(stream(request, OlderMembers::anyChange), position);
    }

    Flux<TopicEvent<Bytes>> topic(String topic, WatchPosition position) {
        ClientRequest request = ClientRequest.watchTopic(topic, PositionCodec.encode(position));
        return stream(request, PositionCodec::event)
                .onErrorMap(
                        RaftException.Rejected.class,
                        refused -> ClientErrors.withAdvice(refused, requests.prefix(), request.operation()));
    }

    private <T> Flux<T> stream(ClientRequest request, BiFunction<Bytes, Bytes, T> decoder) {
        return atTarget(target -> links.silent()
                .guard(target, watch(target, () -> requests.payload(request), decoder))
                .onErrorMap(RaftException.OutcomeUnknown.class, silence -> ended(target, silence)));
    }

    private <T> Flux<T> atTarget(Function<Endpoint, Flux<T>> watch) {
        return requests.pin().stream(
                Flux.defer(() -> watch.apply(links.tracker().target().endpoint())));
    }

    private <T> Flux<T> watch(Endpoint target, Supplier<Payload> request, BiFunction<Bytes, Bytes, T> decoder) {
        Flux<T> events = links.connection(target)
                .flatMapMany(open -> open.socket().requestStream(request.get()).map(payload -> read(payload, decoder)));
        return TakeUntil.other(events, links.tracker().members().left(target).then(Mono.error(() -> removed(target))))
                .onErrorMap(failure -> ended(target, failure));
    }

    private static RaftException removed(Endpoint target) {
        return new RaftException.Unavailable(target + " is no member any more, and gets no more changes");
    }

    private static <T> T read(Payload payload, BiFunction<Bytes, Bytes, T> decoder) {
        try {
            return decoder.apply(WireFormat.copyOf(payload.sliceMetadata()), WireFormat.copyOf(payload.sliceData()));
        } finally {
            payload.release();
        }
    }

    private RaftException ended(Endpoint target, Throwable failure) {
        RaftException known = requests.failure(target, failure);
        links.tracker().reportIfMemberFailure(target, known);
        return known.isDefinitelyNotDone()
                ? known
                : new RaftException.Unavailable("The watch has ended: " + known.getMessage());
    }
}
