package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems.Tree;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** Each test brings hosts into a state, does what their report advises, and expects that the report is empty again. */
@Tag("slow")
class HostAdviceTest {

    record Put(int key) implements Command<Void> {}

    record Clear() implements Command<Void> {}

    /** A simulated heap then has room for about 100 rows. */
    private static final long SMALL_HEAP = 480_000;

    private static final Table<Integer, String> ROWS = Table.of("rows", Integer.class, String.class);
    private static final Service SERVICE = Service.named("rows")
            .table(ROWS)
            .voidCommand(Put.class, (put, tx) -> tx.put(ROWS, put.key(), "x".repeat(870)))
            .voidCommand(
                    Clear.class, (clear, tx) -> tx.scan(ROWS, Range.all()).forEach(row -> tx.remove(ROWS, row.key())))
            .build();
    private static final GroupSpec A = SERVICE.groupSpec("a");

    private long scale = SMALL_HEAP;
    private boolean hasBug;
    private boolean areFiguresFailing;
    private int nextKey;
    private HostCluster hosts = cluster(3);

    private HostCluster cluster(int count) {
        HostCluster made =
                HostCluster.simulated(kinds(), spec -> spec.seed(1).nodes(count).newcomers(2));
        // The tests look for failed replicas in the report.
        made.simulator()
                .listen((host, group, cause) ->
                        assertThat(group).as("%s", cause).isNotNull());
        return made;
    }

    private Map<String, Function<GroupId, StateMachine<?, ?, ?>>> kinds() {
        return Map.of("rows", group -> new ForwardingStateMachine<>(SERVICE.machine()) {
            @Override
            public void drawOn(HeapBudget budget) {
                super.drawOn(new ScaledBudget(budget, scale));
            }

            @Override
            public Map<String, Long> figures() {
                if (areFiguresFailing) {
                    throw new IllegalStateException("no figures");
                }
                return super.figures();
            }

            @Override
            public ServiceMessage apply(ServiceMessage command, ApplyContext<ServiceMessage> context) {
                if (hasBug) {
                    throw new IllegalStateException("a bug");
                }
                return super.apply(command, context);
            }
        });
    }

    private HostAdmin admin() {
        return hosts.backgroundClient().admin();
    }

    private void run(Publisher<?> call) {
        hosts.drive(Flux.from(call).then()).block();
    }

    /** For a call that cannot end before the operator acts. */
    private void begin(Publisher<?> call) {
        run(Flux.from(call).take(Duration.ofSeconds(3), hosts.scheduler()));
    }

    private void create(GroupSpec spec) {
        run(admin().createGroup(spec).thenMany(admin().awaitBalance()));
    }

    private void add(String host) {
        NodeId id = NodeId.of(host);
        run(admin().addHost(id, hosts.simulator().network().address(id)));
    }

    private ServiceClient client(String group) {
        return SERVICE.client(hosts.backgroundClient(), group, hosts.scheduler());
    }

    private void put(String group, int count) {
        run(Flux.range(0, count)
                .delayElements(Duration.ofMillis(150), hosts.scheduler())
                .concatMap(each -> client(group).submit(new Put(nextKey++)).onErrorComplete(Refusal.class)));
    }

    private ByteBuffer backup() {
        return hosts.drive(Chunks.join(hosts.backgroundClient()
                        .group("a", ServiceMessage.codecs())
                        .admin()
                        .takeBackup()))
                .blockOptional()
                .orElseThrow();
    }

    private Placement placement() {
        return hosts.host("h1").orElseThrow().placement();
    }

    private List<Tree> report() {
        hosts.advance(Duration.ofSeconds(15));
        return reportAtOnce();
    }

    private List<Tree> reportAtOnce() {
        return hosts.drive(ProblemCheck.ofHosts(hosts.simulator().client("reader"), hosts.scheduler()))
                .blockOptional()
                .orElseThrow();
    }

    private List<Tree> assertAdvises(ProblemCode code, String advice) {
        List<Tree> found = report();
        assertThat(found.stream().flatMap(Tree::all).map(problem -> problem.code() + " " + problem.sentence()))
                .anyMatch(line -> line.startsWith(code + " ") && line.contains(advice));
        return found;
    }

