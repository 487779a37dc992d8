package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Calls wait while a service answers that it is busy, as during a migration. */
class BusyServiceTest {

    record Touch() implements Command<Integer> {}

    record Other() implements Command<Integer> {}

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ServiceClient client = ServiceClient.of(new BusyClient(), time);
    private final List<Integer> stackDepths = new ArrayList<>();
    private String servedType = "none";
    private int sentCount;

    @Test
    void anHourOfWaitingCostsOneProbeAndGrowsNoStack() {
        for (int command = 0; command < 100; command++) {
            client.submit(new Touch()).subscribe(result -> stackDepths.add(new Throwable().getStackTrace().length));
        }

        time.advanceTimeBy(Duration.ofHours(1));
        assertThat(sentCount).isEqualTo(2 * 100 + 5 * 3_600 - 1);

        servedType = "Touch";
        time.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(stackDepths).hasSize(100).allMatch(depth -> depth < 500);
    }

    @Test
    void commandDoesNotWaitForTheMigrationOfAnotherTable() {
        Flux.range(0, 100).flatMap(each -> client.submit(new Touch())).subscribe();
        CompletableFuture<Integer> other = client.submit(new Other()).toFuture();
        client.submit(new Touch()).subscribe();
        time.advanceTimeBy(Duration.ofSeconds(1));

        servedType = "Other";
        time.advanceTimeBy(Duration.ofMillis(200));

        assertThat(other).isCompletedWithValue(1);
    }

    private final class BusyClient implements RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> {

        @Override
        public Mono<ServiceMessage> submit(ServiceMessage command) {
            return Mono.<ServiceMessage>fromSupplier(() ->
                            command.json().contains(servedType) ? Outcomes.result(new byte[] {'1'}) : Outcomes.BUSY)
                    .doOnNext(sent -> sentCount++);
        }

        @Override
        public Mono<ServiceMessage> read(ServiceMessage query, ReadMode mode) {
            return Mono.never();
        }

        @Override
        public Flux<Change<ServiceMessage>> watch() {
            return Flux.never();
        }

        @Override
        public Flux<Change<ServiceMessage>> watch(long fromIndex) {
            return Flux.never();
        }

        @Override
        public Flux<LeaderChange> leaders() {
            return Flux.never();
        }

        @Override
        public Mono<Void> close() {
            return Mono.empty();
        }
    }
}
