package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems.Tree;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck.OneFault;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck.Sequel;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimHosts;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Each fault of each member, under a load that makes it show. */
@Tag("slow")
class OneProblemTest {

    private static final String LARGE = "x".repeat(50_000);
    private static final GroupSpec ORDERS = GroupSpec.of("orders", "echo").withShards(4);
    private static final Map<OneFault, List<ProblemCode>> CODES = Map.of(
            OneFault.CRASH, List.of(ProblemCode.UNREACHABLE),
            OneFault.PAUSE, List.of(ProblemCode.UNREACHABLE),
            OneFault.ISOLATION, List.of(ProblemCode.UNREACHABLE),
            OneFault.NO_INCOMING_CONNECTIONS, List.of(ProblemCode.ONE_WAY, ProblemCode.UNREACHABLE),
            OneFault.NO_OUTGOING_CONNECTIONS, List.of(ProblemCode.ONE_WAY),
            OneFault.FULL_DISK, List.of(ProblemCode.DISK_FULL),
            OneFault.STALLED_DISK, List.of(ProblemCode.DISK_STALLED));

    private static final class Echo implements StateMachine<String, String, String> {
        @Override
        public String apply(String command, ApplyContext<String> context) {
            return "done";
        }

        @Override
        public String query(String query) {
            return query;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }

        @Override
        public Codec<String> commandCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<String> resultCodec() {
            return Codec.utf8();
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneFaultOfANodeIsOneProblem(OneFault fault) {
        runForEachMember(ofNodes(fault.name().length()), fault);
    }

    @ParameterizedTest
    @EnumSource
    void oneFaultOfAHostIsOneProblem(OneFault fault) {
        runForEachMember(ofHosts(fault.name().length()), fault);
    }

    /** Each member has the fault, and each sequel follows it once. */
    private static void runForEachMember(ProblemCheck check, OneFault fault) {
        Sequel[] sequels = Sequel.values();
        for (int turn = 0; turn < sequels.length; turn++) {
            expect(fault, check.run(fault, check.members().get(turn % 3), sequels[turn]));
        }
    }

    @Test
    void correctedClockIsNoLongerReported() {
        for (ProblemCheck check : List.of(ofNodes(1), ofHosts(1))) {
            check.members()
                    .forEach(victim -> assertThat(check.runWrongClock(victim)).isNotEmpty());
        }
    }

    private static ProblemCheck ofNodes(long seed) {
        SimCluster<String, String, String> cluster = SimCluster.of(
                Echo::new,
                spec -> spec.nodes(3)
                        .seed(seed)
                        .disks(StorageSettings.defaults().withSegmentBytes(1 << 16)));
        cluster.startAll();
        RaftClient<String, String, String> writer = cluster.client("writer", Duration.ofSeconds(5));
        ProblemCheck check = new ProblemCheck(
                cluster.simulation(),
                cluster.network(),
                cluster.machines(),
                NodeId.of("reader"),
                ProblemCheck.ofNodes(
                        cluster.client("reader", Duration.ofSeconds(5)).admin(),
                        cluster.simulation().scheduler()),
                Mono.defer(() -> writer.submit(LARGE)));
        cluster.advance(Duration.ofSeconds(5));
        return check;
    }

    private static ProblemCheck ofHosts(long seed) {
        SimHosts cluster = hosts(seed).simulator();
        List<RaftClient<String, String, String>> writers = ORDERS.groupNames().stream()
                .map(name -> cluster.client("writer" + name.charAt(7)).group(name, new Echo()))
                .toList();
        return new ProblemCheck(
                cluster.simulation(),
                cluster.network(),
                cluster.hosts().subList(0, 3),
                NodeId.of("reader"),
                ProblemCheck.ofHosts(
                        cluster.client("reader"), cluster.simulation().scheduler()),
                Flux.fromIterable(writers)
                        .flatMap(writer -> writer.submit(LARGE))
                        .then());
    }

    private static void expect(OneFault fault, Optional<Tree> found) {
        assertThat(found.map(tree -> tree.cause().code())).get().isIn(CODES.get(fault));
    }

    @Test
    void groupsWithoutALeaderAreListedUnderEachDeadHost() {
        HostCluster hosts = hosts(1);
        hosts.crash("h2");
        hosts.crash("h3");

        List<Tree> found = reportAfterAWhile(hosts);

        assertThat(found)
                .extracting(tree -> String.valueOf(tree.cause().member()))
                .containsExactly("h2", "h3");
        assertThat(found)
                .allSatisfy(tree -> assertThat(tree.consequences())
                        .filteredOn(problem -> problem.severity() == Problem.Severity.OUTAGE)
                        .extracting(Problem::group)
                        .containsExactlyElementsOf(ORDERS.groupNames()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void oneBrokenLinkIsOneProblemAndNoOutageWhicheverHostIsAsked(long seed) {
        HostCluster hosts = hosts(seed);
        hosts.blockConnections("h1", "h2");
        hosts.blockConnections("h2", "h1");

        assertThat(Stream.generate(() -> reportAfterAWhile(hosts)).limit(3))
                .allSatisfy(found -> assertThat(found)
                        .extracting(tree -> tree.severity() + " " + tree.cause().code())
                        .containsExactly("ERROR ONE_WAY"));
    }

    @Test
    void learnerOfTheCatalogBlamesTheVoterThatStoresNoVote() {
        HostCluster hosts = withTwoVoters();

        hosts.pause("h1");

        assertOnlyProblemIsOfFirstHost(reportAfterAWhile(hosts), ProblemCode.NO_LEADER);
    }

    @Test
    void creationThatWaitsForTheCatalogIsListedUnderTheCauseOfThat() {
        HostCluster hosts = withTwoVoters();
        hosts.backgroundClient()
                .admin()
                .createGroup(GroupSpec.of("a", "echo").withHosts("h2"))
                .onErrorComplete(RaftException.class)
                .subscribe();
        RaftHost second = hosts.host("h2").orElseThrow();
        hosts.simulator().simulation().runUntil(() -> second.replica("a").isPresent(), Duration.ofSeconds(10));

        hosts.pause("h1");

        assertOnlyProblemIsOfFirstHost(reportAfterAWhile(hosts), ProblemCode.CREATING);
    }

    private static void assertOnlyProblemIsOfFirstHost(List<Tree> found, ProblemCode consequence) {
        assertThat(found).singleElement().satisfies(tree -> {
            assertThat(tree.cause().member()).isEqualTo(NodeId.of("h1"));
            assertThat(tree.consequences()).extracting(Problem::code).contains(consequence);
        });
    }

    /** The third host is drained, so it is only a learner of the catalog. */
    private static HostCluster withTwoVoters() {
        HostCluster hosts = HostCluster.simulated(Map.of("echo", group -> new Echo()), spec -> spec.seed(1));
        hosts.awaitBalance().block();
        hosts.backgroundClient().admin().drainHost(NodeId.of("h3")).subscribe();
        hosts.advance(Duration.ofSeconds(15));
        assertThat(hosts.simulator().catalog().checks().membership().voters())
                .containsExactly(NodeId.of("h1"), NodeId.of("h2"));
        hosts.simulator().network().firewall().block(NodeId.of("reader"), NodeId.of("h1"), Firewall.Action.REJECT);
        return hosts;
    }

    @Test
    void drainedHostThatIsDownIsToBeRemoved() {
        HostCluster hosts = hosts(1);
        hosts.add("h4").block();
        hosts.crash("h2");
        hosts.backgroundClient().admin().drainHost(NodeId.of("h2")).subscribe();
        hosts.advance(Duration.ofSeconds(30));

        assertThat(reportAfterAWhile(hosts))
                .singleElement()
                .matches(tree -> tree.cause().sentence().contains("raft hosts remove h2"));
    }

    private static List<Tree> reportAfterAWhile(HostCluster hosts) {
        List<Tree> found = new ArrayList<>();
        hosts.advance(Duration.ofSeconds(15));
        ProblemCheck.ofHosts(hosts.simulator().client("reader"), hosts.scheduler())
                .subscribe(found::addAll);
        hosts.advance(Duration.ofSeconds(30));
        return found;
    }

    private static HostCluster hosts(long seed) {
        HostCluster hosts = HostCluster.simulated(
                Map.of("echo", group -> new Echo()), spec -> spec.seed(seed).newcomers(1));
        hosts.createGroup(ORDERS).block();
        hosts.awaitBalance().block();
        return hosts;
    }
}