    private void assertIsWell() {
        hosts.advance(Duration.ofSeconds(15));
        assertThat(report()).map(tree -> tree.cause().sentence()).isEmpty();
    }

    @Test
    void deadHostIsStartedOrReplaced() {
        create(A);
        hosts.crash("h2");
        assertAdvises(ProblemCode.UNREACHABLE, "otherwise start it. If its disk or its machine is lost, see 'Replace");
        hosts.restart("h2");
        assertIsWell();

        hosts.wipe("h2");
        hosts.restart("h2");
        assertIsWell();

        hosts.crash("h3");
        add("h4");
        run(admin().drainHost(NodeId.of("h3")));
        assertAdvises(ProblemCode.UNREACHABLE, "raft hosts remove h3");
        run(admin().removeHost(NodeId.of("h3")));
        assertIsWell();
    }

    @Test
    void twoDeadHostsOfFiveAreReplaced() {
        hosts = cluster(5);
        create(A.withReplicas(5));
        List<String> dead = List.of("h2", "h3");
        dead.forEach(hosts::crash);
        assertAdvises(ProblemCode.UNREACHABLE, "Replace a host");

        add("h6");
        add("h7");
        dead.forEach(host -> run(admin().drainHost(NodeId.of(host)).then(admin().removeHost(NodeId.of(host)))));

        assertIsWell();
    }

    @Test
    void hostWithoutAMajorityAdvisesNothingThatNeedsOneAndDoubtsItself() {
        create(A);
        hosts.isolate("h1");
        hosts.advance(Duration.ofSeconds(10));
        assertThat(placement().hosts().values())
                .flatMap(host -> host.problem().stream().toList())
                .hasSize(2)
                .allMatch(text -> text.contains("does not answer h1, which") && text.contains("cut off itself"))
                .noneMatch(text -> text.contains("drain") || text.contains("empty") || text.contains("Replace"));
        hosts.heal();
        assertIsWell();

        hosts.crash("h2");
        hosts.crash("h3");
        assertAdvises(ProblemCode.NO_LEADER, "start [h2, h3]");
        hosts.restart("h2");
        hosts.restart("h3");
        assertIsWell();
    }

