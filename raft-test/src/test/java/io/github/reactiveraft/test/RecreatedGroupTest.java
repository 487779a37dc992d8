package io.github.reactiveraft.test;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

class RecreatedGroupTest {
    @Test
    void clientLeavesADeletedGroupThatAStaleHostStillNames() {
        HostCluster hosts = HostCluster.simulated(Map.of("sum", group -> new Sum()), spec -> spec.nodes(4));
        GroupSpec group = GroupSpec.of("a", "sum").withHosts("h1", "h2", "h3");
        RaftClient<Long, String, Long> sum = hosts.group("a", new Sum());
        StepVerifier.create(hosts.createGroup(group).then(sum.submit(5L)))
                .expectNext(5L)
                .verifyComplete();
        hosts.advance(Duration.ofSeconds(2));

        hosts.partition("h4");
        StepVerifier.create(hosts.drive(hosts.backgroundClient().admin().deleteGroup("a"))
                        .then(hosts.createGroup(group)))
                .verifyComplete();

        StepVerifier.create(sum.read("sum")).expectNext(0L).verifyComplete();
    }
}
