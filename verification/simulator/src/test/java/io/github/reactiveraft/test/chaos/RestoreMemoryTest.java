package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Flux;

/** Restores keep to the memory budgets of the hosts. Each simulated heap has room for about 100 rows. */
@Tag("slow")
class RestoreMemoryTest {

    record Put(int key) implements Command<Boolean> {}

    private static final long SCALE = 4_800;
    private static final Table<Integer, String> ROWS = Table.of("rows", Integer.class, String.class);
    private static final Service SERVICE = Service.named("rows")
            .table(ROWS)
            .command(
                    Put.class,
                    (put, tx) -> !tx.put(ROWS, put.key(), "x".repeat(100_000)).isEmpty())
            .build();

    @Seeds(1)
    void copyThatWouldTakeTheRoomOfOthersIsRefusedAndLeavesNothing(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters, 1);
        ByteBuffer backup = filled(hosts, spec("a", "h1"), 55);

        assertThatThrownBy(() -> restore(hosts, backup, spec("copy", "h1")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageMatching(".*copy needs about 2\\d{4} MiB.* h1 has 1\\d{4} MiB free.*-Xmx.*");

        assertOnlyGroup(hosts, "a");
        assertThat(fill(hosts, "a", 55, 10)).isEqualTo(10);
    }

    @Seeds(1)
    void copiesAreRestoredWhileTheyFit(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters, 3);
        ByteBuffer backup = filled(hosts, spec("a", "h1", "h2", "h3"), 36);

        restore(hosts, backup, spec("first", "h1", "h2", "h3"));

        assertThat(status(hosts, "first").hosts()).hasSize(3);
        assertThatThrownBy(() -> restore(hosts, backup, spec("second", "h1", "h2", "h3")))
                .isInstanceOf(RaftException.Rejected.class);
    }

    @Seeds(1)
    void copyNeedsRoomOnTheOtherHostsToo(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters, 3);
        ByteBuffer backup = filled(hosts, spec("a", "h2"), 55);

        assertThatThrownBy(() -> restore(hosts, backup, SERVICE.groupSpec("copy")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("h2 has");
        assertOnlyGroup(hosts, "a");

        restore(hosts, backup, spec("copy", "h1", "h3"));
    }

    @Seeds(1)
    void tinyCopyIsRestoredOnAHostThatIsFullAlready(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters, 1);
        ByteBuffer backup = filled(hosts, spec("tiny", "h1"), 0);
        filled(hosts, spec("large", "h1"), 120);

        restore(hosts, backup, spec("copy", "h1"));

        assertThat(status(hosts, "copy").clusterId()).isPresent();
    }

    @Seeds(1)
    void shardsAddUp(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters, 1);
        ByteBuffer backup = filled(hosts, spec("a", "h1"), 10);

        assertThatThrownBy(() -> restore(hosts, backup, spec("copy", "h1").withShards(20)))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageMatching(".*copy needs about [89]\\d{4} MiB.*");