    @Test
    void creationWaitsForItsHosts() {
        run(admin().awaitBalance());
        hosts.crash("h3");
        begin(admin().createGroup(A.withHosts("h3")));
        assertAdvises(ProblemCode.CREATING, "must be up");

        hosts.restart("h3");

        assertIsWell();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletionWaitsForAHostThatIsStartedOrDrained(boolean isLost) {
        create(A.withHosts("h3"));
        hosts.crash("h3");
        begin(admin().deleteGroup("a"));
        assertAdvises(ProblemCode.DELETING, "start those that are down, or see 'Replace a host'");

        if (isLost) {
            add("h4");
            run(admin().drainHost(NodeId.of("h3")).then(admin().removeHost(NodeId.of("h3"))));
        } else {
            hosts.restart("h3");
        }

        assertIsWell();
    }

    @Test
    void groupGetsItsLastReplicaFromAHostThatIsStarted() {
        create(A);
        hosts.simulator().host("h1").directory().restore("copy", backup());
        hosts.crash("h3");
        hosts.advance(Duration.ofSeconds(5));
        run(admin().createGroup(SERVICE.groupSpec("copy").withImportFrom(NodeId.of("h1"))));
        assertAdvises(ProblemCode.TOO_FEW_REPLICAS, "start or add hosts");

        hosts.restart("h3");

        assertIsWell();
    }

    @Test
    void stoppedReplicaIsRestartedWhenItsCauseIsFixed() {
        create(A.withHosts("h2"));
        hasBug = true;
        begin(client("a").submit(new Put(0)).onErrorComplete(RaftException.class));
        assertAdvises(ProblemCode.STOPPED, "a bug");

        hasBug = false;
        run(admin().restartGroup("a"));

        assertIsWell();
    }

    @Test
    void replicaStartsWhenItsHostHasTheMemory() {
        create(A.withHosts("h1"));
        create(SERVICE.groupSpec("b").withHosts("h2"));
        put("a", 70);
        put("b", 70);
        begin(admin().moveGroup(SERVICE.groupSpec("b").withHosts("h1")));
        assertAdvises(ProblemCode.START_FAILED, "raise -Xmx");

        restartWithMoreHeap("h2", "h1");

        assertIsWell();
        assertThat(placement().groups().get("b")).returns(Set.of(NodeId.of("h1")), GroupStatus::hosts);
    }

    private void restartWithMoreHeap(String... names) {
        scale = SMALL_HEAP / 4;
        for (String name : names) {
            assertThat(placement().hosts().get(NodeId.of(name))).returns(true, HostStatus::isUp);
            hosts.restart(name);
            hosts.advance(Duration.ofSeconds(10));
        }
    }

    @Test
    void refusedImportIsRestartedWhenItHasRoom() {
        create(A.withHosts("h1"));
        put("a", 55);
        hosts.simulator().host("h1").directory().restore("copy", backup());
        GroupSpec copy = SERVICE.groupSpec("copy").withHosts("h1").withImportFrom(NodeId.of("h1"));
        run(admin().createGroup(copy).take(Duration.ofMillis(400), hosts.scheduler()));
        hosts.restart("h1");
        assertAdvises(ProblemCode.IMPORT_REFUSED, "needs about");

        run(client("a").submit(new Clear()).then(admin().restartGroup("copy")));

        assertIsWell();
    }

    @Test
    void groupThatLostItsMajorityIsReplacedFromABackup() {
        create(A.withHosts("h2", "h3"));
        put("a", 1);
        ByteBuffer backup = backup();
        hosts.wipe("h3");
        hosts.restart("h3");
        assertAdvises(ProblemCode.MAJORITY_LOST, "see docs/operate/hosts.md");

        hosts.simulator().host("h2").directory().restore("a", backup);
        run(admin().unsafeReplaceGroup("a", NodeId.of("h2")));

        assertIsWell();
    }

    @Test
    void refusedMoveGoesOnWhenItsHostIsUpgraded() {
        create(A.withHosts("h1"));
        put("a", 1);
        hosts.simulator().host("h2").install(Map.of("rows", group -> new ForwardingStateMachine<>(SERVICE.machine()) {
            @Override
            public int commandVersion() {
                return 1;
            }
        }));
        hosts.restart("h2");
        begin(admin().moveGroup(A.withHosts("h2")));
        assertAdvises(ProblemCode.MOVE_REFUSED, "upgrade it first");

        hosts.simulator().host("h2").install(kinds());
        hosts.restart("h2");

        assertIsWell();
    }

    @Test
    void memoryBudgetWarnsOnceForEachHostUntilDataIsRemoved() {
        createThreeGroupsWith(24);
        assertThat(report()).isEmpty();

        List.of("a", "b", "c").forEach(group -> put(group, 6));

        assertEachHostWarnsOnce(ProblemCode.HEAP_LOW, "remove data");
        assertThat(placement().problems()).isEmpty();
        assertThat(hosts.host("h1").orElseThrow().reportedProblems())
                .map(ReportedProblem::code)
                .containsExactly("HEAP_LOW");
        run(client("a").submit(new Clear()));
        assertIsWell();
    }

    @Test
    void fullMemoryBudgetAllowsTheRestartsThatEnlargeIt() {
        createThreeGroupsWith(40);
        assertEachHostWarnsOnce(ProblemCode.HEAP_FULL, "raise -Xmx");

        restartWithMoreHeap("h3", "h2");
        assertThat(report()).map(Tree::severity).containsExactly(Problem.Severity.WARNING);
        restartWithMoreHeap("h1");

        assertIsWell();
        run(client("a").submit(new Put(nextKey)));
    }

    private void createThreeGroupsWith(int rowCount) {
        for (String group : List.of("a", "b", "c")) {
            create(SERVICE.groupSpec(group));
            put(group, rowCount);
        }
    }

    private void assertEachHostWarnsOnce(ProblemCode code, String advice) {
        assertThat(assertAdvises(code, advice).stream().flatMap(Tree::all))
                .allMatch(problem -> problem.code() == code && problem.severity() == Problem.Severity.WARNING)
                .map(problem -> String.valueOf(problem.member()))
                .containsExactlyInAnyOrder("h1", "h2", "h3");
    }

    @Test
    void otherHostsKnowTheCodeOfAStalledDiskAndAdviseNotToFreeSpace() {
        create(A);
        hosts.stallDisk("h3");
        put("a", 1);
        assertAdvises(ProblemCode.DISK_STALLED, "check the device");
        assertThat(placement().problems()).isNotEmpty().noneMatch(text -> text.contains("space"));
        assertThat(hosts.host("h1").orElseThrow().reportedProblems())
                .map(ReportedProblem::code)
                .containsExactly("DISK_STALLED");

        hosts.resumeDisk("h3");

        assertIsWell();
    }

    @Test
    void hostThatMissedTheQuestionIsAskedAgain() {
        create(A.withHosts("h1"));
        run(hosts.backgroundClient()
                .group(HostAdmin.CATALOG_GROUP, new CatalogCodecs())
                .admin()
                .transferLeadership(NodeId.of("h1")));
        assertIsWell();
        hosts.crash("h3");
        assertThat(reportAtOnce().stream().flatMap(Tree::all))
                .filteredOn(problem -> problem.code() == ProblemCode.NO_REPORT)
                .singleElement()
                .matches(problem -> problem.sentence().matches("h3 has given no report.*try again.*"));

        assertThat(report()).map(tree -> tree.cause().code()).containsExactly(ProblemCode.UNREACHABLE);
        hosts.restart("h3");

        assertIsWell();
    }

    @Test
    void replicaStartsWhenItsDiskHasRoom() {
        create(A.withHosts("h1", "h2"));
        hosts.fullDisk("h3");
        begin(admin().moveGroup(A.withHosts("h1", "h3")));
        assertThat(assertAdvises(ProblemCode.START_FAILED, "Free some space"))
                .map(tree -> tree.cause().sentence())
                .singleElement()
                .asString()
                .endsWith("tries again by itself");
        assertThat(placement().problems()).singleElement().asString().contains("Free some space");
        assertAdvises(ProblemCode.MOVE_REFUSED, "'raft hosts' shows what keeps that host from running the replica");

        hosts.freeDisk("h3");

        assertIsWell();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1500})
    void replicaThatWaitsToBeAddedIsListedUnderTheDeadHostOfItsGroup(int millisOfMove) {
        create(A.withHosts("h1"));
        put("a", 20);
        add("h4");
        List.of("h1", "h2", "h3").forEach(host -> hosts.slowLink(host, "h4", Duration.ofMillis(80)));
        admin().moveGroup(A.withHosts("h4")).subscribe(step -> {}, failure -> {});
        hosts.advance(Duration.ofMillis(millisOfMove));
        hosts.crash("h1");
        assertThat(report()).singleElement().satisfies(tree -> {
            assertThat(tree.cause().code()).isEqualTo(ProblemCode.UNREACHABLE);
            assertThat(tree.consequences())
                    .map(Problem::code)
                    .contains(millisOfMove == 100 ? ProblemCode.CATCHING_UP : ProblemCode.CHANGING_MEMBERS);
        });

        hosts.restart("h1");

        assertIsWell();
    }

