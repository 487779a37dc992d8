package io.github.reactiveraft.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.test.HostCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostMetricsTest {

    private final MockClock clock = new MockClock();
    private final MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
    private final HostCluster hosts = HostCluster.simulated(Map.of("echo", group -> new Echo()), spec -> spec.seed(1));

    @Test
    void replicasComeAndGoWithoutNewMetersOrFallingCounters() {
        bind();
        int meterCount = registry.getMeters().size();
        assertThat(gauge("raft.host.replicas")).isEqualTo(1);

        hosts.createGroup(GroupSpec.of("more", "echo").withShards(5)).block();
        hosts.awaitBalance().block();
        pass();

        assertThat(registry.getMeters()).hasSize(meterCount);
        assertThat(gauge("raft.host.replicas")).isEqualTo(6);
        assertThat(gauge("raft.host.leaders")).isEqualTo(2);
        assertThat(gauge("raft.host.degraded.tasks")).isZero();
        long syncs = registry.get("raft.host.sync").tag("kind", "echo").timer().count();
        assertThat(syncs).isPositive();

        hosts.drive(hosts.backgroundClient().admin().deleteGroup("more")).block();
        pass();

        assertThat(gauge("raft.host.replicas")).isEqualTo(1);
        assertThat(registry.get("raft.host.sync").timer().count()).isGreaterThanOrEqualTo(syncs);
    }

    @Test
    void anOutageShowsWithoutAQuorum() {
        bind();
        List<String> names = List.of("raft.hosts.up", "raft.groups.leaderless", "raft.groups.problems");
        assertThat(names).map(this::gauge).containsExactly(3.0, 0.0, 0.0);

        hosts.crash("h2");
        hosts.crash("h3");
        pass();

        assertThat(names).map(this::gauge).containsExactly(1.0, 1.0, 1.0);
    }

    @Test
    void deadHostIsOneProblemWhoseSeverityFollowsItsConsequences() {
        bind();
        assertThat(problems()).isEmpty();

        hosts.crash("h3");
        pass();
        assertThat(problems()).containsExactly("1 ERROR UNREACHABLE");

        hosts.crash("h2");
        pass();
        assertThat(problems()).containsExactly("2 OUTAGE UNREACHABLE");

        hosts.restart("h2");
        hosts.restart("h3");
        pass();
        assertThat(problems()).isEmpty();
    }

    /** The first scrape adds the series of a rare severity. */
    private List<String> problems() {
        registry.get("raft.problems").gauge().value();
        return registry.get("raft.problems").gauges().stream()
                .filter(gauge -> gauge.value() > 0)
                .map(gauge -> (int) gauge.value() + " " + gauge.getId().getTag("severity") + " "
                        + gauge.getId().getTag("code"))
                .toList();
    }

    @Test
    void metersAreBoundOnceAndLeaveWithTheHost() {
        RaftHost host = bind();
        assertThatIllegalArgumentException().isThrownBy(() -> new HostMetrics(host).bindTo(registry));

        hosts.drive(host.close()).block();

        assertThat(registry.getMeters()).isEmpty();
    }

    private RaftHost bind() {
        hosts.createGroup(GroupSpec.of("first", "echo")).block();
        RaftHost host = hosts.host("h1").orElseThrow();
        new HostMetrics(host).bindTo(registry);
        pass();
        return host;
    }

    private void pass() {
        hosts.advance(Duration.ofSeconds(10));
        clock.add(Duration.ofSeconds(10));
    }

    private double gauge(String name) {
        return registry.get(name).gauge().value();
    }
}
