package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.Sum;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** The rule of {@code docs/operate/regions.md}: an election timeout of three round trips is enough. */
class FarElectionTest {

    private static final int COMMAND_COUNT = 300;

    @ParameterizedTest
    @ValueSource(ints = {150, 300, 600})
    void leaderIsElectedStaysUnderLoadAndFailsOver(int roundTripMillis) {
        Duration roundTrip = Duration.ofMillis(roundTripMillis);
        Duration timeout = roundTrip.multipliedBy(3);
        try (var far = new FarCluster<>(roundTrip, Sum::new, spec -> electionTimeout(spec, timeout))) {
            int leader = far.leaderNumber();
            long term = far.sim.term(leader);
            var follower = far.follower();

            far.await(Flux.interval(Duration.ofMillis(50), far.sim.simulation().scheduler())
                    .take(COMMAND_COUNT, false)
                    .flatMap(tick -> follower.submit(1L), COMMAND_COUNT));

            assertThat(far.sim.isLeader(leader)).isTrue();
            assertThat(far.sim.term(leader)).isEqualTo(term);

            long lostAt = far.sim.simulation().nanos();
            far.sim.disconnect(leader);

            assertThat(far.await(follower.submit(1L))).containsExactly(COMMAND_COUNT + 1L);
            assertThat(Duration.ofNanos(far.sim.simulation().nanos() - lostAt)).isLessThan(roundTrip.multipliedBy(8));
            assertThat(follower.status().term()).isEqualTo(term + 1);
        }
    }

    /** The other times follow as they do for the setting {@code election-timeout}. */
    private static void electionTimeout(ClusterSpec spec, Duration shortest) {
        spec.settings(settings -> settings.timing(shortest.dividedBy(5), shortest, shortest.multipliedBy(2)));
    }
}
