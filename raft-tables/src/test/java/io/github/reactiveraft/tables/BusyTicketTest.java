package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.session.GatewayClient;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A service's command gets a new ticket only when the replicas have recorded that the last one did nothing. */
class BusyTicketTest {

    record Touch() implements Command<Integer> {}

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final Set<Ticket> tickets = new LinkedHashSet<>();
    private Mono<ServiceMessage> answer = Mono.just(Outcomes.BUSY);

    @Test
    void busyAnswerUsesUpTheTicketButAnOverloadDoesNotHoweverLongItLasts() {
        ServiceClient client = ServiceClient.of(
                new GatewayClient<>(
                        ServiceMessage.codecs(), new Cluster(), ClientBounds.defaults(), time, Mono.empty()),
                time);
        CompletableFuture<Integer> result = client.submit(new Touch()).toFuture();

        answer = Mono.error(() -> new RaftException.Overloaded("is full"));
        time.advanceTimeBy(Duration.ofMinutes(1));
        answer = Mono.just(Outcomes.result(new byte[] {'1'}));
        time.advanceTimeBy(Duration.ofSeconds(2));

        assertThat(result).isCompletedWithValue(1);
        assertThat(tickets).containsExactly(new Ticket(1, 1, 0), new Ticket(1, 2, 0));
    }

    private final class Cluster implements ClientGateway {

        @Override
        public Mono<Long> openSession() {
            return Mono.just(1L);
        }

        @Override
        public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
            tickets.add(Objects.requireNonNull(ticket));
            return answer.map(
                    message -> Bytes.of(ServiceMessage.codecs().resultCodec().encode(message)));
        }

        @Override
        public Mono<Bytes> read(Bytes query, ReadMode mode) {
            return Mono.never();
        }

        @Override
        public Flux<Change<Bytes>> watch() {
            return Flux.never();
        }

        @Override
        public Flux<Change<Bytes>> watch(long fromIndex) {
            return Flux.never();
        }

        @Override
        public Flux<LeaderChange> leaders() {
            return Flux.never();
        }
    }
}
