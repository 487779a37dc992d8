package io.github.reactiveraft.test.tables;

import static io.github.reactiveraft.test.tables.Payouts.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.test.RaftCluster;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** A test with many seeds must not keep the cluster of each. */
class ClosedClusterTest {

    @Test
    void clusterCanBeCollectedEvenIfItsWorkerWasNotDisposed() {
        WeakReference<?> cluster = closedClusterWithAWorker();

        System.gc();

        assertThat(cluster).matches(reference -> reference.refersTo(null), "is collected");
    }

    private static WeakReference<?> closedClusterWithAWorker() {
        Payouts site = new Payouts(service -> RaftCluster.simulated(service::machine, spec -> spec.seed(1)));
        List<Integer> paid = new ArrayList<>();
        site.client("worker")
                .consume(
                        PAYMENTS,
                        1,
                        delivery -> Mono.just(paid.add(delivery.event().number())))
                .subscribe();
        site.orderFor("first");
        site.advance(5_000);
        site.cluster.close();

        assertThat(paid).containsExactly(1);
        return new WeakReference<>(site.cluster);
    }
}
