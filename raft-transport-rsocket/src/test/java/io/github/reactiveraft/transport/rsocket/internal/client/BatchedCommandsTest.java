package io.github.reactiveraft.transport.rsocket.internal.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

/** A client's batched commands, against a scripted gateway. */
class BatchedCommandsTest {

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final ScriptedGateway gateway = new ScriptedGateway(7);

    @AfterEach
    void close() {
        clients.close();
        peers.close();
    }

    /** Two commands are in flight, so the rest goes out as one request. */
    @Test
    void concurrentCommandsAreBatchedAndAnsweredIndividually() {
        Sinks.Empty<Void> held = Sinks.empty();
        gateway.submitting((ticket, command) -> switch (Codec.utf8().decode(command.buffer())) {
            case "0", "1" -> held.asMono().thenReturn(command);
            case "3" -> Mono.error(new Rejected("not this one", null));
            case "5" -> Mono.just(Bytes.of(new byte[2 * 1024 * 1024]));
            default -> Mono.just(command);
        });
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(peers.start("n1", gateway)));
        Flux<String> outcomes = Flux.range(0, 8)
                .flatMapSequential(i -> client.submit(Integer.toString(i))
                        .map(result -> result.length() > 10 ? "large" : result)
                        .onErrorResume(Rejected.class, refused -> Mono.just("refused")));

        StepVerifier.create(outcomes.doOnSubscribe(subscribed -> Flux.interval(Duration.ofMillis(10))
                        .takeUntil(tick -> gateway.tickets.size() >= 2)
                        .doOnComplete(held::tryEmitEmpty)
                        .subscribe()))
                .expectNext("0", "1", "2", "refused", "4", "large", "6", "7")
                .expectComplete()
                .verify(Peers.SOON);

        assertThat(gateway.tickets).as("large result requested again").hasSize(9);
        assertThat(gateway.tickets).doesNotContainNull();
    }

    /** The request itself is repeated after the first of these, and only the session repeats it after the second. */
    static List<RaftException> refusals() {
        return List.of(new RaftException.Overloaded("not now"), new Rejected("not you", null));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void commandWhoseLargeResultCannotBeFetchedKeepsItsTicket(RaftException refusal) {
        Sinks.Empty<Void> held = Sinks.empty();
        List<Long> sequencesOfLarge = new CopyOnWriteArrayList<>();
        gateway.submitting((ticket, command) -> {
            String text = Codec.utf8().decode(command.buffer());
            if (!text.equals("3")) {
                return held.asMono().thenReturn(command);
            }
            sequencesOfLarge.add(requireNonNull(ticket).sequence());
            return sequencesOfLarge.size() == 2 ? Mono.error(refusal) : Mono.just(Bytes.of(new byte[2 * 1024 * 1024]));
        });
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(peers.start("n1", gateway)));

        StepVerifier.create(Flux.range(0, 4).flatMap(i -> client.submit(Integer.toString(i))))
                .then(held::tryEmitEmpty)
                .expectNextCount(4)
                .expectComplete()
                .verify(Peers.SOON);

        assertThat(sequencesOfLarge).containsExactly(4L, 4L, 4L);
    }
}
