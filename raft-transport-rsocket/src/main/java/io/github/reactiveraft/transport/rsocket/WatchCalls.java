package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.rsocket.Payload;
import java.util.function.BiFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Watches one member, until it is lost or removed. */
final class WatchCalls {

    /** Changes that a member sends ahead; they queue there while the connection is slow. */
    private static final int WATCH_DEMAND = 256;

    private final ClusterLinks links;
    private final TiedRequests requests;

    WatchCalls(ClusterLinks links, TiedRequests requests) {
        this.links = links;
        this.requests = requests;
    }

    /** Changes after a position or, if that is empty, from an index on; a negative index means new changes only. */
    Flux<Change<Bytes>> changes(long fromIndex, Bytes position) {
        return stream(ClientRequest.watch(fromIndex, position), PositionCodec::change);
    }

    Flux<TopicEvent<Bytes>> topic(String topic, WatchPosition position) {
        ClientRequest request = ClientRequest.watchTopic(topic, PositionCodec.encode(position));
        return stream(request, PositionCodec::event)
                .onErrorMap(
                        RaftException.Rejected.class,
                        refused -> ClientErrors.withAdvice(refused, requests.prefix(), request.operation()));
    }

    private <T> Flux<T> stream(ClientRequest request, BiFunction<Bytes, Bytes, T> decoder) {
        return requests.tie().stream(Flux.defer(() -> {
            Endpoint target = links.tracker().target().endpoint();
            return links.connection(target)
                    .flatMapMany(open -> open.socket()
                            .requestStream(requests.payload(request))
                            .map(payload -> read(payload, decoder)))
                    .takeUntilOther(links.tracker().members().left(target).then(Mono.error(() -> removed(target))))
                    .limitRate(WATCH_DEMAND)
                    .onErrorMap(failure -> ended(target, failure));
        }));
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
        ClientCalls.reportFailure(links.tracker(), target, known);
        return known.isDefinitelyNotDone()
                ? known
                : new RaftException.Unavailable("The watch has ended: " + known.getMessage());
    }
}
