package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck;
import io.github.reactiveraft.test.chaos.serving.ServingCheck;
import io.github.reactiveraft.test.chaos.serving.ServingGroup;
import io.github.reactiveraft.test.chaos.serving.SlownessEvidence;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Shows the known limits, and that similar runs outside of their conditions are violations. If a limit is no longer
 * met, remove it from {@link KnownLimit}, together with its condition.
 */
@ExtendWith(Quiet.class)
@Tag("slow")
class KnownLimitsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final ChaosBench bench = ChaosBench.of(ChaosBench.plan(2));
    private final SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster = bench.cluster;
    private final RandomGenerator random = cluster.simulation().random("damage");

    @Test
    void slowLeaderThatIsCutOffFromOneFollowerGivesWay() {
        assertMet(serveWithSlowLeader(true));
    }

    @Test
    void slowLeaderThatReachesAllFollowersGivesWay() {
        assertMet(serveWithSlowLeader(false));
    }

    @Test
    void sessionThatExpiresForAnotherReasonIsAFalseClaimOfHealth() {
        SimCluster<RegisterWrite, Integer, RegisterAnswer> sound = withShortSessions();
        Verdicts verdicts =
                serve(sound, leaderOf(sound), Mono.error(new RaftException.SessionExpired("It has expired")));

        assertThat(verdicts.expected()).isEmpty();
        assertThat(verdicts.violations().get(Finding.Kind.WORDING)).contains("claims to be well");
    }

    @Test
    void leaderHandsOverJustAfterItsSlownessHasEnded() {
        int leader = bench.start();
        Disposable load = load();
        bench.advance(3_000);
        cluster.slowFiles(leader, 200);
        cluster.runUntil(
                () -> cluster.node(leader)
                        .filter(SlownessEvidence::isSlowLeader)
                        .isPresent(),
                LIMIT);
        // Until the last of the five rounds that confirm it has had a slow write.
        bench.advance(3_800);
        load.dispose();
        bench.machines.heal();

        assertMet(converge(), KnownLimit.HANDOVER_AFTER_SLOWNESS);
    }

    @Test
    void handoverForAnotherReasonIsAViolation() {
        int leader = bench.start();
        bench.machines.heal();
        Mono.delay(Duration.ofSeconds(2), bench.machines.world())
                .then(cluster.node(leader).orElseThrow().admin().transferLeadership(cluster.id((leader + 1) % 3)))
                .subscribe();

        assertThat(converge().violations().get(Finding.Kind.PROGRESS)).contains("A healed cluster holds elections");
    }

    @Test
    void lateMemberCannotStandInForADamagedOne() {
        damageBesideLateMember();

        assertMet(converge(), KnownLimit.LATE_MEMBER_CANNOT_VOTE);
    }

    @Test
    void clusterWithoutAMajorityMustNameTheTrueCause() {
        damageBesideLateMember();
        cluster.disconnect(2);

        assertThat(converge().violations()).containsOnlyKeys(Finding.Kind.WORDING);
    }

    @Test
    void membersThatAreAllDamagedElectNoLeader() {
        bench.machines.allowDamageOnAll();
        bench.start();
        Disposable load = load();
        bench.advance(3_000);
        load.dispose();
        bench.advance(3_000);

        for (int node = 0; node < cluster.size(); node++) {
            TailDamage tail =
                    TailDamage.ofLog(cluster.disk(node).disk(), random).orElseThrow();
            bench.machines.disks().spoil(node, Fault.ROT_ENTRY, disk -> tail.inflict(disk, random));
        }

        assertMet(converge(), KnownLimit.MAJORITY_DAMAGED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateReplicaCannotStandInForADamagedOrWipedOne(boolean isWiped) {
        HostMachines hosts = hostsWithoutTheThird(true);
        SimHost second = hosts.cluster.host("h2");
        GroupId id = hosts.latest("a");
        assertThat(hosts.canLose(hosts.cluster.group(id), second)).isTrue();

        if (isWiped) {
            second.kill(false);
            second.directory().wipe(id);
        } else {
            damage(hosts, second, hosts.cluster.group(id));
        }

        assertMet(restartAndExplain(hosts), KnownLimit.LATE_MEMBER_CANNOT_VOTE);
    }

    /** The catalog's bootstrap waits for an answer of each host, and so can name all their directories. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void catalogHasNoLateMember(boolean isWiped) {
        HostMachines hosts = hostsWithoutTheThird(false);
        assertThat(hosts.cluster.catalog().checks().membership().dataOf(NodeId.of("h3")))
                .isNotZero();
        SimHost second = hosts.cluster.host("h2");
        assertThat(hosts.canLose(hosts.cluster.catalog(), second)).isTrue();

        if (isWiped) {
            second.kill(false);
            second.directory().wipe();
        } else {
            damage(hosts, second, hosts.cluster.catalog());
        }

        assertThat(restartAndExplain(hosts).expected()).isEmpty();
        assertThat(hosts.cluster.hosts().subList(0, 3))
                .allMatch(host -> host.running().orElseThrow().health().isReady());
    }

    @Test
    void groupWhoseReplicasAreAllDamagedElectsNoLeader() {
        HostMachines hosts = hostsWithoutTheThird(true);
        hosts.cluster.host("h3").start();
        hosts.cluster.simulation().advance(LIMIT);

        hosts.cluster
                .hosts()
                .subList(0, 3)
                .forEach(host -> damage(hosts, host, hosts.cluster.group(hosts.latest("a"))));

        assertMet(restartAndExplain(hosts), KnownLimit.MAJORITY_DAMAGED);
    }

    @Test
    void lateHostAloneExplainsNothing() {
        HostMachines hosts = hostsWithoutTheThird(true);

        assertThat(restartAndExplain(hosts).violations()).containsOnlyKeys(Finding.Kind.PROGRESS);
    }

    /** The third of three initial hosts misses the catalog's bootstrap, or, if it has registered, that of a group. */
    private static HostMachines hostsWithoutTheThird(boolean isRegistered) {
        HostMachines hosts = LongStream.range(1, 100)
                .mapToObj(seed -> new HostMachines(ChaosBench.plan(seed), ""))
                .filter(each -> each.initialCount == 3)
                .findFirst()
                .orElseThrow();
        Simulation simulation = hosts.cluster.simulation();
        hosts.cluster.hosts().subList(0, 3).forEach(SimHost::start);
        // The catalog's bootstrap needs an answer of each host, and those come before the first election timeout.
        simulation.advance(isRegistered ? LIMIT : Duration.ofMillis(100));
        hosts.cluster.host("h3").kill(false);
        if (isRegistered) {
            GroupSpec spec = GroupSpec.of("a", HostMachines.PLAIN).withHosts("h1", "h2", "h3");
            hosts.client("operator").admin().createGroup(spec).subscribe(none -> {}, simulation::fail);
            simulation.advance(LIMIT);
            hosts.created.add(hosts.latest("a"));
        } else {
            simulation.advance(LIMIT);
        }
        return hosts;
    }

    private void damage(HostMachines hosts, SimHost host, SimGroup group) {
        assertThat(hosts.canDamage(group, host)).isTrue();
        host.kill(false);
        CrashDisk disk = Objects.requireNonNull(hosts.logs(host).get(group)).disk();
        TailDamage.ofLog(disk, random).orElseThrow().inflict(disk, random);
        group.checks().onDamaged(host.id());
    }

    /** The restart of all ends the term of a leader, which could still have admitted the late member. */
    private static Verdicts restartAndExplain(HostMachines hosts) {
        Findings findings = new Findings(hosts.cluster.simulation());
        return findings.judge("", () -> {
            hosts.cluster.hosts().subList(0, 3).forEach(host -> host.kill(false));
            hosts.cluster.hosts().subList(0, 3).forEach(SimHost::start);
            hosts.cluster.simulation().advance(LIMIT.multipliedBy(2));
            throw new HostOutages(hosts).explain(Finding.progress("The hosts do not converge"), findings);
        });
    }

    @Test
    void lateMemberAloneExplainsNothing() {
        bootstrapWithoutTheThird();
        cluster.disconnect(1);
        cluster.start(2);

        assertThat(converge().violations()).containsOnlyKeys(Finding.Kind.PROGRESS);
    }

    @Test
    void memberThatIsLostForGoodHoldsUpTheSwitch() {
        RollingUpgrade upgrade = new RollingUpgrade(cluster, bench.machines);
        cluster.install(2, () -> RollingUpgrade.release(1));
        IntStream.of(0, 1).forEach(node -> cluster.install(node, () -> RollingUpgrade.release(2)));
        bench.start();
        bench.advance(3_000);
        cluster.kill(2);
        bench.machines.giveUp(2);
        bench.write(100);
        bench.advance(10_000);

        assertMet(bench.machines.findings().judge("", upgrade::check), KnownLimit.SWITCH_NEEDS_ALL_MEMBERS);
    }

    @Test
    void reportOfTwoMembersMayBlameEitherEnd() {
        SimCluster<RegisterWrite, Integer, RegisterAnswer> two = SimCluster.of(
                RegisterMachine::new, spec -> spec.nodes(1).newcomers(1).seed(1));
        two.startAll();
        two.advance(Duration.ofSeconds(5));
        two.node(0)
                .orElseThrow()
                .admin()
                .changeMembers(Members.of("n1").withLearner("n2"))
                .subscribe();
        two.advance(Duration.ofSeconds(5));
        ProblemCheck check = new ProblemCheck(
                two.simulation(),
                two.network(),
                two.machines(),
                NodeId.of("reader"),
                ProblemCheck.ofNodes(
                        two.client("reader", LIMIT).admin(), two.simulation().scheduler()),
                two.client("writer", LIMIT).read(0));

        Verdicts verdicts = new Findings(two.simulation())
                .judge(
                        "",
                        () -> check.run(
                                ProblemCheck.OneFault.NO_OUTGOING_CONNECTIONS,
                                two.machines().get(0),
                                ProblemCheck.Sequel.REPAIR));

        assertMet(verdicts, KnownLimit.EITHER_END_OF_TWO);
    }

    private static void assertMet(Verdicts verdicts, KnownLimit... limits) {
        assertThat(verdicts.violations()).isEmpty();
        assertThat(verdicts.expected()).containsExactly(limits);
    }

    private Verdicts converge() {
        return bench.machines
                .findings()
                .judge("", new Convergence(cluster, bench.machines, bench.client()::mustSucceed)::check);
    }

    private void bootstrapWithoutTheThird() {
        IntStream.of(0, 1).forEach(node -> {
            cluster.start(node);
            cluster.connect(node);
        });
        bench.leader();
        bench.advance(3_000);
    }

    private void damageBesideLateMember() {
        bootstrapWithoutTheThird();
        Disposable load = load();
        bench.advance(1_000);
        load.dispose();
        TailDamage tail = TailDamage.ofLog(cluster.disk(1).disk(), random).orElseThrow();
        bench.advance(2_000);
        bench.machines.disks().spoil(1, Fault.ROT_ENTRY, disk -> tail.inflict(disk, random));
        cluster.start(0);
        cluster.connect(0);
        cluster.start(2);
        cluster.connect(2);
    }

    private Disposable load() {
        return Flux.range(1, 4)
                .flatMap(number -> new ChaosClient(bench.plan, number, cluster, bench.clientChecks).run(() -> true))
                .subscribe(none -> {}, cluster.simulation()::fail);
    }

    private static SimCluster<RegisterWrite, Integer, RegisterAnswer> withShortSessions() {
        SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster = SimCluster.of(
                RegisterMachine::new,
                spec -> spec.nodes(3)
                        .seed(1)
                        .disks(StorageSettings.defaults())
                        .settings(settings -> settings.sessions(
                                new SessionPolicy(true, Duration.ofSeconds(2), Duration.ofSeconds(10)))));
        cluster.startAll();
        cluster.advance(Duration.ofSeconds(5));
        return cluster;
    }

    private static int leaderOf(SimCluster<?, ?, ?> cluster) {
        return IntStream.range(0, cluster.size())
                .filter(cluster::isLeader)
                .findFirst()
                .orElseThrow();
    }

    private static Verdicts serveWithSlowLeader(boolean isCutOff) {
        SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster = withShortSessions();
        int leader = leaderOf(cluster);
        cluster.process(leader).orElseThrow().delayFiles(Duration.ofMillis(1_200));
        if (isCutOff) {
            cluster.network().link(cluster.id(leader), cluster.id((leader + 1) % 3), false);
            cluster.network().link(cluster.id((leader + 1) % 3), cluster.id(leader), false);
        }
        return serve(cluster, leader, Mono.empty());
    }

    /** @param ofLeader ends each probe through the leader, which is the member with a fault */
    private static Verdicts serve(
            SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster, int leader, Mono<Void> ofLeader) {
        RegisterProbe probe = new RegisterProbe(ClientChecks.of(cluster), cluster.simulation());
        var group = new ServingGroup<RegisterWrite, Integer, RegisterAnswer>(
                "the cluster",
                () -> IntStream.range(0, 3)
                        .mapToObj(cluster::node)
                        .flatMap(Optional::stream)
                        .toList(),
                cluster.client("probe", Duration.ofSeconds(10)),
                client -> probe.through(client)
                        .then(client.equals(cluster.node(leader).orElseThrow()) ? ofLeader : Mono.empty()));
        var check = new ServingCheck<>(
                cluster.simulation(), cluster.network(), group, id -> !id.equals(cluster.id(leader)));
        Findings findings = new Findings(cluster.simulation());
        return findings.judge("", () -> ServingCheck.run(cluster.simulation(), findings, List.of(check)));
    }
}
