package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import reactor.core.publisher.Mono;

/** Situations that random faults seldom produce. */
class ServiceRulesTest {

    @Seeds(1)
    void workerStopsBeforeItsLeaseEndsIfItCannotRenewIt(RaftClusters clusters) {
        var cluster = clusters.simulated(Bank.FIRST::machine);
        List<String> steps = new ArrayList<>();
        ServiceClusters.backgroundClient(cluster, "worker")
                .consume(
                        Bank.MAILER,
                        delivery -> Mono.never()
                                .doOnSubscribe(started -> steps.add("started"))
                                .doOnCancel(() -> steps.add("cancelled")))
                .subscribe();
        ServiceClusters.client(cluster, "c1").submit(new Bank.Add(0, 1)).block();
        cluster.advance(Duration.ofSeconds(3));

        cluster.nodes().forEach(cluster::pause);
        cluster.advance(Duration.ofSeconds(7));

        assertThat(steps).containsExactly("started", "cancelled");
    }

    @Seeds(1)
    void copyOfSeveralPagesIsOfOneMoment(RaftClusters clusters) {
        var cluster = clusters.simulated(Bank.FIRST::machine);
        ServiceClient bank = ServiceClusters.backgroundClient(cluster, "c1");
        cluster.drive(bank.submit(new Bank.Fill())).block();
        Mono<Long> writes = Mono.defer(() -> bank.submit(new Bank.Add(0, 1)).then(bank.submit(new Bank.Add(2_200, 1))));

        // The first page has been read when the reset comes, and the last one has not.
        Map<Integer, Bank.Account> copy = cluster.drive(bank.follow(Bank.ACCOUNTS, Range.all())
                        .concatMap(
                                update -> update.kind() == Update.Kind.RESET
                                        ? writes.thenReturn(update)
                                        : Mono.just(update),
                                0)
                        .takeUntil(update -> update.kind() == Update.Kind.SYNCED)
                        .reduce(new TreeMap<Integer, Bank.Account>(), (rows, update) -> update.applyTo(rows)))
                .block();

        assertThat(copy).hasSize(Bank.FILLERS.size() + 2).containsKeys(0, 2_200);
    }
}