        assertOnlyGroup(hosts, "a");
    }

    @Seeds(1)
    void groupsThatFilledTheirHostsAreRestoredOnEmptyOnes(RaftClusters clusters) {
        HostCluster lost = hosts(clusters, 3);
        ByteBuffer a = filled(lost, SERVICE.groupSpec("a"), 50);
        ByteBuffer b = filled(lost, SERVICE.groupSpec("b"), 70);
        assertThat(fill(lost, "a", 50, 1)).isZero();
        HostCluster hosts = hosts(clusters, 3);

        restore(hosts, a, SERVICE.groupSpec("a"));
        restore(hosts, b, SERVICE.groupSpec("b"));

        assertThat(status(hosts, "b").hosts()).hasSize(3);
        assertThatThrownBy(() -> restore(hosts, filled(hosts(clusters, 1), spec("c", "h1"), 50), spec("c", "h1")))
                .isInstanceOf(RaftException.Rejected.class);
    }

    @Seeds(1)
    void hostWithoutRoomDoesNotHoldUpAGroupThatIsNoCopy(RaftClusters clusters) {
        ByteBuffer backup = filled(hosts(clusters, 1), spec("a", "h1"), 80);
        HostCluster hosts = hosts(clusters, 3);
        filled(hosts, spec("b", "h2"), 80);

        restore(hosts, backup, SERVICE.groupSpec("a"));

        assertThat(status(hosts, "a").hosts()).containsExactly(NodeId.of("h1"), NodeId.of("h3"));
        assertThat(fill(hosts, "b", 80, 5)).isEqualTo(5);
    }

    @Seeds(3)
    void copyThatNobodyWaitsForStaysRefusedAfterARestart(RaftClusters clusters) {
        HostCluster hosts = hosts(clusters, 1);
        ByteBuffer backup = filled(hosts, spec("original", "h1"), 55);
        hosts.drive(hosts.backgroundClient()
                        .admin()
                        .createGroup(unpacked(hosts, backup, spec("copy", "h1")))
                        .take(Duration.ofMillis(400), hosts.scheduler()))
                .block();

        hosts.restart("h1");
        hosts.advance(Duration.ofSeconds(20));

        assertThat(status(hosts, "copy").clusterId()).isEmpty();
        assertThat(status(hosts, "copy").problem().orElseThrow()).contains("needs about");
        assertThat(fill(hosts, "original", 55, 10)).isEqualTo(10);
        hosts.drive(hosts.backgroundClient().admin().deleteGroup("copy")).block();
        assertOnlyGroup(hosts, "original");
    }

    private static HostCluster hosts(RaftClusters clusters, int count) {
        return clusters.hosts(Map.of("rows", group -> machine()), spec -> spec.nodes(count));
    }

    private static StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return new ForwardingStateMachine<>(SERVICE.machine()) {
            @Override
            public void drawOn(HeapBudget budget) {
                super.drawOn(new ScaledBudget(budget, SCALE));
            }
        };
    }

    private static GroupSpec spec(String name, String... members) {
        return SERVICE.groupSpec(name).withHosts(members);
    }

    /** Creates a group with as many of these rows as fit, and returns its backup. */
    private static ByteBuffer filled(HostCluster hosts, GroupSpec spec, int rowCount) {
        hosts.createGroup(spec).block();
        fill(hosts, spec.name(), 0, rowCount);
        Flux<ByteBuffer> backup = hosts.backgroundClient()
                .group(spec.name(), ServiceMessage.codecs())
                .admin()
                .takeBackup();
        return hosts.drive(Chunks.join(backup)).blockOptional().orElseThrow();
    }

    /** The number of rows that are taken. */
    private static long fill(HostCluster hosts, String name, int firstKey, int count) {
        ServiceClient client = SERVICE.client(hosts.backgroundClient(), name, hosts.scheduler());
        return hosts.drive(Flux.range(firstKey, count)
                        .delayElements(Duration.ofMillis(150), hosts.scheduler())
                        .concatMap(key -> client.submit(new Put(key)).onErrorComplete(Refusal.class))
                        .count())
                .blockOptional()
                .orElseThrow();
    }

    private static void restore(HostCluster hosts, ByteBuffer backup, GroupSpec spec) {
        hosts.createGroup(unpacked(hosts, backup, spec)).block();
        hosts.advance(Duration.ofSeconds(2));
    }

    private static GroupSpec unpacked(HostCluster hosts, ByteBuffer backup, GroupSpec spec) {
        spec.groupNames()
                .forEach(name -> hosts.simulator().host("h1").directory().restore(name, backup));
        return spec.withImportFrom(NodeId.of("h1"));
    }

    private static GroupStatus status(HostCluster hosts, String name) {
        return Objects.requireNonNull(
                hosts.host("h1").orElseThrow().placement().groups().get(name));
    }

    private static void assertOnlyGroup(HostCluster hosts, String name) {
        hosts.advance(Duration.ofSeconds(2));
        assertThat(hosts.host("h1").orElseThrow().placement().groups()).containsOnlyKeys(name);
        assertThat(hosts.simulator().hosts())
                .flatMap(host ->
                        host.directory().groups().stream().map(GroupId::name).toList())
                .containsOnly(name);
    }
}
