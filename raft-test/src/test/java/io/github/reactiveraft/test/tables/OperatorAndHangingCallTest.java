package io.github.reactiveraft.test.tables;

import static io.github.reactiveraft.test.tables.Payouts.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.sim.CodeTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The call for Ann's first order hangs for 200 s. It is listed after a minute, and an operator acts on that. */
class OperatorAndHangingCallTest {

    private static final String FIRST = "event/payments@1";

    private final Payouts site = new Payouts(service ->
            RaftCluster.simulated(service::machine, spec -> spec.seed(1).codeTimes(CodeTimes.none())));
    private final ServiceClient hanging = site.client("w1");
    private final List<Integer> paid = new ArrayList<>();
    private boolean hasHung;

    @BeforeEach
    void hang() {
        site.orderFor("ann", "ann");
        work(hanging);
        site.advance(1_000);
        work(site.client("w2"));
        site.advance(61_000);
    }

    @AfterEach
    void close() {
        site.cluster.close();
    }

    private void work(ServiceClient client) {
        client.consume(
                        PAYMENTS,
                        8,
                        delivery -> DurableConsumer.blocking(
                                () -> pay(delivery.event().number())))
                .subscribe();
    }

    private boolean pay(int number) {
        if (!hasHung) {
            hasHung = true;
            site.cluster.spend(Duration.ofSeconds(200));
        }
        return paid.add(number);
    }

    private void discard(String id) {
        assertThat(site.cluster
                        .drive(site.shop.submit(new BuiltIn.DiscardFailed(id)))
                        .block())
                .isTrue();
    }

    /** The next order is Bob's. */
    private void assertPaidSoon(Integer... numbers) {
        site.orderFor("bob");
        site.advance(14_000);
        assertThat(paid).containsExactly(numbers);
    }

    @Test
    void retryHoldsUpOnlyTheKey() {
        site.cluster
                .drive(site.shop.submit(new BuiltIn.RetryFailed(FIRST, false)))
                .block();

        assertPaidSoon(3);
        assertThat(site.failed()).isEmpty();
        site.advance(130_000);
        assertThat(paid).containsExactly(3, 1, 1, 2);
    }

    @Test
    void discardHoldsUpOnlyTheKey() {
        discard(FIRST);

        assertPaidSoon(3);
        site.advance(130_000);
        assertThat(paid).containsExactly(3, 1, 2);
        assertThat(site.failed()).isEmpty();
    }

    @Test
    void eventThatOnlyWaitsForTheCallIsListedButNotDiscarded() {
        discard(FIRST);
        site.advance(75_000);
        assertThat(site.failed()).singleElement().asString().contains("has not begun", "key \"ann\"");

        site.discardAllFailed();
        site.advance(70_000);

        assertThat(paid).containsExactly(1, 2);
        assertThat(site.failed()).isEmpty();
    }

    @Test
    void workerKeepsTheLeaseThroughARetryAfterTheDiscard() {
        discard(FIRST);
        site.advance(75_000);
        site.cluster
                .drive(site.shop.submit(new BuiltIn.RetryFailed("event/payments@2", false)))
                .block();
        assertPaidSoon(3);

        site.orderFor("ann");
        assertPaidSoon(3, 5);
        site.advance(40_000);
        assertThat(paid).containsExactly(3, 5, 1, 2, 4);
    }

    @Test
    void laterHandOverWaitsForTheCallAndNamesIt() {
        discard(FIRST);
        assertPaidSoon(3);

        hanging.stopWorkers(Duration.ofSeconds(1)).subscribe();
        site.advance(30_000);
        assertThat(paid).containsExactly(3);
        assertThat(site.failed()).singleElement().asString().contains(FIRST, "handover", "key \"ann\"");
        site.advance(100_000);

        assertThat(paid).containsExactly(3, 1, 2);
        assertThat(site.failed()).isEmpty();
    }
}
