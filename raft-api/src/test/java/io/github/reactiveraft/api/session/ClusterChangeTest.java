package io.github.reactiveraft.api.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What becomes of a client's calls when its gateway tells another cluster id. */
class ClusterChangeTest implements QuietGateway {

    private static final ClusterId FIRST = ClusterId.of(1, 1);
    private static final ClusterId SECOND = ClusterId.of(2, 2);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Sinks.Many<ClusterId> ids = Sinks.many().replay().latest();
    private final List<Long> sessions = new ArrayList<>();
    private final List<Object> outcomes = new ArrayList<>();
    private final GatewayClient<Long, Long, Long> client = new GatewayClient<>(
            new Numbers(Codec.int64(), Codec.int64(), Codec.int64()),
            this,
            ClientBounds.defaults(),
            clock,
            Mono.empty());
    private @Nullable Mono<Bytes> answer;
    private long lastSession;

    private record Numbers(Codec<Long> commandCodec, Codec<Long> queryCodec, Codec<Long> resultCodec)
            implements Codecs<Long, Long, Long> {}

    @AfterEach
    void stop() {
        clock.dispose();
    }

    @Test
    void commandsInFlightEndAsUnknownAndAreNotSentAgain() {
        ids.tryEmitNext(FIRST).orThrow();
        submit(Mono.never());
        submit(Mono.error(new RaftException.OutcomeUnknown("lost", null)));

        answer = null;
        ids.tryEmitNext(SECOND).orThrow();
        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(outcomes).hasSize(2).hasOnlyElementsOfType(RaftException.OutcomeUnknown.class);
        assertThat(sessions).containsExactly(1L, 1L);
    }

    @Test
    void commandThatWasNotExecutedContinuesInANewSession() {
        ids.tryEmitNext(FIRST).orThrow();
        submit(Mono.error(new RaftException.Unavailable("no leader")));

        answer = null;
        ids.tryEmitNext(SECOND).orThrow();
        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(outcomes).containsExactly(7L);
        assertThat(sessions).containsExactly(1L, 2L);
    }

    @Test
    void firstIdChangesNothingAndTheSecondEndsWatches() {
        List<ClusterId> told = new ArrayList<>();
        client.clusterIds().subscribe(told::add);
        client.watch(1).subscribe(outcomes::add, outcomes::add);
        submit(null);

        ids.tryEmitNext(FIRST).orThrow();
        submit(null);
        ids.tryEmitNext(SECOND).orThrow();

        assertThat(told).containsExactly(FIRST, SECOND);
        assertThat(sessions).containsExactly(1L, 1L);
        assertThat(outcomes).hasSize(3).startsWith(7L, 7L).last().isInstanceOf(RaftException.ForeignPosition.class);
    }

    private void submit(@Nullable Mono<Bytes> scripted) {
        answer = scripted;
        client.submit(7L).subscribe(outcomes::add, outcomes::add);
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return ids.asFlux();
    }

    @Override
    public Mono<Long> openSession() {
        return Mono.fromSupplier(() -> ++lastSession);
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        sessions.add(requireNonNull(ticket).session());
        return answer == null ? Mono.just(command) : answer;
    }
}
