package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.host.GroupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** A disk that does not work stops a rolling restart, though the catalog and idle groups have nothing to write. */
@Tag("slow")
class HostHealthTest {

    @Seeds(2)
    void hostIsNotReadyWhileItsDiskIsFull(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters);

        expectUnreadyBetween(hosts, hosts::fullDisk, hosts::freeDisk, "has a full disk");
    }

    @Seeds(2)
    void hostIsNotReadyWhileItsDiskHasStalledThoughAGroupServesReads(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters);

        var idle = hosts.backgroundClient().group("idle", new Sum());
        Disposable reads = Flux.interval(Duration.ofMillis(20), hosts.scheduler())
                .flatMap(tick -> idle.read("").onErrorComplete())
                .subscribe();

        expectUnreadyBetween(hosts, hosts::stallDisk, hosts::resumeDisk, "finishes no writes");
        reads.dispose();
    }

    @Seeds(1)
    void hostsStayReadyForTheirOtherGroupsIfAllDisksAreFull(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters);
        List<String> names = List.of("h1", "h2", "h3");
        names.forEach(hosts::fullDisk);
        var busy = hosts.backgroundClient().group("busy", new Sum());

        // One at a time, so that all hosts get the entry that no longer fits.
        Flux.range(0, 3_000)
                .concatMap(number -> busy.submit(1L))
                .onErrorComplete()
                .subscribe();
        hosts.advance(Duration.ofSeconds(30));

        assertThat(names)
                .map(name -> health(hosts, name))
                .allMatch(health -> health.isReady() && health.reason().contains("full disk"));
    }

    private static HostCluster hosts(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("sum", group -> new Sum()), spec -> {});
        hosts.createGroup(GroupSpec.of("busy", "sum")).block();
        hosts.createGroup(GroupSpec.of("idle", "sum")).block();
        hosts.awaitBalance().block();
        hosts.advance(Duration.ofSeconds(10));
        return hosts;
    }

    private static void expectUnreadyBetween(
            HostCluster hosts, Consumer<String> fault, Consumer<String> repair, String reason) {
        fault.accept("h1");
        var busy = hosts.backgroundClient().group("busy", new Sum());
        hosts.drive(Flux.range(0, 3_000).flatMap(number -> busy.submit(1L))).blockLast();
        hosts.advance(Duration.ofSeconds(20));

        assertThat(health(hosts, "h1").readiness()).isEqualTo(Health.Readiness.DEGRADED);
        assertThat(health(hosts, "h1").reason()).contains(reason);
        assertThat(health(hosts, "h2").isReady()).isTrue();

        repair.accept("h1");
        hosts.advance(Duration.ofSeconds(20));

        assertThat(health(hosts, "h1").isReady()).isTrue();
    }

    private static Health health(HostCluster hosts, String name) {
        return hosts.host(name).orElseThrow().health();
    }
}
