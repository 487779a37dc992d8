package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of command version 2 that depend on the exact time or size. */
class RulesTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final PermitRules.Permits LOCK = PermitRules.Permits.of("lock/x", 1, 1, "");

    private final HandFedMachine state = new HandFedMachine();

    @Test
    void aJumpOfTheTimeWithANewLeaderDoesNotPassARevokedLockOn() {
        SessionRules.Id holder = open();
        SessionRules.Id waiter = open();
        Stream.of(holder, waiter).forEach(session -> state.apply(new ClaimRules.Acquire(session, 1, LOCK, true)));
        state.apply(new RevocationRules.RevokeHolders(LOCK.name(), 0));

        state.term++;
        state.pass(DAY);

        assertThat(state.apply(new SessionRules.Renew(waiter)).held()).isEmpty();
        state.pass(750);
        assertThat(state.apply(new SessionRules.Renew(waiter)).held()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, 100", "true, 750"})
    void aNewLeaderLeavesASessionWhatItHadLeftUnlessItWasRestored(boolean isRestored, long leftMillis) {
        state.cluster = Optional.of(ClusterId.of(1 << 20, 1));
        open();
        state.pass(900);
        state.apply(new MessageTypes.Tick());

        state.term++;
        state.pass(DAY);
        state.cluster = isRestored ? Optional.of(ClusterId.of(2 << 20, 2)) : state.cluster;
        state.apply(new MessageTypes.Tick());

        assertThat(state.ask(new SessionInspectionRules.ListSessions(0)).sessions())
                .extracting(SessionInspectionRules.SessionView::leftMillis)
                .containsExactly(leftMillis);
    }

    /** It would take many minutes if each claim counted the holds before it. */
    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anOwnerCanHoldALockAsOftenAsItsSessionHasLeases() {
        SessionRules.Id holder = open();

        assertThat(IntStream.rangeClosed(1, Limits.CLAIMS_PER_SESSION)
                        .mapToObj(id -> state.apply(new ClaimRules.Acquire(holder, id, LOCK.ownedBy("job"), false)))
                        .distinct())
                .containsExactly(new MessageTypes.Numeric(2));
    }

    @Test
    void theSuccessorOfAnEndedSessionSharesNoTokenWithIt() {
        SessionRules.Id expiring = open();
        state.pass(500);
        SessionRules.Id ended = open();
        SessionRules.Id next = open();
        Stream.of(expiring, ended, next)
                .forEach(session -> state.apply(new ClaimRules.Acquire(session, 1, LOCK, true)));
        state.pass(500);

        state.apply(new RevocationRules.RevokeSession(ended.index(), true));

        assertThat(state.changes)
                .map(ClaimRules.Granted.class::cast)
                .filteredOn(grant -> grant.token() > 0)
                .extracting(ClaimRules.Granted::session)
                .containsExactly(next.index());
    }

    @Test
    void eachRenewalTellsOfARevocationUntilTheClientHasReleased() {
        SessionRules.Id holder = open();
        state.apply(new ClaimRules.Acquire(holder, 1, LOCK, true));
        state.apply(new RevocationRules.RevokeHolders(LOCK.name(), 0));

        for (int round = 0; round < 3; round++) {
            state.pass(600);
            assertThat(state.apply(new SessionRules.Renew(holder)).held())
                    .containsExactly(new ClaimRules.Granted(holder.index(), 1, ClaimRules.Granted.REVOKED));
        }
        state.apply(new ClaimRules.Release(holder, 1));

        assertThat(state.apply(new SessionRules.Renew(holder)).held()).isEmpty();
        state.apply(new RevocationRules.RevokeSession(holder.index(), true));
        assertThat(state.machine.usage().usedBytes()).isZero();
    }

    @Test
    void aClientOfTheOlderReleaseLosesItsSessionAndGetsNoUnknownEvent() {
        SessionRules.Id holder = state.apply(new SessionRules.Open(1_000));
        state.apply(new ClaimRules.Acquire(holder, 1, LOCK, true));

        state.apply(new RevocationRules.RevokeHolders(LOCK.name(), 0));

        assertThat(state.changes).isEmpty();
        assertThat(state.apply(new SessionRules.Renew(holder)).isLive()).isFalse();
    }

    @Test
    void keysBehindAFullPortionOfExpiriesAreGoneForReadsAndWrites() {
        IntStream.range(1_000, 4_500).forEach(n -> state.apply(put("k" + n, MapRules.ANY, 5)));
        state.pass(5);
        state.apply(new MessageTypes.Tick());

        assertThat(state.ask(new MapRules.Get("m", "k4499")).entries()).isEmpty();
        assertThat(state.ask(new MapRules.Scan("m", "")).entries()).isEmpty();
        assertThat(state.apply(put("k4499", MapRules.ABSENT, 0)).value()).isPositive();
        assertThat(state.changes).contains(new MapRules.Removed("m", "k4499", true));
    }

    @Test
    void aLoweredQuotaRefusesDataButLeavesLocksAndRemovalsWorking() {
        EncodedValue large = new EncodedValue(new byte[Limits.VALUE_BYTES]);
        IntStream.range(0, 8).forEach(n -> state.apply(new QueueRules.Offer("q", large, DAY)));

        state.apply(new QuotaRules.Announce(new QuotaRules.Share("n1", 1 << 20), List.of("n1")));

        assertThat(state.applyOrRefuse(put("k", MapRules.ANY, 0))).asString().contains("1 MiB", "raise the quota");
        assertThat(state.apply(new ClaimRules.Acquire(open(), 1, LOCK, true)).value())
                .isPositive();
        assertThat(state.apply(new QueueSizeAndRemovalRules.Clear("q")).value()).isEqualTo(8);
        assertThat(state.apply(put("k", MapRules.ANY, 0)).value()).isPositive();
    }

    @Test
    void aRateIsExactUpToItsMaximum() {
        for (long capacity : new long[] {3, 7_000, 600_000_001, 999_999_999, 1_000_000_000}) {
            TokenBucketRules.Rate rate = new TokenBucketRules.Rate(capacity, 1_000);
            String name = "r" + capacity;
            long taken = state.apply(new TokenBucketRules.Take(name, rate, capacity, 0))
                    .remaining();
            for (int step = 0; step < 1_000; step++) {
                state.pass(7);
                long there =
                        state.apply(new TokenBucketRules.Take(name, rate, 0, 0)).remaining();
                assertThat(state.apply(new TokenBucketRules.Take(name, rate, there, 0))
                                .isAllowed())
                        .isTrue();
                taken += there;
            }
            assertThat(taken).isEqualTo(7 * capacity);
        }
    }

    @Test
    void aChangedRateAppliesAtOnceAndUsedPermitsCount() {
        take(100, DAY, 100);
        assertThat(take(1_000, DAY, 1).remaining()).isEqualTo(899);
        assertThat(take(100, 1_000, 1).retryAfter()).isEqualTo(Duration.ofMillis(12));
        state.pass(10);
        assertThat(take(100, 1_000, 1).isAllowed()).isTrue();

        state.pass(2 * DAY);
        take(1_000, DAY, 1_000);
        assertThat(take(10, 60_000, 1).retryAfter()).isEqualTo(Duration.ofMillis(6_032));
    }

    @Test
    void clientsWithTwoRatesDoNotRefillEachOther() {
        take(1_000, DAY, 1_000);
        state.pass(6_000);

        assertThat(take(10, 60_000, 1).isAllowed()).isTrue();
        assertThat(take(1_000, DAY, 1).isAllowed()).isFalse();
    }

    @Test
    void clientsOfBothReleasesShareOneLimit() {
        TokenBucketRules.Take four = new TokenBucketRules.Take("r", new TokenBucketRules.Rate(10, DAY), 4, 0);

        assertThat(state.apply(LegacyRateLimitRules.reserve(four)).value()).isZero();
        assertThat(state.apply(four).remaining()).isEqualTo(2);
        assertThat(state.apply(LegacyRateLimitRules.reserve(four)).value()).isEqualTo(-1);
    }

    @Test
    void theSizeOfALongQueueFollowsItsChanges() {
        List<Long> ids = IntStream.range(0, 100)
                .mapToObj(n -> state.apply(new QueueRules.Offer("q", EncodedValue.EMPTY, 0))
                        .value())
                .toList();

        for (int left = 100; left > 0; left--) {
            assertThat(state.ask(new QueueSizeAndRemovalRules.Count("q")).readyCount())
                    .isEqualTo(left);
            assertThat(state.apply(new QueueSizeAndRemovalRules.Cancel("other", ids.get(left - 1)))
                            .value())
                    .isZero();
            state.apply(new QueueSizeAndRemovalRules.Cancel("q", ids.get(left - 1)));
        }
    }

    @Test
    void requestsTellWhatTheyTouch() {
        SessionRules.Id session = open();
        Function<RecipeMessage, ByteBuffer> bytes = message -> ByteBuffer.wrap(Schema.CODEC.encode(message));

        assertThat(Stream.of(
                                new ClaimRules.Acquire(session, 1, LOCK, true),
                                new SessionRules.Renew(session),
                                new QueueSizeAndRemovalRules.Move(session, 1, "queue/a/dead"),
                                new CounterRules.Add("session/1", 1),
                                new RevocationRules.RevokeHolders("lock/x", 0),
                                new RevocationRules.RevokeSession(1, false))
                        .map(command -> RecipeAccess.ofCommand(bytes.apply(command)))
                        .map(access -> tuple(access.names(), access.isWrite(), access.isAdministrative())))
                .containsExactly(
                        tuple(List.of("x"), true, false),
                        tuple(List.of(), true, false),
                        tuple(List.of("a/dead"), true, false),
                        tuple(List.of(""), true, false),
                        tuple(List.of("x"), true, true),
                        tuple(List.of(""), true, true));
        assertThat(RecipeAccess.ofQuery(bytes.apply(new NameListingRules.ListNames("map/a/", ""))))
                .hasToString("read [a/]");
        assertThat(Stream.of("map/a/b", "session/7", "")
                        .map(topic -> RecipeAccess.ofTopic(topic).names()))
                .containsExactly(List.of("a/b"), List.of(), List.of(""));
    }

    /** A member of release 0.2 would stop at a command that it cannot decode. */
    @Test
    void everyNewCommandHasANewVersion() {
        assertThat(Schema.TYPES)
                .filteredOn(type -> Command.class.isAssignableFrom(type.getValue()))
                .allMatch(type ->
                        (type.getKey() >= 80) == MessageTypes.SecondVersion.class.isAssignableFrom(type.getValue()));
        assertThat(state.machine.commandVersionOf(new QueueSizeAndRemovalRules.Clear("q")))
                .isEqualTo(2);
    }

    @Test
    void clientOfTheFormerReleaseGetsThePermitsThatABucketHasLeft() {
        TokenBucketRules.Rate rate = new TokenBucketRules.Rate(10, 10_000);
        state.apply(new TokenBucketRules.Take("r", rate, 4, 0));
        LegacyRateLimitRules.Reserve four =
                LegacyRateLimitRules.reserve(new TokenBucketRules.Take("r", rate, 4, 5_000));

        assertThat(state.apply(four).value()).isZero();
        assertThat(state.apply(four).value()).isEqualTo(2_000);
    }

    private RateDecision take(long capacity, long period, long permits) {
        return state.apply(new TokenBucketRules.Take("r", new TokenBucketRules.Rate(capacity, period), permits, 0));
    }

    private SessionRules.Id open() {
        return state.apply(new SessionRules.OpenAs(new SessionRules.Open(1_000), "test"));
    }

    private static MapRules.Put put(String key, long expected, long timeToLive) {
        return new MapRules.Put("m", key, expected, EncodedValue.EMPTY, timeToLive);
    }
}
