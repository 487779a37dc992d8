package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.StepVerifier;

/** Operators' procedures while hosts, groups or the catalog are down. */
@Tag("slow")
class HostOutageTest {

    private static final GroupSpec SHARDS = GroupSpec.of("a", "sum").withShards(6);

    /** The groups whose state machines cannot be created. */
    private final Set<String> broken = new HashSet<>();

    private HostCluster start(long seed, int initial, int newcomers) {
        Function<GroupId, StateMachine<?, ?, ?>> machines = group -> {
            if (broken.contains(group.name())) {
                throw new IllegalStateException("a bad release");
            }
            return new Sum();
        };
        HostCluster hosts = HostCluster.simulated(
                Map.of("sum", machines),
                spec -> spec.wrongClocks().seed(seed).nodes(initial).newcomers(newcomers));
        hosts.simulator().listen((host, group, cause) -> assertThat(group).isNotNull());
        return hosts;
    }

    private static void create(HostCluster hosts, GroupSpec spec) {
        hosts.createGroup(spec).then(hosts.awaitBalance()).block();
    }

    private static Health healthAfter(HostCluster hosts, String host, int tenths) {
        for (int i = 0;
                i < tenths
                        && hosts.host(host)
                                .filter(running -> running.health().isReady())
                                .isEmpty();
                i++) {
            hosts.advance(Duration.ofMillis(100));
        }
        return hosts.host(host).orElseThrow().health();
    }

    private static void assertServes(HostCluster hosts, GroupSpec spec) {
        spec.groupNames()
                .forEach(
                        name -> StepVerifier.create(hosts.group(name, new Sum()).submit(1L))
                                .expectNextCount(1)
                                .verifyComplete());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void eachHostCanBeWipedOnceTheOneBeforeIsReady(long seed) {
        HostCluster hosts = start(seed, 3, 0);
        create(hosts, SHARDS);

        for (String host : List.of("h1", "h2", "h3")) {
            hosts.wipe(host);
            hosts.restart(host);
            assertThat(healthAfter(hosts, host, 600).isReady()).isTrue();
        }

        assertServes(hosts, SHARDS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void releaseThatCannotStartIsNeverReady(int hostCount) {
        HostCluster hosts = start(1, hostCount, 0);
        create(hosts, SHARDS.withReplicas(hostCount));
        broken.addAll(SHARDS.groupNames());

        hosts.restart("h1");

        assertThat(healthAfter(hosts, "h1", 200))
                .matches(health -> !health.isReady() && health.reason().contains("a bad release"));
    }

    @Test
    void hostThatStartedCutOffIsCheckedWhenItMeetsTheOthers() {
        HostCluster hosts = start(1, 3, 0);
        create(hosts, SHARDS);
        broken.add("a.0of6");
        hosts.partition("h1");
        hosts.restart("h1");
        hosts.advance(Duration.ofSeconds(8));

        hosts.heal();
        hosts.advance(Duration.ofSeconds(8));

        assertThat(healthAfter(hosts, "h1", 0).reason()).contains("waits for its replica of a.0of6");
    }

    @Test
    void groupWhoseLogsAreDamagedKeepsNoHostUnready() throws IOException {
        BusyHosts busy = new BusyHosts(1, false, "h1", "h2", "h3");
        busy.load(0, 5);
        busy.hosts.crash("h3");
        busy.load(0, 20);
        for (String host : List.of("h1", "h2")) {
            busy.hosts.crash(host);
            var place = BusyHosts.find(busy.replica(host, 0), busy.commands(0).get(10))
                    .orElseThrow();
            place.disk().flip(place.file(), place.position(), 1);
            busy.hosts.simulator().group(busy.id(0)).checks().onDamaged(NodeId.of(host));
        }

        List.of("h1", "h2", "h3").forEach(busy.hosts::restart);

        assertThat(busy.serving()).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        assertThat(List.of("h1", "h2", "h3"))
                .allSatisfy(
                        host -> assertThat(healthAfter(busy.hosts, host, 100)).matches(Health::isReady));
    }

    @Test
    void groupThatIsBrokenEverywhereKeepsNoHostUnreadyAndNoNewOneWaiting() {
        HostCluster hosts = start(1, 1, 1);
        create(hosts, SHARDS.withReplicas(1));
        broken.add("a.0of6");

        hosts.restart("h1");

        assertThat(healthAfter(hosts, "h1", 200).isReady()).isTrue();
        StepVerifier.create(hosts.add("h2"))
                .assertNext(now -> {
                    assertThat(now.problems()).contains("Group a.0of6 on h1: a bad release");
                    assertThat(Objects.requireNonNull(now.hosts().get(NodeId.of("h2")))
                                    .replicaCount())
                            .isEqualTo(3);
                })
                .verifyComplete();
    }

    @ParameterizedTest
    @ValueSource(strings = {"abcaabb", "abcaa"})
    void noZoneHasHalfOfTheCatalog(String zones) {
        HostCluster hosts = start(1, 3, zones.length() - 3);
        for (int i = 0; i < zones.length(); i++) {
            String zone = zones.substring(i, i + 1);
            hosts.restart("h" + (i + 1), server -> server.zone(zone));
        }
        IntStream.rangeClosed(4, zones.length()).forEach(i -> hosts.add("h" + i).block());
        hosts.advance(Duration.ofSeconds(5));

        List<String> voters = hosts.awaitBalance().blockOptional().orElseThrow().hosts().values().stream()
                .filter(HostStatus::isCatalogVoter)
                .map(HostStatus::zone)
                .toList();

        assertThat(voters).allMatch(zone -> 2 * Collections.frequency(voters, zone) < voters.size());
    }

    @Test
    void hostWithReplicasCannotBeRemovedFromTheCatalog() {
        HostCluster hosts = start(1, 3, 0);
        create(hosts, GroupSpec.of("a", "sum"));

        StepVerifier.create(hosts.drive(hosts.backgroundClient()
                        .group(HostAdmin.CATALOG_GROUP, new Sum())
                        .admin()
                        .changeMembers(Members.of("h1", "h2"))))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("raft hosts drain"));
    }

    @Test
    void applicationStartsWithoutTheCatalog() {
        HostCluster hosts = start(1, 5, 0);
        GroupSpec pinned = GroupSpec.of("a", "sum").withHosts("h3", "h4", "h5");
        create(hosts, pinned);

        List.of("h1", "h2", "h3").forEach(hosts::crash);
        hosts.restart("h5");

        StepVerifier.create(hosts.createGroup(pinned)).verifyComplete();
        StepVerifier.create(hosts.createGroup(pinned.withShards(2))).verifyError(RaftException.Unavailable.class);
        assertServes(hosts, pinned);
    }
}
