package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import io.github.reactiveraft.test.ServiceClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Leaders keep to the memory budgets of other members. Each simulated heap has room for about 100 rows. */
@Tag("slow")
class HeapSharesTest {

    record Put(int key) implements Command<Boolean> {}

    record Clear() implements Command<Void> {}

    private static final long SCALE = 480_000;
    private static final Table<Integer, String> ROWS = Table.of("rows", Integer.class, String.class);
    private static final Service SERVICE = Service.named("rows")
            .table(ROWS)
            .command(
                    Put.class,
                    (put, tx) -> !tx.put(ROWS, put.key(), "x".repeat(870)).isEmpty())
            .voidCommand(
                    Clear.class, (clear, tx) -> tx.scan(ROWS, Range.all()).forEach(row -> tx.remove(ROWS, row.key())))
            .build();

    private static StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine(long scale) {
        return new ForwardingStateMachine<>(SERVICE.machine()) {
            @Override
            public void drawOn(HeapBudget budget) {
                super.drawOn(new ScaledBudget(budget, scale));
            }
        };
    }

    /** The number of rows that are taken. */
    private static Mono<Long> fill(ServiceClient client, int count, Scheduler timers) {
        return Flux.range(0, count)
                .delayElements(Duration.ofMillis(150), timers)
                .concatMap(key -> client.submit(new Put(key)).onErrorComplete(Refusal.class))
                .count();
    }

    private static ServiceClient create(HostCluster hosts, String name, String... members) {
        hosts.createGroup(SERVICE.groupSpec(name).withHosts(members).ledBy(members[0]))
                .block();
        return SERVICE.client(hosts.backgroundClient(), name, hosts.scheduler());
    }

    @Seeds(1)
    void leaderKeepsToTheFullestMember(RaftClusters clusters) {
        AtomicLong scale = new AtomicLong(SCALE);
        var cluster = clusters.simulated(() -> machine(scale.get()), RaftClusterSpec::wrongClocks);
        var small = cluster.followers().get(0);
        scale.set(2 * SCALE);
        cluster.restart(small);
        cluster.advance(Duration.ofSeconds(5));
        ServiceClient client = ServiceClusters.backgroundClient(cluster, "c1");

        assertThat(cluster.drive(fill(client, 120, cluster.scheduler())).block())
                .isBetween(48L, 57L);
        assertThat(small.raft().orElseThrow().diagnosis().sentence()).contains("memory budget", "-Xmx");

        cluster.drive(client.submit(new Clear())).block();
        assertThat(cluster.drive(fill(client, 10, cluster.scheduler())).block()).isEqualTo(10);
    }

    @Seeds(2)
    void leadersOnTwoHostsShareTheRoomOfAThirdOneThatIsDown(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(
                Map.of("rows", group -> machine(SCALE)),
                spec -> spec.wrongClocks().nodes(5));
        List<ServiceClient> groups =
                List.of(create(hosts, "a", "h1", "h2", "h5"), create(hosts, "b", "h3", "h4", "h5"));
        hosts.awaitBalance().block();
        hosts.crash("h5");

        Mono<Long> taken = Flux.fromIterable(groups)
                .flatMap(group -> fill(group, 90, hosts.scheduler()))
                .reduce(Long::sum);

        assertThat(hosts.drive(taken).block()).isBetween(95L, 104L);
    }

    @Seeds(1)
    void replicaMovesInOnlyWhenItFits(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("rows", group -> machine(SCALE)), RaftClusterSpec::wrongClocks);
        ServiceClient resident = create(hosts, "a", "h1");
        ServiceClient moving = create(hosts, "b", "h2");
        hosts.drive(fill(resident, 70, hosts.scheduler()).then(fill(moving, 70, hosts.scheduler())))
                .block();
        Supplier<GroupStatus> status = () -> Objects.requireNonNull(
                hosts.host("h3").orElseThrow().placement().groups().get("b"));

        hosts.backgroundClient()
                .admin()
                .moveGroup(SERVICE.groupSpec("b").withHosts("h1"))
                .onErrorComplete()
                .subscribe();
        hosts.advance(Duration.ofSeconds(20));
        assertThat(status.get().problem())
                .hasValueSatisfying(problem -> assertThat(problem).contains("does not fit"));

        hosts.drive(resident.submit(new Clear())).block();
        hosts.advance(Duration.ofSeconds(30));
        assertThat(status.get().hosts()).containsExactly(NodeId.of("h1"));
    }
}
