package io.github.reactiveraft.system.hosts;

import static io.github.reactiveraft.system.hosts.LocalHosts.await;
import static io.github.reactiveraft.system.hosts.LocalHosts.id;
import static io.github.reactiveraft.system.hosts.LocalHosts.until;
import static io.github.reactiveraft.system.hosts.LocalHosts.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class HostsTest {
    @TempDir
    Path root;

    /** With the defaults, a host that a busy machine makes slow gets no leaders, which the report then has to say. */
    @ParameterizedTest(name = "defaults: {0}")
    @ValueSource(booleans = {true, false})
    @Tag("sweep")
    void hostsComeAndGoUnderLoad(boolean hasDefaults) {
        try (LocalHosts hosts = new LocalHosts(
                root,
                server -> hasDefaults ? server : server.handOverWhenSlow(false).probation(Duration.ZERO))) {
            GroupSpec spec = GroupSpec.of("orders", "sum").withShards(10);
            await(hosts.admin.createGroup(spec));
            AtomicBoolean isLoaded = new AtomicBoolean(true);
            CompletableFuture<Void> load = Flux.fromIterable(spec.groupNames())
                    .map(hosts::group)
                    .flatMap(shard -> Mono.defer(() -> shard.submit(1L))
                            .delayElement(Duration.ofMillis(50))
                            .repeat(isLoaded::get)
                            .index((count, sum) -> assertThat(sum).isEqualTo(count + 1)))
                    .then()
                    .toFuture();

            hosts.start(4);
            hosts.start(5);
            await(hosts.admin.addHost(id(4), hosts.address(4)).mergeWith(hosts.admin.addHost(id(5), hosts.address(5))));
            assertThat(value(hosts.admin.awaitBalance().last()).hosts().values())
                    .hasSize(5)
                    .allMatch(host -> host.replicaCount() == 6);
            requireLeaders(hosts, hasDefaults, List.of(2, 2, 2, 2, 2));

            await(Flux.just(id(1), id(2))
                    .flatMap(host -> hosts.admin.drainHost(host).then(hosts.admin.removeHost(host))));
            requireLeaders(hosts, hasDefaults, List.of(3, 3, 4));
            until(() -> hosts.groupDirectories(1).isEmpty());
            isLoaded.set(false);
            await(Mono.fromFuture(load));
        }
    }

    /** @param mayAvoidHosts if so, a host may have too few, as soon as the report says that it is or was slow */
    private static void requireLeaders(LocalHosts hosts, boolean mayAvoidHosts, List<Integer> even) {
        RaftAdmin catalog =
                hosts.client.group(HostAdmin.CATALOG_GROUP, new CatalogCodecs()).admin();
        until(() -> {
            Collection<HostStatus> balanced =
                    value(hosts.admin.awaitBalance().last()).hosts().values();
            List<Integer> counts =
                    balanced.stream().map(HostStatus::leaderCount).sorted().toList();
            if (!mayAvoidHosts) {
                assertThat(counts).isEqualTo(even);
            }
            List<NodeId> withTooFew = balanced.stream()
                    .filter(host -> host.leaderCount() < even.get(0))
                    .map(HostStatus::id)
                    .toList();
            return counts.equals(even)
                    || (!withTooFew.isEmpty() && avoided(catalog).containsAll(withTooFew));
        });
    }

    private static List<NodeId> avoided(RaftAdmin catalog) {
        return value(MemberReport.from(catalog, null)).stream()
                .flatMap(MemberReport::allProblems)
                .filter(problem ->
                        problem.code() == ProblemCode.SLOW_MEMBER || problem.code() == ProblemCode.ON_PROBATION)
                .flatMap(problem -> Stream.ofNullable(problem.member()))
                .toList();
    }

    @Test
    void hostThatWasAwayOrWipedGetsThePresentGroups() throws IOException {
        try (LocalHosts hosts = new LocalHosts(root, server -> server)) {
            await(hosts.admin.createGroup(GroupSpec.of("a", "sum")));
            assertThat(value(hosts.group("a").submit(7L))).isEqualTo(7);
            hosts.stop(3);
            await(hosts.admin.deleteGroup("a").then(hosts.admin.createGroup(GroupSpec.of("a", "sum"))));
            await(hosts.group("a").submitAll(Flux.just(1L).repeat(499)));
            hosts.start(3);
            await(hosts.admin.awaitBalance());
            until(() -> hosts.groupDirectories(3).equals(hosts.groupDirectories(1)));

            hosts.stop(2);
            Files.move(hosts.directory(2), root.resolve("lost"));
            hosts.start(2);
            until(() -> hosts.host(2).health().isReady()
                    && hosts.host(2).placement().isBalanced());
            hosts.stop(1);

            assertThat(value(hosts.host(2).group("a", new SumMachine()).submit(1L)))
                    .isEqualTo(501);
        }
    }

    @Test
    void anyHostShowsTheWayAndGroupsServeWithoutTheCatalog() {
        try (LocalHosts hosts = new LocalHosts(root, server -> server)) {
            await(hosts.admin.createGroup(GroupSpec.of("a", "sum").withHosts("h3")));
            Mono<RaftClient<Long, Long, Long>> ofOneGroup = RSocketRaftClient.of(new SumMachine(), "shop")
                    .group("a")
                    .seeds(hosts.address(1))
                    .connect();
            StepVerifier.create(Mono.usingWhen(ofOneGroup, client -> client.submit(5L), RaftClient::close))
                    .expectNext(5L)
                    .expectComplete()
                    .verify(LocalHosts.TIMEOUT);

            IntStream.of(1, 2, 3).forEach(hosts::stop);
            hosts.start(3);

            assertThat(value(hosts.group("a").submit(1L))).isEqualTo(6);
        }
    }

    @Test
    void groupThatLostItsMajorityGoesOnFromARecoveredReplica() throws IOException {
        try (LocalHosts hosts = new LocalHosts(root, server -> server)) {
            await(hosts.admin.createGroup(GroupSpec.of("a", "sum").withHosts("h1", "h2")));
            RaftClient<Long, Long, Long> client = hosts.group("a");
            await(client.submit(7L));
            assertThatThrownBy(() -> await(hosts.admin.unsafeReplaceGroup("a", id(1))))
                    .hasMessageContaining("has a leader");
            String name = hosts.groupDirectories(1).get(0);
            hosts.stop(2);
            Path aside = Files.move(
                    hosts.directory(2).resolve("groups/" + name),
                    hosts.directory(2).resolve("groups/saved-" + name));
            hosts.start(2);
            until(() -> hosts.host(3).placement().problems().toString().contains("lost its majority"));

            hosts.stop(1);
            Path survivor = hosts.directory(1).resolve("groups/" + name);
            LostMajority.of(List.of(RaftStorage.in(survivor))).unsafeRecover();
            Files.move(
                    survivor,
                    Files.createDirectory(hosts.directory(1).resolve("import")).resolve("a"));
            hosts.start(1);
            await(hosts.admin.unsafeReplaceGroup("a", id(1)));

            assertThat(value(client.read(0L))).isEqualTo(7);
            until(() -> !hosts.groupDirectories(2).contains(name));
            assertThat(aside.resolve("identity")).exists();
        }
    }

    @Test
    void backupBecomesAnotherGroup() {
        try (LocalHosts hosts = new LocalHosts(root, server -> server)) {
            await(hosts.admin.createGroup(GroupSpec.of("a", "sum")));
            RaftClient<Long, Long, Long> original = hosts.group("a");
            await(original.submit(7L));
            Backup backup =
                    value(Backups.save(original.admin().takeBackup(), root.resolve("a.backup"), BackupProgress.NONE));

            Backups.restore(
                    backup.forCluster("shop", "b"),
                    id(2),
                    Members.of("h2"),
                    hosts.directory(2).resolve("import/b"),
                    BackupProgress.NONE);
            await(hosts.admin.createGroup(GroupSpec.of("b", "sum").withImportFrom(id(2))));
            hosts.stop(2);

            assertThat(value(hosts.group("b").submit(1L))).isEqualTo(8);
            assertThat(value(original.read(0L))).isEqualTo(7);
        }
    }

    @Test
    void ownClientOfAHostIgnoresAnotherClusterAtTheAddressesOfRemovedHosts() throws IOException {
        try (LocalHosts hosts = new LocalHosts(root, server -> server)) {
            GroupSpec spec = GroupSpec.of("a", "sum").withReplicas(1);
            await(hosts.admin.createGroup(spec).then(hosts.group("a").submit(7L)));
            hosts.start(4);
            HostAdmin own = hosts.host(4).admin();
            await(own.addHost(id(4), hosts.address(4)));
            await(Flux.just(id(1), id(2), id(3))
                    .concatMap(host -> own.drainHost(host).then(own.removeHost(host))));
            for (int host = 1; host <= 3; host++) {
                hosts.stop(host);
                Files.move(hosts.directory(host), root.resolve("removed" + host));
            }
            IntStream.of(1, 2, 3).forEach(hosts::start);
            await(hosts.host(1).admin().createGroup(spec));
            RaftClient<Long, Long, Long> other = hosts.host(1).group("a", new SumMachine());
            await(other.submit(100L));

            assertThat(value(hosts.host(4).group("a", new SumMachine()).submit(1L)))
                    .isEqualTo(8);

            hosts.stop(4);
            hosts.start(4);
            await(hosts.host(4).admin().deleteGroup("a"));

            assertThat(hosts.groupDirectories(4)).isEmpty();
            assertThat(value(other.read(0L))).isEqualTo(100);
        }
    }
}
