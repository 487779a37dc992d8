package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.util.function.Tuple2;

/** A follower in another region takes 100 commands of 10 KB a second, while other traffic delays its wide link. */
@Tag("slow")
class VaryingDelayTest {
    private static final int STEP_MILLIS = 20;

    record Store(String text) implements Command<Long> {}

    private static final Table<Integer, String> TEXTS = Table.of("texts", Integer.class, String.class);
    private static final Service SERVICE = Service.named("texts")
            .table(TEXTS)
            .command(Store.class, (store, tx) -> {
                tx.put(TEXTS, 0, store.text());
                return tx.index();
            })
            .build();

    @ParameterizedTest(name = "{0}: a swell of {1} ms in {2} ms, and a jitter of {3} ms")
    @CsvSource(textBlock = """
            FOLLOWER, 200, 1000,   0
            FOLLOWER, 400, 3000,   0
            FOLLOWER, 150,  300,   0
            FOLLOWER,   0, 1000, 250
            REMOTE,   200, 1000,   0
            LEADER,   200, 1000,   0
            LEADER,     0, 1000, 200
            """)
    void commandTakesLittleMoreThanTheDelay(String place, long swell, long period, long jitter) {
        try (var far =
                new FarCluster<>(Duration.ofMillis(70), SERVICE::machine, spec -> spec.handOverWhenSlow(false))) {
            NodeId leader = far.sim.id(far.leaderNumber());
            NodeId follower = far.sim.id(far.followerNumber());
            // The leader's commits need one of its two followers.
            List<NodeId> delayed = place.equals("LEADER")
                    ? List.of(follower, far.sim.id((far.leaderNumber() + 2) % 3))
                    : List.of(follower);
            Scheduler timers = far.sim.simulation().scheduler();
            Flux.interval(Duration.ofSeconds(3), Duration.ofMillis(STEP_MILLIS), timers)
                    .map(step -> Duration.ofMillis(swell * (step * STEP_MILLIS % period) / period))
                    .subscribe(delay -> delayed.forEach(
                            from -> far.sim.network().link(from, leader).slow(delay, Duration.ofMillis(jitter))));
            ServiceClient client = ServiceClient.of(
                    switch (place) {
                        case "LEADER" -> far.leader();
                        case "FOLLOWER" -> far.follower();
                        default -> far.sim.network().client(SERVICE.machine(), NodeId.of("c2"), List.of(follower));
                    },
                    timers);
            Store store = new Store("x".repeat(10_000));

            List<Long> millis = far.await(Flux.interval(Duration.ofMillis(10), timers)
                    .take(1_400, false)
                    .flatMapSequential(tick -> client.submit(store).elapsed(timers), 1_400)
                    .skip(800)
                    .map(Tuple2::getT1)
                    .sort());

            assertThat(millis.get(millis.size() * 9 / 10)).isLessThan((140 + swell + jitter) * 5 / 4);
        }
    }
}
