package io.github.reactiveraft.test.tables;

import static io.github.reactiveraft.test.tables.Payouts.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.tables.Payouts.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A worker drains a backlog, with large acknowledgements, while orders fill a queue on its way for 20 s. */
class WorkersInFullQueuesTest {

    private static final int BACKLOG = 400;

    private final List<Integer> paid = new ArrayList<>();
    private final List<Payouts> sites = new ArrayList<>();
    private int lastNumber = BACKLOG;

    @AfterEach
    void close() {
        sites.forEach(site -> site.cluster.close());
    }

    private Payouts start(RaftLimits limits) {
        Payouts site = new Payouts(service -> RaftCluster.simulated(
                service::machine,
                spec -> spec.seed(1).codeTimes(CodeTimes.none()).settings(settings -> settings.limits(limits))));
        sites.add(site);
        for (int order = 0; order < BACKLOG; order++) {
            site.order("c" + order, 0).subscribe();
        }
        site.advance(1_000);
        return site;
    }

    /** Each order that ends well is followed by the next, so that no room stays free. */
    private void flood(ServiceClient client, int count, int noteLength) {
        for (int order = 0; order < count; order++) {
            int number = ++lastNumber;
            client.submit(new Order(Optional.of("c" + number), number, 100, "x".repeat(noteLength)))
                    .subscribe(null, refused -> {}, () -> flood(client, 1, noteLength));
        }
    }

    private void assertDrains(Payouts site, ServiceClient worker) {
        site.advance(1_000);
        worker.consume(
                        PAYMENTS,
                        128,
                        delivery -> site.after(200)
                                .doOnNext(due -> paid.add(delivery.event().number())))
                .subscribe();
        site.advance(20_000);

        assertThat(paid).hasSizeGreaterThan(BACKLOG + 100).doesNotHaveDuplicates();
    }

    private static ServiceClient atLeader(Payouts site) {
        return ServiceClient.of(site.cluster.leader().raft().orElseThrow(), site.cluster.scheduler());
    }

    @Test
    void largeAcknowledgementUsesTheReserveOfTheLeader() {
        Payouts site = start(RaftLimits.defaults().withPending(BACKLOG, 32 << 20));

        flood(atLeader(site), 2 * BACKLOG, 0);

        assertDrains(site, atLeader(site));
    }

    @Test
    void newWorkerGetsASessionFromAFullLeader() {
        Payouts site = start(RaftLimits.defaults().withPending(BACKLOG, 32 << 20));

        flood(atLeader(site), 2 * BACKLOG, 0);

        assertDrains(site, site.client("w1"));
    }

    @Test
    void largeAcknowledgementPassesWhatWaitsOnAFollower() {
        Payouts site = start(RaftLimits.defaults().withWindow(32, 256 << 10));
        ServiceClient worker = site.client("w1");
        site.cluster.blockConnections("w1", site.cluster.leader());
        site.cluster.blockConnections("w1", site.cluster.followers().get(1));

        flood(
                ServiceClient.of(site.cluster.followers().get(0).raft().orElseThrow(), site.cluster.scheduler()),
                400,
                2_000);

        assertDrains(site, worker);
    }

    @Test
    void workerSharesAClientThatIsFull() {
        Payouts site = start(RaftLimits.defaults().withPending(100_000, 64 << 20));

        flood(site.shop, 400, 100_000);
        flood(site.shop, 1_000, 0);

        assertDrains(site, site.shop);
    }
}
