package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.ServiceClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import reactor.test.StepVerifier;

class HostingTest extends ApplicationFixture {

    private static final String HOSTING = " raft.hosting.enabled=true raft.warm-up=false";

    /** Calls the cluster while it is created and destroyed, without a dependency that Spring can see. */
    record FirstAndLast(ObjectProvider<HostedShop.Checkout> checkout) {
        @Bean
        DisposableBean buyer() {
            HostedShop.Checkout shop = checkout.getObject();
            shop.buy("ada").block(LIMIT);
            return () -> shop.buy("ada").block(LIMIT);
        }
    }

    @Test
    void dataOutlastARestartAndMistakenStarts() {
        String host = node(1, 1) + HOSTING;
        start(host, FirstAndLast.class, HostedShop.class).close();

        assertThatThrownBy(() -> start(host + " test.shards=3", HostedShop.class))
                .hasMessageContainingAll("'orders'", "shards=3", "shards=2");
        assertThatThrownBy(() -> start(node(1, 1), Stock.class))
                .hasMessageContainingAll("raft.hosting.enabled", "set it to true");

        var again = start(host + " raft.zone=west raft.recipes.quota=2MB", HostedShop.class, Everything.class);
        assertThat(buy(again)).isEqualTo(3);
        await().atMost(LIMIT)
                .until(() -> get(again, "/actuator/health/readiness").startsWith("200"));
        await().atMost(LIMIT).until(() -> get(again, "/actuator/raft").contains("\"zone\":\"west\""));
        assertThat(get(again, "/actuator/health/liveness")).startsWith("200");
        MeterRegistry meters = again.getBean(MeterRegistry.class);
        assertThat(meters.get("raft.host.replicas")
                        .tags("kind", "orders", "raft_cluster", "hosts")
                        .gauge()
                        .value())
                .isEqualTo(2);
        await().atMost(LIMIT)
                .until(() -> meters.get("raft.recipes.quota").gauge().value() == 2 << 20);
        assertThat(again.getBeansOfType(ServerSentEvents.class)).hasSize(2);
    }

    @Test
    void remoteClientsAndChildContextsReachTheHost() {
        var host = start(node(1, 1) + HOSTING, HostedShop.class);
        String remote = "raft.seeds=" + address(1) + HOSTING;
        var client = start(remote, HostedShop.class);
        ServiceClient stock = start(remote + " raft.service=stock").getBean(ServiceClient.class);
        startChild(host, node(1, 1) + HOSTING, HostedShop.Checkout.class).close();

        assertThat(buy(host)).isOne();
        assertThat(buy(client)).isEqualTo(2);
        assertThat(stock.submit(new Stock.Add("tea", 5, 1)).block(LIMIT)).isEqualTo(5);
        awaitReady(client);

        StepVerifier.create(host.getBean(HostedShop.Checkout.class)
                        .orders()
                        .follow(HostedShop.ORDERS, Range.all())
                        .then())
                .then(host.getBean(WatchShutdown.class)::end)
                .expectError(RaftException.Closed.class)
                .verify(LIMIT);
    }

    @Test
    void mistakesAreNamed() {
        String node = node(1, 1);
        start(node, Stock.class).close();

        assertThatThrownBy(() -> start(node + HOSTING + " raft.cluster=stock", Stock.class))
                .hasMessageContainingAll("raft.hosting.enabled", "a single node");
        assertThatThrownBy(() -> start(node, HostedShop.class))
                .hasStackTraceContaining("set raft.hosting.enabled=true");
        assertThatThrownBy(() -> start(node + HOSTING, HostedShop.class, ServiceBeansTest.IncompatibleStock.class))
                .hasStackTraceContaining("a name of its own");
        assertThatThrownBy(() -> start(node + HOSTING, Total.class)).hasStackTraceContaining("RaftCustomizer.host");
        assertThatThrownBy(() -> start(node + HOSTING + " raft.hosting.replicas=0"))
                .hasStackTraceContaining("takes 1 to 9");
        assertThat(nodeOf(start(node, Stock.class)).health().isLive()).isTrue();
    }

    @Test
    @Tag("sweep")
    void aRollingUpgradeAddsAService() {
        var first = start(node(1, 3) + HOSTING, Stock.class);
        assertThat(readiness(first).status()).isEqualTo("OUT_OF_SERVICE");
        var hosts = new ArrayList<>(
                List.of(first, start(node(2, 3) + HOSTING, Stock.class), start(node(3, 3) + HOSTING, Stock.class)));
        hosts.forEach(HostingTest::awaitReady);

        for (int i = 0; i < 3; i++) {
            hosts.get(i).close();
            hosts.set(i, start(node(i + 1, 3) + HOSTING, HostedShop.class));
            awaitReady(hosts.get(i));
        }

        assertThat(buy(hosts.get(0))).isOne();
        hosts.get(0).close();
        assertThat(buy(hosts.get(1))).isEqualTo(2);
    }

    @Test
    @Tag("sweep")
    void groupsGainReplicasAsHostsArrive() {
        var first = start(node(1, 1) + HOSTING, Stock.class);
        first.getBean(ServiceClient.class).submit(new Stock.Add("tea", 5, 1)).block(LIMIT);
        RaftHost host = first.getBean(RaftHost.class);

        for (int n = 2; n <= 3; n++) {
            start(node(n, 3) + HOSTING + " raft.join=true", Stock.class);
            host.admin().addHost(NodeId.of("n" + n), address(n)).blockLast(LIMIT);
        }

        await().atMost(LIMIT)
                .until(() -> host.placement().groups().values().stream()
                        .allMatch(group -> group.readyHosts().size() == 3));
    }

    @Test
    @Tag("sweep")
    void aReleaseThatDoesNotFitTheDataNeverGetsReady() {
        var before = start(node(1, 1) + HOSTING, Stock.class);
        before.getBean(ServiceClient.class).submit(new Stock.Add("tea", 5, 1)).block(LIMIT);
        before.close();

        var after = start(node(1, 1) + HOSTING, ServiceBeansTest.IncompatibleStock.class);

        await().atMost(LIMIT).until(() -> readiness(after).details().toString().contains("counts"));
        assertThat(readiness(after).status()).isEqualTo("OUT_OF_SERVICE");
    }

    private static int buy(ApplicationContext application) {
        return Objects.requireNonNull(
                application.getBean(HostedShop.Checkout.class).buy("ada").block(LIMIT));
    }

    private static void awaitReady(ApplicationContext application) {
        await().atMost(LIMIT)
                .until(() -> readiness(application), report -> report.status().equals("UP"));
    }

    private static HealthChecks.Report readiness(ApplicationContext application) {
        return Objects.requireNonNull(HealthChecks.readiness(application).block(LIMIT));
    }
}
