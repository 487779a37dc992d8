package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.RecipeMachine;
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

@Tag("slow")
class HostingTest extends ApplicationFixture {

    static final String HOSTING = " raft.hosting.enabled=true raft.warm-up=false";

    /** Calls the cluster while it is created and destroyed, without a dependency that Spring can see. */
    record FirstAndLast(ObjectProvider<HostedShop.Checkout> checkout) {
        @Bean
        DisposableBean buyer() {
            HostedShop.Checkout shop = checkout.getObject();
            shop.buy("ada").block(LIMIT);
            return () -> shop.buy("ada").block(LIMIT);
        }
    }

    record MachineUser(Total total) {}

    @Test
    void dataOutlastARestartAndMistakenStarts() {
        String host = node(1, 1) + HOSTING;
        start(host, FirstAndLast.class, HostedShop.class).close();

        assertThatThrownBy(() -> start(host + " test.shards=3", HostedShop.class))
                .hasMessageContainingAll("'orders'", "shards=3", "shards=2");
        assertThatThrownBy(() -> start(node(1, 1), Stock.class)).hasMessageContaining("set raft.hosting.enabled=true");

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

        assertThatThrownBy(() -> start(node + HOSTING, HostedShop.class, ServiceBeansTest.IncompatibleStock.class))
                .hasStackTraceContaining("a name of its own");
        assertThatThrownBy(() -> start(node + HOSTING, Total.class, BeansTest.Factory.class))
                .hasStackTraceContaining("RaftCustomizer.host");
        assertThatThrownBy(() -> start(node + HOSTING, RecipeMachine.class))
                .hasStackTraceContaining("remove it if it is the recipes");
        assertThatThrownBy(() -> start(node + HOSTING, Total.class, MachineUser.class))
                .hasStackTraceContaining("Inject the RaftClient instead");
        assertThatThrownBy(() -> start(node + HOSTING + " raft.hosting.replicas=0"))
                .hasStackTraceContaining("takes 1 to 9");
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
    void aReleaseThatDoesNotFitTheDataNeverGetsReady() {
        var before = start(node(1, 1) + HOSTING, Stock.class);
        before.getBean(ServiceClient.class).submit(new Stock.Add("tea", 5, 1)).block(LIMIT);
        before.close();

        var after = start(node(1, 1) + HOSTING, ServiceBeansTest.IncompatibleStock.class);

        await().atMost(LIMIT).until(() -> readiness(after).details().toString().contains("counts"));
        assertThat(readiness(after).status()).isEqualTo("OUT_OF_SERVICE");
    }

    static int buy(ApplicationContext application) {
        return Objects.requireNonNull(
                application.getBean(HostedShop.Checkout.class).buy("ada").block(LIMIT));
    }

    static void awaitReady(ApplicationContext application) {
        await().atMost(LIMIT)
                .until(() -> readiness(application), report -> report.status().equals("UP"));
    }

    static HealthChecks.Report readiness(ApplicationContext application) {
        return Objects.requireNonNull(HealthChecks.readiness(application).block(LIMIT));
    }
}
