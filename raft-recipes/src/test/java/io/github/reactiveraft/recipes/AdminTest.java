package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.reactiveraft.api.Codec;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class AdminTest extends RecipesFixture {

    private static final RecipeName LOCK = RecipeName.of("lock", "x");

    @Test
    void namesAreListedByKindAndPrefixAcrossPages() {
        Recipes recipes = first.recipes;
        run(Flux.range(100, 450).flatMap(n -> recipes.counter("app/" + n).add(1)));
        run(Flux.just("a", "b")
                .concatMap(key -> recipes.map("app/m", Codec.utf8()).put(key, "12345")));
        run(recipes.map("other", Codec.utf8()).put("a", ""));
        run(recipes.lock("app/l").acquire());
        run(recipes.queue("app/q", Codec.utf8()).offer("taken"));
        inBackground(recipes.queue("app/q", Codec.utf8()).consume(SECOND, item -> Mono.never()));

        List<NameInfo> names = await(third.recipes.admin().names("app/").collectList());

        assertThat(names.subList(0, 450))
                .extracting(info -> info.name().toString())
                .isEqualTo(IntStream.range(100, 550)
                        .mapToObj(n -> "counter/app/" + n)
                        .toList());
        assertThat(names.subList(450, names.size()))
                .extracting(info -> info.name().toString(), NameInfo::entryCount)
                .containsExactly(tuple("lock/app/l", 1L), tuple("map/app/m", 2L), tuple("queue/app/q", 1L));
        assertThat(names.get(451).byteCount()).isEqualTo(2L * (256 + 2 * "map/app/ma".length() + 5));
        verify(third.recipes.admin().names("mop", ""))
                .verifyErrorMessage("'mop' is no kind of recipe: use one of " + String.join(", ", RecipeName.kinds()));
    }

    @Test
    void holdersAndWaitersAreShownWithTheirClients() {
        Lease held = await(first.recipes.lock("x").ownedBy("job").acquire());
        inBackground(second.recipes.readWriteLock("x").readLock().acquire());

        Claims claims = await(third.recipes.admin().claims(LOCK));

        assertThat(claims.holders())
                .extracting(
                        claim -> claim.session().description(),
                        ClaimInfo::token,
                        ClaimInfo::owner,
                        ClaimInfo::isExclusive)
                .containsExactly(tuple("first", held.token(), "job", true));
        assertThat(claims.waiters())
                .extracting(claim -> claim.session().description(), ClaimInfo::token, ClaimInfo::isExclusive)
                .containsExactly(tuple("second", 0L, false));
        assertThat(await(third.recipes.admin().sessions().collectList()))
                .extracting(
                        SessionInfo::description,
                        SessionInfo::heldCount,
                        SessionInfo::waitingCount,
                        SessionInfo::timeout)
                .containsExactly(tuple("first", 1, 0, TIMEOUT), tuple("second", 0, 1, TIMEOUT));
    }

    @Test
    void aRevokedLockCancelsItsWorkAtOnceAndPassesOnWithinTheTimeout() {
        Lease other = await(first.recipes.lock("y").acquire());
        List<Throwable> failures = inBackground(
                first.recipes.lock("x").guard(Mono.<Throwable>never()).onErrorResume(Mono::just));
        List<Lease> next = inBackground(second.recipes.lock("x").acquire());

        Revocation revocation = await(third.recipes.admin().revoke(LOCK));
        settle();

        assertThat(failures).singleElement().isInstanceOf(LeaseLostException.class);
        assertThat(revocation.passesOnIn()).isBetween(TIMEOUT.dividedBy(2), TIMEOUT);
        assertThat(await(third.recipes.admin().claims(LOCK)).holders())
                .singleElement()
                .matches(ClaimInfo::isRevoked);
        assertThat(next).isEmpty();
        cluster.advance(revocation.passesOnIn());
        assertThat(next).singleElement().matches(Lease::isHeld);
        assertThat(other.isHeld()).isTrue();
    }

    @Test
    void aHolderThatCannotKnowOfItsRevocationHasNoSuccessorYet() {
        Lease held = await(first.recipes.lock("x").acquire());
        first.answers.pause();

        run(third.recipes.admin().revoke(LOCK));
        assertThat(held.isHeld()).isTrue();
        run(second.recipes.lock("x").acquire());

        assertThat(held.isHeld()).isFalse();
    }

    @Test
    void aGrantThatArrivesAfterItsRevocationIsNotUsed() {
        Lease before = await(second.recipes.lock("x").acquire());
        List<Lease> late = inBackground(first.recipes.lock("x").acquire());
        first.watches.pause();
        first.requests.pause();
        run(before.release());
        run(third.recipes.admin().revoke(LOCK));
        List<Lease> next = inBackground(second.recipes.lock("x").acquire());
        first.requests.resume();

        cluster.advance(TIMEOUT.plus(SECOND));
        first.watches.resume();
        settle();

        assertThat(next).singleElement().matches(Lease::isHeld);
        assertThat(late).isEmpty();
        run(next.get(0).release());
        settle();
        assertThat(late).singleElement().matches(Lease::isHeld);
    }

    @Test
    void anOwnerCannotEscapeARevocationByTakingTheLockAgain() {
        FencedLock owned = first.recipes.lock("x").ownedBy("job");
        run(owned.acquire());

        run(third.recipes.admin().revoke(LOCK));

        verify(owned.tryAcquire()).verifyComplete();
    }

    @Test
    void onlyTheNamedTokenIsRevoked() {
        Lease held = await(first.recipes.lock("x").acquire());

        verify(third.recipes.admin().revoke(LOCK, held.token() + 1)).verifyComplete();
        verify(third.recipes.admin().revoke(RecipeName.of("lock", "free"))).verifyComplete();
        verify(third.recipes.admin().revokeSession(17)).verifyComplete();
        assertThat(held.isHeld()).isTrue();
        assertThat(await(third.recipes.admin().revoke(LOCK, held.token())).leaseCount())
                .isOne();
    }

    @Test
    void aRevokedSessionLosesAllAndItsCandidatesGoOn() {
        Lease held = await(first.recipes.lock("x").acquire());
        List<Long> terms = inBackground(first.recipes
                .leaderLatch("boss")
                .lead("", lease -> Flux.<Long>never().startWith(lease.token())));

        assertThat(await(third.recipes.admin().revokeSession(held.session().id().index()))
                        .leaseCount())
                .isEqualTo(2);
        settle();

        assertThat(held.isHeld()).isFalse();
        verify(second.recipes.lock("x").tryAcquire()).verifyComplete();
        cluster.advance(TIMEOUT);
        assertThat(terms).hasSize(2);
        assertThat(await(third.recipes.admin().sessions().collectList()))
                .hasSize(2)
                .noneMatch(SessionInfo::isRevoked);
    }

    @Test
    void theLeasesOfADeadProcessCanPassOnAtOnce() {
        Lease held = await(first.recipes.lock("x").acquire());
        first.threads.pause();

        run(third.recipes.admin().unsafeEndSession(held.session().id().index()));

        assertThat(await(second.recipes.lock("x").tryAcquire()).token()).isGreaterThan(held.token());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLockPassesOnThoughTheClusterKeepsChangingItsLeader(boolean isRevoked) {
        run(first.recipes.lock("x").acquire());
        List<Lease> next = inBackground(second.recipes.lock("x").acquire());
        if (isRevoked) {
            run(third.recipes.admin().revoke(LOCK));
        } else {
            first.threads.pause();
        }

        for (int round = 0; round < 4; round++) {
            run(cluster.leader()
                    .raft()
                    .orElseThrow()
                    .admin()
                    .transferLeadership(cluster.followers().get(0).id()));
            cluster.advance(TIMEOUT.dividedBy(2));
        }

        assertThat(next).singleElement().matches(Lease::isHeld);
    }
}
