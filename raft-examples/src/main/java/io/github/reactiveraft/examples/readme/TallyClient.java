package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Uses the cluster from another process. */
public final class TallyClient {

    private TallyClient() {}

    /** Connects and adds up a stream of numbers, as fast as the cluster executes them. */
    public static Mono<Long> addAll(Flux<Long> numbers) {
        // snippet: connect
        Mono<RaftClient<Long, String, Long>> connected = RSocketRaftClient.of(new Tally(), "tally")
                .seeds("10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.3:7001")
                .connect();

        return Mono.usingWhen(connected, client -> client.submitAll(numbers).last(), RaftClient::close);
        // end
    }

    /** Adds 5, and tells the user what has become of it. */
    public static Mono<String> add(RaftClient<Long, String, Long> client) {
        // snippet: failure
        return client.submit(5L)
                .map(total -> "The total is " + total)
                .onErrorReturn(RaftException.Unavailable.class, "Nothing was added, so try again later")
                .onErrorReturn(RaftException.OutcomeUnknown.class, "It may have been added");
        // end
    }
}
