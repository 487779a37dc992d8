package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.HostingTest.HOSTING;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application keeps its data while it grows from one process to hosts. */
@Tag("slow")
class GrowthTest extends ApplicationFixture {

    /** Keeps an application away from the default port, which something else on this machine may have. */
    static class OnAFreePort implements RaftCustomizer {

        @Override
        public RSocketRaftTransport transport(RSocketRaftTransport transport) {
            return RSocketRaftTransport.listening("127.0.0.1:0");
        }
    }

    static class MachineWithAnEnd {

        private final AtomicInteger openCount = new AtomicInteger();

        @Bean(destroyMethod = "end")
        Counted machine() {
            openCount.incrementAndGet();
            return new Counted(openCount);
        }
    }

    static final class Counted extends ForwardingStateMachine<Long, String, Long> {

        private final AtomicInteger openCount;

        Counted(AtomicInteger openCount) {
            super(new Total());
            this.openCount = openCount;
        }

        void end() {
            openCount.decrementAndGet();
        }
    }

    @Test
    void aDirectoryIsEnoughAndItsServiceGainsALockAndASecondService() {
        String alone = "raft.directory=${test.dir}/n1";
        try (var first = start(alone, Stock.class, OnAFreePort.class)) {
            assertThat(add(first.getBean(ServiceClient.class))).isOne();
            assertThat(first.getBean(NodeConfiguration.class).config().listenAddress())
                    .isEqualTo("127.0.0.1:7001");
        }

        var next = start(alone + HOSTING, HostedShop.class, OnAFreePort.class);

        assertThat(HostingTest.buy(next)).isOne();
        assertThat(add(next.getBean(HostedShop.Checkout.class).stock())).isEqualTo(2);
        assertThat(next.getBean(Member.class).cluster()).isEqualTo("stock");
    }

    @Test
    void aStateMachineMovesOntoAHostWithItsClients() {
        try (var node = start(node(1, 1), Total.class)) {
            totalOf(node).submit(5L).block(LIMIT);
        }

        var host = start(node(1, 1) + HOSTING, MachineWithAnEnd.class);
        var unchanged = start("raft.seeds=" + address(1), BeansTest.OnlyCodecs.class);
        var ofHosts = start("raft.cluster=raft raft.seeds=" + address(1) + HOSTING, BeansTest.OnlyCodecs.class);

        assertThat(List.of(host, unchanged, ofHosts))
                .map(each -> totalOf(each).submit(1L).block(LIMIT))
                .containsExactly(6L, 7L, 8L);
        assertThat(host.getBean(Recipes.class).counter("c").add(1).block(LIMIT)).isOne();
        assertThatThrownBy(() -> host.getAutowireCapableBeanFactory().createBean(StartFailuresTest.WrongTypes.class))
                .hasMessageContaining("No qualifying bean");
        AtomicInteger openCount = host.getBean(MachineWithAnEnd.class).openCount;
        assertThat(openCount).hasPositiveValue();
        List.of(unchanged, ofHosts, host).forEach(ConfigurableApplicationContext::close);
        assertThat(openCount).hasValue(0);
    }

    @Test
    @Tag("sweep")
    void nodesBecomeHostsOneAfterAnother() {
        var nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(n -> start(node(n, 3), Stock.class))
                .toList();
        add(nodes.get(0).getBean(ServiceClient.class));
        await().atMost(LIMIT)
                .until(() -> nodes.stream()
                        .allMatch(node -> nodeOf(node).clusterIdentity().isPresent()));

        nodes.get(0).close();
        var first = start(node(1, 3) + HOSTING, HostedShop.class);
        assertThat(add(nodes.get(1).getBean(ServiceClient.class))).isEqualTo(2);
        assertThat(HostingTest.readiness(first).details().toString()).contains("run as hosts");
        for (int n = 2; n <= 3; n++) {
            nodes.get(n - 1).close();
            start(node(n, 3) + HOSTING, HostedShop.class);
        }

        HostingTest.awaitReady(first);
        assertThat(add(first.getBean(HostedShop.Checkout.class).stock())).isEqualTo(3);
        assertThat(HostingTest.buy(first)).isOne();
    }

    @Test
    @Tag("sweep")
    void adoptedAndNewGroupsGainReplicasAsHostsArrive() {
        try (var node = start(node(1, 1), Stock.class)) {
            add(node.getBean(ServiceClient.class));
        }
        var first = start(node(1, 1) + HOSTING, Stock.class);
        HostingTest.awaitReady(first);
        RaftHost host = first.getBean(RaftHost.class);

        for (int n = 2; n <= 3; n++) {
            start(node(n, 3) + HOSTING + " raft.join=true raft.cluster=stock", Stock.class);
            host.admin().addHost(NodeId.of("n" + n), address(n)).blockLast(LIMIT);
        }

        await().atMost(LIMIT)
                .until(() -> host.placement().groups().values().stream()
                        .allMatch(group -> group.readyHosts().size() == 3));
        assertThat(host.placement().groups()).containsOnlyKeys("stock", "recipes");
        assertThat(add(first.getBean(ServiceClient.class))).isEqualTo(2);
    }

    private static int add(ServiceClient stock) {
        return requireNonNull(stock.submit(new Stock.Add("tea", 1, 1)).block(LIMIT));
    }
}
