package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.ClusterId;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** Two clusters whose logs have the same indexes and terms. */
class SessionsOfTwoClustersTest {

    private static final ClusterId FIRST = ClusterId.of(-1, 1);
    private static final ClusterId SECOND = ClusterId.of(1L << 40, 2);

    private final RecipeMachine first = new RecipeMachine();
    private final RecipeMachine second = new RecipeMachine();

    private record Entry(long index, @Nullable ClusterId cluster) implements ApplyContext<RecipeMessage> {

        @Override
        public long term() {
            return 1;
        }

        @Override
        public Instant timestamp() {
            return Instant.EPOCH;
        }

        @Override
        public Optional<ClusterId> clusterId() {
            return Optional.ofNullable(cluster);
        }

        @Override
        public RandomGenerator random() {
            throw new AssertionError("Recipes need no random numbers");
        }

        @Override
        public void emit(RecipeMessage change) {}
    }

    @Test
    void neitherSessionsNorTheirTopicsCollide() {
        SessionRules.Id old = open(first, FIRST);
        SessionRules.Id fresh = open(second, SECOND);

        second.apply(new SessionRules.Close(old), new Entry(6, SECOND));

        assertThat(renews(second, old, SECOND)).isFalse();
        assertThat(renews(second, fresh, SECOND)).isTrue();
        assertThat(ClaimRules.Granted.topicOf(old.index())).isNotEqualTo(ClaimRules.Granted.topicOf(fresh.index()));
        assertThat(old.openedAt()).isEqualTo(5);
    }

    @Test
    void sessionInARestoredStateIsNotRenewed() {
        SessionRules.Id old = open(first, FIRST);

        second.restore(Flux.from(first.snapshot())).block();

        assertThat(renews(second, old, FIRST)).isTrue();
        assertThat(renews(second, old, SECOND)).isFalse();
    }

    @Test
    void sessionFromBeforeTheFirstIdIsNumberedAsInRelease02AndContinues() {
        SessionRules.Id old = open(first, null);

        assertThat(old).isEqualTo(new SessionRules.Id(5, 1));
        assertThat(renews(first, old, FIRST)).isTrue();
    }

    private static SessionRules.Id open(RecipeMachine machine, @Nullable ClusterId cluster) {
        return (SessionRules.Id) machine.apply(new SessionRules.Open(1_000), new Entry(5, cluster));
    }

    private static boolean renews(RecipeMachine machine, SessionRules.Id session, ClusterId cluster) {
        return ((SessionRules.Renewed) machine.apply(new SessionRules.Renew(session), new Entry(7, cluster))).isLive();
    }
}
