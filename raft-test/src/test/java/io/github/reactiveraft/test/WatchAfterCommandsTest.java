package io.github.reactiveraft.test;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A watch begins after the commands that were acknowledged to its client, and has the next one. */
@Tag("slow")
class WatchAfterCommandsTest {

    /** Enough for a simulated client to change its member between a command and a watch. */
    private static final int ROUND_COUNT = 60;

    @Seeds(3)
    void ofARemoteClient(RaftClusters clusters) {
        RaftClient<Long, String, Long> client = clusters.simulated(Sum::new).client("c1");

        expectOnlyLaterCommands(client::submit, client.watch());
    }

    /** Here a command needs no round trip to a follower, so its packet could overtake that of the watch. */
    @Seeds(2)
    void ofARemoteClientOfASingleNode(RaftClusters clusters) {
        RaftClient<Long, String, Long> client =
                clusters.simulated(Sum::new, spec -> spec.nodes(1)).client("c1");

        expectOnlyLaterCommands(client::submit, client.watch());
    }

    @Seeds(2)
    void ofAClientOfAGroup(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("sum", group -> new Sum()), spec -> {});
        hosts.createGroup(GroupSpec.of("a", "sum")).block();
        RaftClient<Long, String, Long> client = hosts.group("a", new Sum());

        expectOnlyLaterCommands(client::submit, client.watch());
    }

    @Seeds(1)
    void ofTheApplicationOnAFollower(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        cluster.awaitConverged().block();
        RaftNode<Long, String, Long> follower =
                cluster.followers().get(0).raft().orElseThrow();

        expectOnlyLaterCommands(follower::submit, follower.watch());
    }

    @Seeds(1)
    void ofAFollowerAfterTheSetUpOfTheTest(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);

        expectOnlyLaterCommands(cluster::submit, cluster.followers().get(0).watch());
    }

    @Seeds(3)
    void ofAClientAfterTheSetUpOfTheTest(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);

        expectOnlyLaterCommands(cluster::submit, cluster.client("c1").watch());
    }

    @Seeds(10)
    void afterTheLeaderHasCrashed(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        cluster.submit(1L).block();
        ClusterNode<Long, String, Long> follower = cluster.followers().get(0);
        cluster.crash(cluster.leader());

        expectFirst(follower.watch(), cluster.submit(1L), 2);
        expectFirst(cluster.client("c1").watch(), cluster.submit(1L), 3);
    }

    @Seeds(5)
    void asTheFirstCallOnANewCluster(RaftClusters clusters) {
        for (int count : new int[] {1, 3}) {
            RaftClient<Long, String, Long> client =
                    clusters.simulated(Sum::new, spec -> spec.nodes(count)).client("c1");

            expectFirst(client.watch(), client.submit(5L), 5);
        }
    }

    @Seeds(3)
    void afterConcurrentCommands(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        RaftClient<Long, String, Long> client = cluster.client("c1");
        cluster.drive(Flux.range(0, 50).flatMap(number -> client.submit(1L))).blockLast();

        expectFirst(client.watch(), client.submit(1L), 51);
    }

    @Seeds(1)
    void followerThatWasCutOffStillDeliversWhatItCatchesUpOn(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        cluster.awaitConverged().block();
        ClusterNode<Long, String, Long> follower = cluster.followers().get(0);
        cluster.isolate(follower);
        cluster.submit(5L).block();
        cluster.heal();

        expectFirst(follower.watch(), Mono.empty(), 5);
    }

    private static void expectOnlyLaterCommands(Function<Long, Mono<Long>> submit, Flux<Change<Long>> watch) {
        for (int round = 1; round <= ROUND_COUNT; round++) {
            submit.apply(1L).block();
            expectFirst(watch, submit.apply(1L), 2L * round);
        }
    }

    private static void expectFirst(Flux<Change<Long>> watch, Mono<?> next, long value) {
        StepVerifier.create(watch.map(Change::value))
                .then(next::block)
                .expectNext(value)
                .thenCancel()
                .verify();
    }
}
