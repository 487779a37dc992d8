package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import reactor.test.StepVerifier;

@RaftTest(nodes = 5, properties = "raft.patience=200ms")
class MachineSliceTest {

    @Autowired
    RaftCluster<Long, String, Long> cluster;

    @SpringBootApplication(proxyBeanMethods = false)
    static class Application {}

    @Seeds(3)
    void eachTestHasANewClusterWithItsSeed(
            RaftClusters clusters, TestInfo test, @Autowired RaftClient<Long, String, Long> client) {
        assertThat(test.getDisplayName()).isEqualTo("seed " + cluster.seed()).isEqualTo("seed " + clusters.seed());
        assertThat(cluster.nodes()).hasSize(5);
        StepVerifier.create(client.submit(5L)).expectNext(5L).verifyComplete();

        cluster.nodes().forEach(cluster::restart);

        assertThat(cluster.drive(client.read("")).block()).isEqualTo(5);
    }

    @Test
    void otherComponentsAreLeftOut(ApplicationContext context) {
        assertThat(context.getBeanNamesForType(Reports.class)).isEmpty();
        assertThat(context.getBeanNamesForType(RSocketRaftTransport.class)).isEmpty();
    }

    @Nested
    class Inner {
        @Test
        void propertiesReachTheNodes(@Autowired RaftNode<Long, String, Long> node) {
            cluster.isolate(cluster.node(1));
            cluster.advance(Duration.ofSeconds(5));
            Duration before = cluster.elapsed();

            StepVerifier.create(node.submit(1L)).verifyError(RaftException.class);

            assertThat(cluster.elapsed().minus(before)).isLessThan(Duration.ofSeconds(1));
        }
    }
}
