package io.github.reactiveraft.transport.rsocket.compat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import reactor.core.publisher.Flux;

/**
 * Serves the recipe clients of release 0.2. They take the number of their session for a log index, and watch its grants
 * from there. In a cluster with an id that number is beyond every log, so they would wait for ever. After
 * {@link RaftException.Compacted} they ask for the present index, and watch from that.
 */
public final class ReleasedRecipes {

    private static final String GRANT_TOPICS = "session/";
    private static final long FIRST_SESSION_NUMBER = 1L << 62;

    private ReleasedRecipes() {}

    /** Watches a topic, unless the start is the number of a recipe session. */
    public static Flux<TopicEvent<Bytes>> watch(ClientGateway gateway, String topic, WatchPosition start) {
        return start.index() > FIRST_SESSION_NUMBER && topic.equals(GRANT_TOPICS + (start.index() - 1))
                ? Flux.error(new RaftException.Compacted("The number of a session is no log index: renew it", 1))
                : gateway.watch(topic, start);
    }
}
