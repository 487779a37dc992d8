package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterExtension;
import io.github.reactiveraft.test.RaftClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** What the pages in docs/recipes show about locks, semaphores, elections, services and revoking. */
@ExtendWith(RaftClusterExtension.class)
class LeaseExamplesTest {

    private final List<Long> tokens = new ArrayList<>();
    private RaftCluster<RecipeMessage, RecipeMessage, RecipeMessage> cluster;
    private Recipes recipes;

    @BeforeEach
    void start(RaftClusters clusters) {
        cluster = clusters.simulated(RecipeMachine::new);
        recipes = Recipes.over(cluster.backgroundClient("c"), Duration.ofSeconds(10), cluster.scheduler());
    }

    // snippet: test
    @Test
    void lockWorksAfterTheLeaderCrashes(RaftClusters clusters) {
        var cluster = clusters.simulated(RecipeMachine::new);
        Recipes recipes = Recipes.over(cluster.backgroundClient("c1"), Duration.ofSeconds(10), cluster.scheduler());
        Mono<String> work = recipes.lock("report").guard(Mono.just("done"));
        StepVerifier.create(work).expectNext("done").verifyComplete();

        cluster.crash(cluster.leader());

        StepVerifier.create(work).expectNext("done").verifyComplete();
    }
    // end

    @Test
    void tryGuardSkipsTheWorkWhileTheLockIsTaken() {
        // snippet: try
        Mono<String> outcome = recipes.lock("invoice/17")
                .tryGuard(
                        Duration.ofSeconds(2),
                        lease -> pay(17, lease.token()),
                        Mono.just("somebody else has the lock"));
        // end

        assertThat(run(outcome)).isEqualTo("paid 17");
        assertThat(run(recipes.lock("invoice/17").acquire().then(outcome))).isEqualTo("somebody else has the lock");
    }

    @Test
    void anAcquiredLeaseIsReleased() {
        // snippet: acquire
        Mono<String> receipt =
                Mono.usingWhen(recipes.lock("invoice/17").acquire(), lease -> pay(17, lease.token()), Lease::release);
        // end

        assertThat(run(receipt.then(receipt))).isEqualTo("paid 17");
    }

    @Test
    void readersAndWritersTakeTurns() {
        // snippet: read-write
        FencedReadWriteLock invoice = recipes.readWriteLock("invoice/17");
        Mono<String> shown = invoice.readLock().guard(load(17));
        Mono<String> paid = invoice.writeLock().guard(lease -> pay(17, lease.token()));
        // end

        assertThat(run(Flux.merge(shown, paid).collectList())).containsExactlyInAnyOrder("invoice 17", "paid 17");
    }

    @Test
    void severalLocksAreTakenTogether() {
        // snippet: several
        Mono<String> moved = recipes.locks("account/1001", "account/2002").guard(transfer("1001", "2002", 100));
        // end

        assertThat(run(moved)).isEqualTo("100 from 1001 to 2002");
    }

    @Test
    void anInnerGuardHasTheSameToken() {
        // snippet: reentrant
        FencedLock lock = recipes.lock("invoice/17");
        Mono<Boolean> hasSameToken =
                lock.guard(outer -> lock.guard(inner -> Mono.just(inner.token() == outer.token())));
        // end

        assertThat(run(hasSameToken)).isTrue();
    }

    /** Only compiled, because a simulated cluster takes no calls from other threads. */
    Mono<String> blockingWork() {
        // snippet: blocking
        Mono<String> receipt =
                recipes.lock("invoice/17").guard(lease -> Recipes.blocking(() -> payWithJdbc(17, lease.token())));
        // end
        return receipt;
    }

    @Test
    void permitsAreTakenAndGivenBack() {
        // snippet: semaphore
        FencedSemaphore exports = recipes.semaphore("exports", 4);
        Mono<String> small = exports.guard(export("today"));
        Mono<String> large = exports.permits(3).guard(export("whole year"));
        // end
        // snippet: resize
        Mono<Void> resized = exports.resize(8);
        // end

        assertThat(run(small.then(large).then(resized).then(large))).isEqualTo("exported whole year");
    }

    @Test
    void theLeaderWorksAndOthersSeeIt() {
        // snippet: lead
        LeaderLatch latch = recipes.leaderLatch("billing");
        Disposable candidacy = latch.lead("10.0.0.7:8080", lease -> sendRemindersForever(lease.token()))
                .subscribe(null, this::alert);
        // end
        // snippet: leaders
        Mono<String> leaderNow = latch.leader();
        Flux<Optional<String>> leaderOverTime = latch.leaders();
        // end

        assertThat(run(leaderOverTime.filter(Optional::isPresent).next().then(leaderNow)))
                .isEqualTo("10.0.0.7:8080");

        candidacy.dispose();

        assertThat(run(leaderOverTime.filter(Optional::isEmpty).next())).isEmpty();
        assertThat(tokens).hasSize(1);
    }

    @Test
    void anInstanceIsListedWhileItIsRegistered() {
        // snippet: register
        ServiceInstances<String> billing = recipes.service("billing", Codec.utf8());
        Disposable registration = billing.register("10.0.0.7:8080").subscribe(null, this::alert);
        // end
        // snippet: discover
        Mono<List<String>> addressesNow = billing.list();
        Flux<List<String>> addressesOverTime = billing.watch();
        // end

        assertThat(run(addressesOverTime.filter(all -> !all.isEmpty()).next().then(addressesNow)))
                .containsExactly("10.0.0.7:8080");

        registration.dispose();

        assertThat(run(addressesOverTime.filter(List::isEmpty).next())).isEmpty();
    }

    @Test
    void theHolderIsFoundAndRevoked() {
        Lease lease = run(recipes.lock("invoice/17").acquire());

        // snippet: revoke
        RecipeAdmin admin = recipes.admin();
        RecipeName name = RecipeName.of("lock", "invoice/17");
        Flux<Revocation> revoked = admin.claims(name)
                .flatMapIterable(Claims::holders)
                .concatMap(holder -> admin.revoke(name, holder.token()));
        // end

        assertThat(run(revoked.single().delayUntil(done -> lease.lost())).leaseCount())
                .isEqualTo(1);
    }

    private <T> T run(Mono<T> call) {
        return cluster.drive(call).blockOptional().orElseThrow();
    }

    private Mono<String> pay(int invoice, long token) {
        return Mono.fromSupplier(() -> payWithJdbc(invoice, token));
    }

    private String payWithJdbc(int invoice, long token) {
        tokens.add(token);
        return "paid " + invoice;
    }

    private static Mono<String> load(int invoice) {
        return Mono.just("invoice " + invoice);
    }

    private static Mono<String> transfer(String from, String to, int amount) {
        return Mono.just(amount + " from " + from + " to " + to);
    }

    private static Mono<String> export(String period) {
        return Mono.just("exported " + period);
    }

    private Mono<Void> sendRemindersForever(long token) {
        tokens.add(token);
        return Mono.never();
    }

    private void alert(Throwable failure) {
        throw new AssertionError(failure);
    }
}
