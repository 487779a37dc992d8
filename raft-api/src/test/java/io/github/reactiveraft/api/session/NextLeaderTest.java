package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A client that has lost its leader asks the next one as soon as it hears of it. */
class NextLeaderTest {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Cluster cluster = new Cluster();
    private final GatewayClient<Long, Long, Long> client =
            new GatewayClient<>(new Numbers(), cluster, ClientBounds.defaults(), clock, Mono.empty());
    private final List<Long> answers = new ArrayList<>();

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void readIsRepeatedWhenThereIsAnotherLeader() {
        client.read(7L).subscribe(answers::add);

        requireAnswerWithTheNextLeader();
    }

    @Test
    void commandIsSentAgainWhenThereIsAnotherLeader() {
        client.submit(7L).subscribe(answers::add);

        requireAnswerWithTheNextLeader();
    }

    /** Late enough that pauses are long. */
    private void requireAnswerWithTheNextLeader() {
        clock.advanceTimeBy(Duration.ofSeconds(3));
        assertThat(answers).isEmpty();

        cluster.elect("n2", 2);
        clock.advanceTimeBy(Duration.ZERO);

        assertThat(answers).containsExactly(7L);
    }

    private static final class Numbers implements Codecs<Long, Long, Long> {

        @Override
        public Codec<Long> commandCodec() {
            return Codec.int64();
        }

        @Override
        public Codec<Long> queryCodec() {
            return Codec.int64();
        }

        @Override
        public Codec<Long> resultCodec() {
            return Codec.int64();
        }
    }

    /** Echoes each request, once it has its second leader. */
    private static final class Cluster implements QuietGateway {

        private final Sinks.Many<LeaderChange> leaders = Sinks.many().replay().latest();
        private boolean isServing;

        private Cluster() {
            elect("n1", 1);
            isServing = false;
        }

        private void elect(String leader, long term) {
            isServing = true;
            leaders.tryEmitNext(new LeaderChange(term, Optional.of(NodeId.of(leader))));
        }

        private <T> Mono<T> served(T answer) {
            return Mono.defer(() ->
                    isServing ? Mono.just(answer) : Mono.error(new RaftException.Unavailable("n1 leads no more")));
        }

        @Override
        public Mono<Long> openSession() {
            return served(1L);
        }

        @Override
        public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
            return served(command);
        }

        @Override
        public Mono<Bytes> read(Bytes query, ReadMode mode) {
            return served(query);
        }

        @Override
        public Flux<LeaderChange> leaders() {
            return leaders.asFlux();
        }
    }
}
