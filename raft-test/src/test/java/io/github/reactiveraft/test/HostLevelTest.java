package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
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

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void journalBeginsOnlyAfterTheSwitch(int levelOfOneHost) {
        HostCluster busy = HostCluster.simulated(Map.of("sum", group -> new Sum()), spec -> {});
        busy.restart("h3", server -> server.maxFeatureLevel(levelOfOneHost));
        busy.advance(Duration.ofSeconds(10));

        List<String> names = List.of("a", "b");
        names.forEach(name -> busy.createGroup(GroupSpec.of(name, "sum").withHosts("h1", "h2"))
                .block());
        HostClient client = busy.simulator().client("load");

        var done = Flux.fromIterable(names)
                .map(name -> client.group(name, new Sum()))
                .flatMap(group -> Flux.range(0, 200).concatMap(number -> group.submit(1L)))
                .count()
                .toFuture();
        busy.advance(Duration.ofSeconds(10));

        assertThat(done).isCompletedWithValue(400L);
        assertThat(busy.simulator().host("h1").directory().journal().disk().names(""))
                .filteredOn(name -> name.startsWith("journal-"))
                .hasSize(levelOfOneHost == 3 ? 1 : 0);
    }
}