    @Test
    void figuresThatFailAreCorrected() {
        create(A);
        areFiguresFailing = true;
        assertAdvises(ProblemCode.NO_REPORT, "check its figures()");

        areFiguresFailing = false;

        assertThat(reportAtOnce()).isEmpty();
    }

    private void zones(String... zones) {
        for (int i = 0; i < zones.length; i++) {
            String zone = zones[i];
            hosts.restart("h" + (i + 1), server -> server.zone(zone));
        }
        hosts.advance(Duration.ofSeconds(20));
    }

    @Test
    void thirdZoneEndsTheAdviceOnZones() {
        zones("x", "x", "y", "z");
        create(A);
        assertAdvises(ProblemCode.ZONE_MAJORITY, "add hosts in further zones");
        assertThat(placement().problems()).isEmpty();
        assertThat(placement().zoneAdvice()).hasSize(2);

        add("h4");

        assertIsWell();
        assertThat(placement().zoneAdvice()).isEmpty();
    }

    @Test
    void groupPrefersAnotherZoneWhenItsOwnHasNoHost() {
        zones("x", "y", "z");
        create(A.ledFromZone("x"));
        zones("w");
        assertAdvises(ProblemCode.ZONE_MISSING, "prefer another zone");

        run(admin().moveGroup(A.ledFromZone("w")));

        assertIsWell();
    }
}
