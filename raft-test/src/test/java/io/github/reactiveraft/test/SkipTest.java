package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.DurableConsumer;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Idle time is skipped, and what is due in it runs at its time. */
@Tag("slow")
class SkipTest {

    record Hold() implements Command<String> {}

    record IsHeld() implements Query<Boolean> {}

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Duration MONTH = Duration.ofDays(30);
    private static final long HALF_DAY_MILLIS = Duration.ofHours(12).toMillis();
    private static final long CLOSE_MILLIS = 20;

    /** The heartbeats of three minutes take about as many. */
    private static final long FEW_TASKS = 30_000;

    private final List<Long> delays = new ArrayList<>();

    @Seeds(3)
    void monthRunsEachTimerOnTimeWithoutAnElectionOrAWarning(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> {});
        cluster.awaitConverged().block();
        long term = term(cluster);
        long before = logTime(cluster);
        Duration start = cluster.elapsed();

        cluster.skip(MONTH);

        assertThat(cluster.elapsed()).isEqualTo(start.plus(MONTH));
        assertThat(logTime(cluster) - before).isCloseTo(MONTH.toMillis(), within(CLOSE_MILLIS));
        expectPunctual(30);
        assertThat(term(cluster)).isEqualTo(term);
        assertThat(cluster.lastLogLines()).doesNotContain("WARN");
        assertThat(cluster.nodes())
                .allMatch(node -> node.raft().orElseThrow().diagnosis().isHealthy());
        assertThat(taskCount(cluster)).isLessThan(FEW_TASKS);
    }

    @Seeds(4)
    void timersArePunctualWithWrongClocks(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, RaftClusterSpec::wrongClocks);
        cluster.leader().raft().orElseThrow().admin().transferLeadership().block();

        cluster.skip(WEEK);

        cluster.node(1)
                .watch(1)
                .take(7)
                .map(Change::value)
                .doOnNext(late -> assertThat(late).isLessThan(CLOSE_MILLIS))
                .blockLast();
        assertThat(taskCount(cluster)).isLessThan(FEW_TASKS);
    }

    @Seeds(3)
    void nodesThatWereAwayContinueWithTheSkippedTime(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> spec.nodes(5));
        long before = logTime(cluster);
        cluster.isolate(cluster.followers().get(0));
        cluster.crash(cluster.leader());

        cluster.skip(WEEK);
        cluster.heal();
        cluster.nodes().forEach(cluster::restart);
        cluster.skip(WEEK);

        assertThat(logTime(cluster) - before).isCloseTo(2 * WEEK.toMillis(), within(1_000L));
        expectPunctual(14);
    }

    @Seeds(1)
    void timersWaitForAMajorityAndRunWhenItReturns(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> {});
        cluster.nodes().forEach(cluster::isolate);
        cluster.scheduler().schedule(cluster::heal, 1, TimeUnit.DAYS);

        cluster.skip(DAY.multipliedBy(2));

        List<Long> late = cluster.leader()
                .watch(1)
                .take(2)
                .map(Change::value)
                .collectList()
                .block();
        assertThat(late).first().satisfies(first -> assertThat(first).isCloseTo(HALF_DAY_MILLIS, within(5_000L)));
        assertThat(late).last().isEqualTo(0L);
    }

    @Seeds(3)
    void commandsOfScheduledTasksRunAtTheirTimeThoughANodeIsDown(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(() -> new Alarms(DAY));
        RaftClient<Long, String, Long> client = cluster.backgroundClient("c1");
        long before = logTime(cluster);
        cluster.crash(cluster.followers().get(0));
        List<Long> days = new ArrayList<>();
        Flux.interval(DAY, cluster.scheduler())
                .concatMap(tick -> client.submit(Alarms.TICK))
                .subscribe(millis -> days.add(Duration.ofMillis(millis - before).toMinutes()));

        cluster.skip(DAY.multipliedBy(3).plusMinutes(1));

        assertThat(days).containsExactly(1_440L, 2_880L, 4_320L);
    }

    @Seeds(2)
    void hostsSkipForAllTheirGroups(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("alarms", group -> new Alarms(DAY)), spec -> {});
        for (String name : List.of("a", "b")) {
            hosts.createGroup(GroupSpec.of(name, "alarms")).block();
            RaftClient<Long, String, Long> group = hosts.backgroundClient().group(name, new Alarms(DAY));
            group.submit(HALF_DAY_MILLIS + 60_000L * name.charAt(0)).block();
            group.watch(1).subscribe(change -> delays.add(change.value()));
        }

        hosts.skip(WEEK);

        expectPunctual(14);
        assertThat(hosts.lastLogLines()).doesNotContain("WARN");
        assertThat(taskCount(hosts)).isLessThan(FEW_TASKS);
    }

    @Seeds(1)
    void followerBehindASlowLinkHearsOfATimerBeforeTimeIsSkipped(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> {});
        ClusterNode<Long, String, Long> follower = cluster.followers().get(0);
        cluster.slowLink(cluster.leader(), follower, Duration.ofMillis(300));
        List<Long> hours = new ArrayList<>();
        follower.raft()
                .orElseThrow()
                .watch(1)
                .subscribe(change -> hours.add(cluster.elapsed().toHours()), closed -> {});

        cluster.skip(DAY.multipliedBy(3));

        assertThat(hours).containsExactly(12L, 36L, 60L);
    }

    @Seeds(1)
    void faultHasItsEffectInALongWait(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);
        ClusterNode<Long, String, Long> leader = cluster.leader();
        cluster.blockIncoming(leader);

        StepVerifier.withVirtualTime(() -> Mono.delay(WEEK).then(cluster.submit(1L)))
                .thenAwait(WEEK)
                .expectNext(1L)
                .verifyComplete();

        assertThat(leader.isLeader()).isFalse();
    }

    @Seeds(1)
    void idleConsumerLetsTimePassAndGetsItsEventOnTime(RaftClusters clusters) {
        record Remind() implements Command<Void> {}
        record Reminder() {}
        DurableConsumer<Reminder> mailer = DurableConsumer.of("mailer", Reminder.class);
        Service service = Service.named("reminders")
                .consumer(mailer)
                .voidCommand(Remind.class, (remind, tx) -> tx.emit(new Reminder()))
                .command(Hold.class, (hold, tx) -> {
                    tx.schedule("remind", WEEK, new Remind());
                    return "held";
                })
                .build();
        var cluster = clusters.simulated(service::machine);
        List<Long> hours = new ArrayList<>();
        ServiceClusters.backgroundClient(cluster, "worker")
                .consume(
                        mailer,
                        delivery -> Mono.just(hours.add(cluster.elapsed().toHours())))
                .subscribe();
        ServiceClusters.client(cluster, "c1").submit(new Hold()).block();

        cluster.skip(MONTH);

        assertThat(hours).containsExactly(WEEK.toHours());
        assertThat(taskCount(cluster)).isLessThan(FEW_TASKS);
    }

    @Seeds(1)
    void rowOfAServiceExpiresAtItsTime(RaftClusters clusters) {
        Table<Integer, String> holds = Table.of("holds", Integer.class, String.class);
        Service service = Service.named("holds")
                .table(holds)
                .command(Hold.class, (hold, tx) -> tx.put(holds, 1, "held", WEEK))
                .query(IsHeld.class, (query, view) -> view.get(holds, 1).isPresent())
                .build();
        var cluster = clusters.simulated(service::machine);
        ServiceClient client = ServiceClusters.client(cluster, "c1");
        client.submit(new Hold()).block();

        cluster.skip(WEEK.minusSeconds(1));
        assertThat(client.read(new IsHeld()).block()).isTrue();
        cluster.skip(Duration.ofSeconds(2));
        assertThat(client.read(new IsHeld()).block()).isFalse();

        assertThat(client.submit(new Hold()).block()).isEqualTo("held");
    }

    @Seeds(1)
    void longWaitsSkipAsWell(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> {});
        Flux<Change<Long>> rings = cluster.client("c2").watch();

        StepVerifier.create(rings.take(7)).thenAwait(WEEK).expectNextCount(7).verifyComplete();
        StepVerifier.withVirtualTime(() -> rings.elapsed().skip(1).take(6))
                .thenAwait(WEEK.plusHours(1))
                .thenConsumeWhile(ring -> Math.abs(ring.getT1() - DAY.toMillis()) < 200)
                .verifyComplete();

        expectPunctual(14);
        // Each of the two waits simulates its first three minutes.
        assertThat(taskCount(cluster)).isLessThan(3 * FEW_TASKS);
    }

    @Seeds(1)
    void stepOfAVerifierSkipsHours(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> {});

        StepVerifier.create(cluster.client("c2").watch(1))
                .then(() -> cluster.skip(Duration.ofHours(13)))
                .expectNextCount(1)
                .thenCancel()
                .verify();

        assertThat(taskCount(cluster)).isLessThan(FEW_TASKS);
    }

    @Seeds(1)
    void delayOfAnOperatorEndsInOrderWithTheTimers(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = withDailyAlarm(clusters, spec -> {});
        long before = logTime(cluster);

        StepVerifier.withVirtualTime(() -> Mono.delay(WEEK).then(cluster.submit(Alarms.TICK)))
                .thenAwait(MONTH)
                .assertNext(now -> assertThat(now - before).isCloseTo(WEEK.toMillis(), within(100L)))
                .verifyComplete();
    }

    @Seeds(1)
    void durationOutOfRangeIsRefused(RaftClusters clusters) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(Sum::new);

        assertThatThrownBy(() -> cluster.skip(DAY.negated())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> cluster.skip(DAY.multipliedBy(1_000_000))).hasMessageContaining("200 years");
    }

    /** It rings in half a day, and then each day. */
    private RaftCluster<Long, String, Long> withDailyAlarm(RaftClusters clusters, Consumer<RaftClusterSpec> spec) {
        RaftCluster<Long, String, Long> cluster = clusters.simulated(() -> new Alarms(DAY), spec);
        cluster.submit(HALF_DAY_MILLIS).block();
        cluster.backgroundClient("watcher").watch(1).subscribe(change -> delays.add(change.value()), lost -> {});
        return cluster;
    }

    private void expectPunctual(int count) {
        assertThat(delays).hasSize(count).allMatch(late -> late < CLOSE_MILLIS);
    }

    private static long logTime(RaftCluster<Long, String, Long> cluster) {
        return cluster.submit(Alarms.TICK).blockOptional().orElseThrow();
    }

    private static long term(RaftCluster<?, ?, ?> cluster) {
        return cluster.leader().status().map(RaftStatus::term).orElseThrow();
    }

    private static long taskCount(SimulatedCluster cluster) {
        return cluster.run.simulation().taskCount();
    }
}
