package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import java.time.Duration;
import java.util.Map;
import reactor.core.publisher.Mono;

class HostLevelTest {

    private static final Service SERVICE = Service.named("shop").build();

    @Seeds(1)
    void hostWithoutAReplicaHoldsAGroupBackAlsoWhileItIsDown(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("shop", SERVICE::machineFor), spec -> {});
        hosts.restart("h3", host -> host.maxFeatureLevel(1));
        hosts.awaitBalance().block();
        hosts.createGroup(SERVICE.groupSpec("a").withHosts("h1")).block();
        Mono<Integer> inForce = hosts.group("a", ServiceMessage.codecs())
                .admin()
                .commandVersions()
                .map(CommandVersions::inForce);
        hosts.advance(Duration.ofSeconds(5));
        assertThat(inForce.block()).isOne();

        hosts.crash("h3");
        hosts.restart("h1");
        hosts.advance(Duration.ofSeconds(10));
        assertThat(inForce.block()).isOne();

        hosts.createGroup(SERVICE.groupSpec("new").withHosts("h1")).block();
        assertThat(hosts.group("new", ServiceMessage.codecs())
                        .admin()
                        .commandVersions()
                        .map(CommandVersions::inForce)
                        .block())
                .isOne();

        hosts.restart("h3", host -> host.maxFeatureLevel(3));
        hosts.advance(Duration.ofSeconds(5));
        assertThat(inForce.block()).isEqualTo(3);
    }
}
