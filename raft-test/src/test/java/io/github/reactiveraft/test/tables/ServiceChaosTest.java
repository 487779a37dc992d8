package io.github.reactiveraft.test.tables;

import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import org.junit.jupiter.api.Tag;

/**
 * Failing handlers, expiry, timers, indexes, followers, subscribers, durable consumers, an import and a rolling
 * upgrade, all at once under random faults. Every third seed has a table of three pages.
 */
@Tag("slow")
class ServiceChaosTest {

    @Seeds(2)
    void serviceKeepsItsPromises(RaftClusters clusters) {
        new BankRun(clusters).run();
    }

    @Tag("sweep")
    @Seeds(300)
    void withManySeeds(RaftClusters clusters) {
        new BankRun(clusters).run();
    }
}
