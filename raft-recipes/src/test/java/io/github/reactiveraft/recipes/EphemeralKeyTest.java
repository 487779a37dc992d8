package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.TransactionRules.Commit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class EphemeralKeyTest extends RecipesFixture {

    private ReplicatedMap<String> own;
    private ReplicatedMap<String> other;

    @BeforeEach
    void makeMaps() {
        own = first.recipes.map("m", Codec.utf8());
        other = second.recipes.map("m", Codec.utf8());
    }

    @Test
    void aKeyLastsAsLongAsItsProcessAndWatchersAreTold() {
        await(own.putEphemeral("k", "v"));
        List<MapChange<String>> seen = inBackground(other.watch());
        cluster.advance(TIMEOUT.multipliedBy(2));
        verify(other.putEphemeralIfAbsent("k", "w")).verifyComplete();

        first.threads.pause();
        cluster.advance(TIMEOUT.plus(SECOND));

        assertThat(seen)
                .extracting(MapChange::value, MapChange::isExpired)
                .containsExactly(tuple(Optional.of("v"), false), tuple(Optional.empty(), true));
        assertThat(await(other.putEphemeralIfAbsent("k", "w"))).isPositive();
    }

    @Test
    void anyLaterWriteTakesTheKeyFromItsSession() {
        run(Flux.just("plain", "taken", "removed", "moved", "left").concatMap(key -> own.putEphemeral(key, "old")));
        await(other.put("plain", "new"));
        await(other.putEphemeral("taken", "new"));
        await(other.remove("removed"));
        await(second.recipes.transaction().put(other, "moved", "new").commit());
        List<MapChange<String>> seen = inBackground(other.watch(present -> Flux.empty()));

        run(first.recipes.close());
        settle();

        assertThat(seen).map(MapChange::key).containsExactly("left");
        run(second.recipes.close().then(other.remove("plain")).then(other.remove("moved")));
        assertThat(await(third.recipes.admin().usage()).usedBytes()).isZero();
    }

    @Test
    void theKeyOfARevokedSessionStaysUntilItsOwnerMustKnowAndANewOneGetsANewSession() {
        await(own.putEphemeral("old", ""));
        first.watches.pause();
        revokeTheSession();

        await(own.putEphemeral("new", ""));

        assertThat(await(other.size())).isEqualTo(2);
        cluster.advance(TIMEOUT.plus(SECOND));
        verify(other.entries().map(Map.Entry::getKey)).expectNext("new").verifyComplete();
    }

    @Test
    void aKeptKeyMovesToTheNextSessionWithoutAGapAndGoesWithItsSubscriber() {
        List<MapChange<String>> seen = inBackground(other.watch());
        List<Long> versions = new ArrayList<>();
        Disposable keeping = own.keepEphemeral("k", "v").subscribe(versions::add);
        settle();

        revokeTheSession();
        cluster.advance(TIMEOUT.multipliedBy(2));
        assertThat(seen).hasSize(2).map(MapChange::version).isEqualTo(versions);

        keeping.dispose();
        settle();
        verify(other.get("k")).verifyComplete();
    }

    @Test
    void aKeptKeyIsWrittenAgainAlsoIfItsSubscriberAsksForNoMoreVersions() {
        inBackground(own.keepEphemeral("k", "v").concatMap(version -> Mono.never()));

        for (int loss = 0; loss < 3; loss++) {
            revokeTheSession();
            cluster.advance(TIMEOUT.plus(SECOND));

            verify(other.get("k")).expectNextCount(1).verifyComplete();
        }
    }

    @Test
    void aKeptKeyThatIsReplacedAtAnyMomentEndsWithTheNewValue() {
        await(own.putEphemeral("session", ""));
        for (int millis = 0; millis < 40; millis++) {
            Disposable old = own.keepEphemeral("k", "old").subscribe();
            cluster.advance(Duration.ofMillis(millis));
            old.dispose();
            Disposable next = own.keepEphemeral("k", "new").subscribe();
            settle();

            assertThat(await(other.get("k")).value()).isEqualTo("new");
            next.dispose();
            settle();
            verify(other.get("k")).verifyComplete();
        }
    }

    @Test
    void aDelayedWriteOfAKeptKeyDoesNotTakeItBack() {
        await(own.putEphemeral("session", ""));
        first.answers.pause();
        Disposable old = own.keepEphemeral("k", "old").subscribe();
        settle();
        first.requests.pause();
        first.answers.resume();
        settle();
        old.dispose();

        await(other.putEphemeral("k", "new"));
        first.requests.resume();
        settle();

        assertThat(await(other.get("k")).value()).isEqualTo("new");
    }

    @Test
    void aKeptKeyEndsWhenANewSessionWouldNotHelp() {
        verify(own.keepEphemeral("k", "").concatMap(version -> first.recipes.close()))
                .verifyError(RaftException.Closed.class);
        second.mayRead = false;
        verify(other.keepEphemeral("k", "").then()).verifyError(RaftException.Denied.class);
    }

    @Test
    void theKeysOfARestoredStateEndWithTheirSession() {
        HandFedMachine state = new HandFedMachine();
        state.cluster = Optional.of(ClusterId.of(1L << 40, 1));
        SessionRules.Id session = state.apply(new SessionRules.Open(1_000));
        state.apply(bind(session, 0, 1));

        state.machine.restore(Flux.from(state.machine.snapshot())).block();
        state.cluster = Optional.of(ClusterId.of(2L << 40, 2));

        assertThat(state.apply(bind(session, 1, 2)).value()).isEqualTo(Commit.NO_SESSION);
        state.pass(1_000);
        state.apply(new MessageTypes.Tick());
        assertThat(state.changes).containsExactly(new MapRules.Removed("m", "k0", true));
        assertThat(state.machine.digest()).isEqualTo(new RecipeMachine().digest());
    }

    @Test
    void aSessionAtItsLimitCanRewriteItsKeysButGetsNoMore() {
        HandFedMachine state = new HandFedMachine();
        SessionRules.Id session = state.apply(new SessionRules.Open(1_000));
        for (int from = 0; from < Limits.KEYS_PER_SESSION; from += 1_000) {
            state.apply(bind(session, from, from + 1_000));
        }

        assertThat(state.applyOrRefuse(bind(session, 9_999, 10_001))).asString().contains("10001 ephemeral keys");
        assertThat(state.changes).isEmpty();
        assertThat(state.apply(bind(session, 9_998, 10_000)).value()).isPositive();
    }

    private void revokeTheSession() {
        RecipeAdmin admin = third.recipes.admin();
        await(admin.sessions().single().flatMap(session -> admin.revokeSession(session.id())));
    }

    private static Commit bind(SessionRules.Id session, int from, int before) {
        return new Commit(
                session,
                List.of(),
                List.of(),
                IntStream.range(from, before)
                        .<TransactionRules.Write>mapToObj(
                                n -> new TransactionRules.Put("m", "k" + n, EncodedValue.EMPTY, 0, true))
                        .toList());
    }
}
