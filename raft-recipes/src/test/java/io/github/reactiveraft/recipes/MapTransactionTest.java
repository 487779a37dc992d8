package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.TransactionRules.Commit;
import io.github.reactiveraft.recipes.TransactionRules.Held;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("slow")
class MapTransactionTest extends RecipesFixture {

    private ReplicatedMap<String> map;
    private ReplicatedMap<Long> numbers;

    @BeforeEach
    void makeMaps() {
        map = first.recipes.map("m", Codec.utf8());
        numbers = first.recipes.map("n", Codec.int64());
    }

    @Test
    void allWritesGetOneVersionAndConditionsSeeTheStateBefore() {
        long old = await(map.put("a", "1"));
        List<MapChange<String>> seen = inBackground(map.watch(present -> Flux.empty()));

        long version = await(begin().remove(map, "a")
                .remove(map, "absent")
                .put(map, "b", "2", SECOND)
                .put(numbers, "b", 3L)
                .ifVersion(map, "a", old)
                .ifValue(map, "a", "1")
                .ifPresent(map, "a")
                .ifAbsent(map, "b")
                .commit());
        cluster.advance(SECOND.multipliedBy(2));

        assertThat(await(numbers.get("b"))).isEqualTo(new Versioned<>(3L, version));
        assertThat(seen)
                .hasSize(3)
                .startsWith(
                        new MapChange<>("a", Optional.empty(), version, false),
                        new MapChange<>("b", Optional.of("2"), version, false))
                .last()
                .matches(MapChange::isExpired);
    }

    @Test
    void oneConditionThatIsNotMetPreventsAllWrites() {
        long version = await(map.put("a", "1"));

        Stream.of(
                        begin().ifVersion(map, "a", version + 1),
                        begin().ifVersion(map, "absent", version),
                        begin().ifValue(map, "a", "2"),
                        begin().ifValue(map, "absent", ""),
                        begin().ifAbsent(map, "a"),
                        begin().ifPresent(map, "absent"))
                .map(failing -> failing.ifPresent(map, "a").put(map, "b", "").remove(map, "a"))
                .forEach(failing -> verify(failing.commit()).verifyComplete());

        verify(map.entries().map(Map.Entry::getKey)).expectNext("a").verifyComplete();
    }

    @Test
    void aDelayedWriteOfAFormerHolderHasNoEffect() {
        Lease lease = await(first.recipes.lock("l").acquire());
        await(begin().ifHeld(lease).put(map, "k", "in time").commit());
        first.requests.pause();
        List<Throwable> late = inBackground(failureOf(begin().ifHeld(lease).put(map, "k", "late")));

        await(second.recipes.lock("l").acquire());
        first.requests.resume();
        settle();

        assertThat(late).singleElement().isInstanceOf(LeaseLostException.class);
        assertThat(await(map.get("k")).value()).isEqualTo("in time");
    }

    @Test
    void theClusterKnowsOfARevocationBeforeTheHolderAndReportsItBeforeAConflict() {
        Lease kept = await(first.recipes.lock("kept").acquire());
        Lease revoked = await(first.recipes.lock("l").acquire());
        first.watches.pause();
        await(second.recipes.admin().revoke(RecipeName.of("lock", "l")));
        assertThat(revoked.isHeld()).isTrue();

        Throwable failure =
                await(failureOf(begin().ifPresent(map, "absent").ifHeld(kept).ifHeld(revoked)));

        assertThat(((LeaseLostException) failure).lease()).isSameAs(revoked);
        assertThat(revoked.isHeld()).isFalse();
        assertThat(await(second.recipes.lock("l").acquire()).token()).isGreaterThan(revoked.token());
        assertThat(kept.isHeld()).isTrue();
    }

    @Test
    void aLeaseCountsOnlyWithItsNameAndTokenInAUsableSession() {
        HandFedMachine state = new HandFedMachine();
        SessionRules.Id id = state.apply(new SessionRules.Open(1_000));
        long token = state.apply(new ClaimRules.Acquire(id, 1, PermitRules.Permits.of("lock/l", 1, 1, ""), true))
                .value();
        Predicate<Held> counts = held ->
                state.apply(new Commit(id, List.of(held), List.of(), List.of())).value() > 0;

        assertThat(new Held("lock/l", id, 1, token)).matches(counts);
        assertThat(List.of(new Held("lock/x", id, 1, token), new Held("lock/l", id, 1, token + 1)))
                .noneMatch(counts);
        state.apply(new RevocationRules.RevokeSession(id.index(), false));
        assertThat(new Held("lock/l", id, 1, token)).matches(counts.negate());
    }

    @Test
    void atTheQuotaItWritesNothingUnlessItFreesAsMuchAsItAdds() {
        run(first.submit(new QuotaRules.Announce(new QuotaRules.Share("n1", 1 << 20), List.of("n1"))));
        String large = "x".repeat(600_000);

        verify(begin().put(map, "a", large).put(map, "b", large).commit()).verifyError(RaftException.Rejected.class);
        assertThat(await(map.size())).isZero();

        run(map.put("a", large).then(map.put("b", large)));
        verify(begin().put(map, "a", "").put(map, "c", large).commit()).verifyError(RaftException.Rejected.class);
        assertThat(await(map.get("a")).value()).hasSameSizeAs(large);
        await(begin().put(map, "c", large).remove(map, "a").commit());
        await(begin().ifValue(map, "b", large).remove(map, "b").commit());
        verify(map.entries().map(Map.Entry::getKey)).expectNext("c").verifyComplete();
    }

    @Test
    void mistakesAreNamedBeforeAnythingIsSent() {
        MapTransaction many = begin();
        IntStream.rangeClosed(0, 1_000).forEach(n -> many.remove(map, "k" + n));
        MapTransaction large = begin();
        IntStream.range(0, 4).forEach(n -> large.put(map, "k" + n, "x".repeat(Limits.VALUE_BYTES)));
        Lease foreign = await(second.recipes.lock("l").acquire());
        first.isOverloaded = true;

        Map.of(
                        "writes the key 'k' of map/m twice",
                                begin().put(map, "k", "").remove(map, "k"),
                        "must be 0 to 1000, but is 1001", many,
                        "must be 0 to 4194304", large,
                        "A version must be 1", begin().ifVersion(map, "k", 0),
                        "The time to live must be", begin().put(map, "k", "", Duration.ZERO),
                        "half a surrogate pair", begin().remove(map, "\ud800"),
                        "map belongs to another Recipes",
                                second.recipes.transaction().remove(map, "k"),
                        "lease belongs to another Recipes", begin().ifHeld(foreign))
                .forEach((message, mistake) -> assertThat(await(failureOf(mistake)))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining(message));
    }

    @Test
    void aCommitIsNotChangedByLaterSteps() {
        MapTransaction transaction = begin().put(map, "a", "");
        Mono<Long> commit = transaction.commit();
        transaction.put(map, "b", "");

        assertThat(await(commit)).isLessThan(await(commit));
        assertThat(await(map.size())).isOne();
    }

    private MapTransaction begin() {
        return first.recipes.transaction();
    }

    private static Mono<Throwable> failureOf(MapTransaction transaction) {
        return transaction.commit().then(Mono.<Throwable>empty()).onErrorResume(Mono::just);
    }
}
