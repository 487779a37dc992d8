package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.micrometer.RaftObservations;
import io.github.reactiveraft.recipes.Recipes;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ActuatorTest extends ApplicationFixture {

    private static final String READINESS = "/actuator/health/readiness";
    private static final String LIVENESS = "/actuator/health/liveness";

    @Test
    void readinessNeedsAQuorumAndLivenessOnlyTheNode() {
        var n1 = start(node(1, 2) + " raft.cluster=shop", Everything.class);
        assertThat(get(n1, READINESS)).startsWith("503");
        assertThat(get(n1, LIVENESS)).startsWith("200");
        assertThat(get(n1, "/actuator/raft")).contains("\"cause\":\"NOT_STARTED\"", "\"reachable\":false");

        var n2 = start(node(2, 2) + " raft.cluster=shop");
        await().atMost(LIMIT).until(() -> get(n1, READINESS).startsWith("200"));
        assertThat(get(n1, "/actuator/raft")).contains("\"cluster\":\"shop\"", "\"role\":\"LEADER\"", address(2));
        assertThat(http(n1, "POST", "/actuator/raft").block(LIMIT)).startsWith("405");
        assertThat(n1.getBean(MeterRegistry.class)
                        .get("raft.term")
                        .tag("raft_cluster", "shop")
                        .gauge()
                        .value())
                .isPositive();
        n1.getBean(Recipes.class)
                .counter("c")
                .add(1)
                .as(n1.getBean(RaftObservations.class)::submit)
                .block(LIMIT);
        assertThat(get(n1, "/actuator/metrics/raft.submit")).startsWith("200");

        n2.close();
        await().atMost(LIMIT).until(() -> get(n1, READINESS).startsWith("503"));
        assertThat(get(n1, LIVENESS)).startsWith("200");

        nodeOf(n1).close().block(LIMIT);
        assertThat(get(n1, LIVENESS)).startsWith("503");
        assertThat(get(n1, "/actuator/raft")).contains("\"problem\":", "closed");
    }

    @Test
    void theQuotaOfTheRecipesIsAPropertyAndAMeter() {
        var member = start(node(1, 1) + " raft.recipes.quota=2MB", Everything.class);
        MeterRegistry meters = member.getBean(MeterRegistry.class);

        await().atMost(LIMIT)
                .until(() -> meters.get("raft.recipes.quota").gauge().value() == 2 << 20);
        member.getBean(Recipes.class)
                .map("m", Codec.utf8())
                .put("k", "v".repeat(10_000))
                .block(LIMIT);

        assertThat(meters.get("raft.recipes.used").tag("node", "n1").gauge().value())
                .isGreaterThan(10_000);
    }

    @Test
    void aGroupOfTheApplicationStaysAsItIs() {
        var alone = start(
                node(1, 2) + " management.endpoint.health.group.readiness.include=readinessState", Everything.class);

        assertThat(get(alone, READINESS)).startsWith("200");
        assertThat(get(alone, "/actuator/health")).startsWith("503");
    }

    @Test
    void aClientReportsItsClusterButStaysReadyWithoutIt() {
        var member = start(node(1, 1));
        var client = start("raft.patience=100ms raft.seeds=" + address(1), Everything.class);
        await().atMost(LIMIT).until(() -> get(client, "/actuator/health").startsWith("200"));
        assertThat(get(client, "/actuator/raft")).contains("\"role\":\"LEADER\"");

        member.close();

        await().atMost(LIMIT).until(() -> get(client, "/actuator/health").startsWith("503"));
        assertThat(get(client, READINESS)).startsWith("200");
        assertThat(get(client, "/actuator/raft")).contains("\"problem\":");
    }
}
