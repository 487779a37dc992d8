package io.github.reactiveraft.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.test.HostCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ServiceMetricsTest {

    record Sell(int ticket) implements Command<Void> {}

    record Sold(int ticket) {}

    record Crash() implements Command<Void> {}

    private final Service service = Service.named("tickets")
            .consumer(DurableConsumer.of("mailer", Sold.class))
            .voidCommand(Sell.class, (sell, tx) -> {
                tx.emit(new Sold(sell.ticket()));
                tx.schedule("t" + sell.ticket(), Duration.ofSeconds(1), new Crash());
            })
            .voidCommand(Crash.class, (crash, tx) -> {
                throw new ArithmeticException("a bug");
            })
            .build();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final HostCluster hosts = HostCluster.simulated(
            Map.of("tickets", group -> service.machine(), "echo", group -> new Echo()), spec -> spec.seed(1));

    @Test
    void replicasAreAddedUpUntilTheyEndWithoutWritingToTheirLogs() {
        hosts.createGroup(GroupSpec.of("other", "echo")).block();
        RaftHost host = hosts.host("h1").orElseThrow();
        new ServiceMetrics(host, Set.of("tickets"), Tags.empty(), hosts.scheduler()).bindTo(registry);

        for (String group : List.of("a", "b")) {
            hosts.createGroup(GroupSpec.of(group, "tickets")).block();
            ServiceClient.of(hosts.group(group, ServiceMessage.codecs()), hosts.scheduler())
                    .submit(new Sell(1))
                    .block();
        }
        hosts.advance(Duration.ofSeconds(25));
        RaftNode<?, ?, ?> replica = host.replica("a").orElseThrow().node();
        long lastIndex = replica.status().lastIndex();

        hosts.advance(Duration.ofSeconds(11));
        assertThat(gauges()).containsExactly(2.0, 2.0);
        assertThat(replica.status().lastIndex()).isEqualTo(lastIndex);

        hosts.drive(hosts.backgroundClient().admin().deleteGroup("b")).block();
        hosts.advance(Duration.ofSeconds(5));
        assertThat(gauges()).containsExactly(1.0, 1.0);

        hosts.drive(host.close()).block();
        assertThat(registry.getMeters()).isEmpty();
    }

    private List<Double> gauges() {
        return List.of(
                registry.get("raft.failed.work")
                        .tags("node", "h1", "raft_service", "tickets")
                        .gauge()
                        .value(),
                registry.get("raft.consumer.backlog")
                        .tag("consumer", "mailer")
                        .gauge()
                        .value());
    }
}
