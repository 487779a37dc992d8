package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.RaftNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.web.reactive.server.WebTestClient;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"raft.node=n1", "spring.main.web-application-type=reactive"})
class NodeTest {

    @Value("${local.server.port}")
    int port;

    @Test
    void nodeServesAndIsPartOfTheProbes(
            @Autowired Orders orders, @Autowired RaftNode<?, ?, ?> node, @Autowired MeterRegistry meters) {
        assertThat(orders.next()).isEqualTo(1);
        await().atMost(Duration.ofMinutes(1)).until(() -> node.health().isReady());

        probe("readiness")
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.components.raft.status")
                .isEqualTo("UP");
        probe("liveness")
                .expectBody()
                .jsonPath("$.components.raftLiveness.status")
                .isEqualTo("UP");
        assertThat(meters.get("raft.term").gauge().value()).isPositive();
    }

    private WebTestClient.ResponseSpec probe(String group) {
        return WebTestClient.bindToServer()
                .responseTimeout(Duration.ofMinutes(1))
                .build()
                .get()
                .uri("http://127.0.0.1:" + port + "/actuator/health/" + group)
                .exchange();
    }
}
