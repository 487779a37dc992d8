package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.api.host.internal.ClusterErasure.Step;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.sim.SimHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Erases groups on simulated hosts, and then searches all of them. */
@Tag("slow")
class HostErasureTest {

    private final HostCluster hosts = HostCluster.simulated(
            Map.of(Customers.KIND, Customers.SERVICE::machineFor),
            spec -> spec.seed(1)
                    .settings(settings ->
                            settings.timing(Duration.ofMillis(200), Duration.ofSeconds(1), Duration.ofSeconds(2))));
    private final SimHosts cluster = hosts.simulator();
    private final HostClient client = cluster.client("operator");
    private final Set<String> secrets = new TreeSet<>();
    private final Map<String, ServiceClient> services = new TreeMap<>();
    private int visitCount;

    @Test
    void journalOfAHostWithoutGroupsIsErased() {
        create("g1", "h1");
        create("g2", "h2");
        create("g3", "h2");
        fillJournal("h2", "g2", "g3");
        run(client.admin().deleteGroup("g2").then(client.admin().deleteGroup("g3")));
        assertThatThrownBy(this::requireGone).hasMessageContaining("h2 has");

        assertThat(failures(this::admin, "g1", HostAdmin.CATALOG_GROUP)).isEmpty();

        requireGone();
    }

    @Test
    void namedGroupIsErasedOnAHostThatItHasLeft() {
        create("g1", "h2");
        create("g2", "h2");
        fillJournal("h2", "g1", "g2");
        secrets.removeIf(secret -> secret.contains("g2"));
        run(client.admin().moveGroup(spec("g1", "h1")));

        assertThat(failures(this::admin, "g1")).isEmpty();

        requireGone();
    }

    @Test
    void journalThatWasDeletedEarlierDoesNotComeBack() {
        create("g1", "h2");
        create("g2", "h2");
        fillJournal("h2", "g1", "g2");
        run(client.admin().deleteGroup("g1").then(client.admin().deleteGroup("g2")));
        hosts.crash("h2");
        hosts.restart("h2");
        hosts.advance(Duration.ofSeconds(30));

        assertThat(failures(this::admin, HostAdmin.CATALOG_GROUP)).isEmpty();

        // Each search tries another power cut.
        IntStream.range(0, 10).forEach(search -> requireGone());
    }

    @Test
    void deletionOfAJournalThatNothingHasSyncedIsSynced() throws IOException {
        run(client.admin().awaitBalance());
        String secret = "secret-g1-0-end";
        String name = "journal-0000000000000001";
        secrets.add(secret);
        Disk journals = cluster.host("h2").directory().journal().disk();
        journals.createDirectories("");
        try (DiskFile file = journals.open(name, true)) {
            file.write(0, StandardCharsets.US_ASCII.encode(secret));
            file.force();
        }
        journals.forceDirectory("");
        journals.delete(name);
        SecretSearch search = new SecretSearch(cluster.simulation());
        Runnable powerCuts = () -> IntStream.range(0, 30).forEach(cut -> search.requireGone(cluster, secrets));
        assertThatThrownBy(powerCuts::run).hasMessageContaining("After a power cut, h2");

        assertThat(failures(this::admin, HostAdmin.CATALOG_GROUP)).isEmpty();

        powerCuts.run();
    }

    @Test
    void hostThatIsDownIsNamedEvenIfItHasNoReplica() {
        create("g1", "h1");
        hosts.crash("h3");
        hosts.advance(Duration.ofSeconds(5));

        assertThat(failures(this::admin, "g1")).singleElement().asString().contains("host h3");
    }

    @Test
    void strayDirectoryFailsTheErasuresThatCoverItsGroup() {
        create("g1", "h1");
        create("g2", "h1");
        ByteBuffer backup = ByteBuffer.allocate(1 << 16);
        run(admin("g2").takeBackup().doOnNext(backup::put));
        cluster.host("h3").directory().restore("g2", backup.flip());

        assertThat(failures(this::admin, "g1")).isEmpty();
        assertThat(failures(this::admin, "g2")).singleElement().asString().contains("h3", "import/g2");
        assertThat(failures(this::admin, "g1", HostAdmin.CATALOG_GROUP)).hasSize(1);
    }

    @Test
    void directoryThatCannotBeDeletedIsNamed() {
        create("g1", "h2");
        refuseDeletions();
        run(client.admin().deleteGroup("g1").take(Duration.ofSeconds(5), hosts.scheduler()));

        assertThat(failures(this::admin, HostAdmin.CATALOG_GROUP))
                .singleElement()
                .asString()
                .contains("h2", "not deleted yet");
    }

    @Test
    void groupIsErasedAgainIfAMemberHasComeAndGoneMeanwhile() {
        create("g1", "h1");
        Mono<Void> come = moved(spec("g1", "h1").withLearners("h2")).cache();
        Mono<Void> go = moved(spec("g1", "h1")).cache();

        List<Step> steps = erase(changed("g1", erasure -> come.then(erasure).delayUntil(done -> go)), "g1");

        assertThat(steps).noneMatch(Step::hasFailed).contains(new ClusterErasure.Repeated("g1"));
    }

    @Test
    void replicaThatHasLeftAndCannotBeDeletedIsNamed() {
        create("g1", "h2");
        refuseDeletions();
        run(client.admin().moveGroup(spec("g1", "h1")).take(Duration.ofSeconds(20), hosts.scheduler()));

        assertThat(failures(this::admin, "g1")).singleElement().asString().contains("host h2", "not deleted yet");
    }

    @Test
    void groupIsErasedOnItsMembersAlthoughTheCatalogHasNoMajority() {
        create("g1", "h1");
        run(visit("g1"));
        hosts.crash("h2");
        hosts.crash("h3");
        hosts.advance(Duration.ofSeconds(10));

        assertThat(failures(this::admin, "g1")).singleElement().asString().contains("the catalog does not answer");

        requireGone();
    }

    @Test
    void stalledWatcherOfAnIdleGroupHoldsUpNothing() {
        create("g1", "h1", "h2", "h3");
        run(visit("g1"));
        List<Throwable> errors = new ArrayList<>();
        cluster.hosts()
                .forEach(host -> host.running()
                        .flatMap(running -> running.replica("g1"))
                        .orElseThrow()
                        .node()
                        .watch(1)
                        .concatMap(change -> Mono.never(), 0)
                        .subscribe(none -> {}, errors::add));

        assertThat(timeOfErasure(List.of("g1"))).isLessThan(Duration.ofSeconds(30));

        assertThat(errors).hasSize(3).allMatch(RaftException.Compacted.class::isInstance);
    }

    @Test
    void loadDoesNotProlongAnErasure() {
        List<String> groups = List.of("g1", "g2", "g3", "g4");
        groups.forEach(group -> create(group, "h1", "h2", "h3"));
        List<String> all = List.of("g1", "g2", "g3", "g4", HostAdmin.CATALOG_GROUP);
        Duration idle = timeOfErasure(all);

        Disposable load = load(groups).subscribe();
        hosts.advance(Duration.ofSeconds(1));
        timeOfErasure(List.of("g1", HostAdmin.CATALOG_GROUP));
        Duration busy = timeOfErasure(all);
        load.dispose();

        assertThat(busy).isLessThan(idle.multipliedBy(2));
    }

    @Test
    void erasureDoesNotWaitForTheRegularCleanupOfJournals() {
        List<String> catalog = List.of(HostAdmin.CATALOG_GROUP);
        create("g1", "h2");
        create("g2", "h2");
        Duration withoutJournal = timeOfErasure(catalog);
        fillJournal("h2", "g1", "g2");
        // A host creates one journal in 10 seconds at most. The erasure begins the pause between two cleanups.
        hosts.advance(Duration.ofSeconds(10));
        timeOfErasure(catalog);
        fillJournal("h2", "g1", "g2");

        assertThat(timeOfErasure(catalog)).isLessThan(withoutJournal.plusSeconds(2));
    }

    private Mono<Void> moved(GroupSpec spec) {
        return client.admin()
                .moveGroup(spec)
                .thenMany(admin(spec.name()).members().repeat())
                .takeUntil(now -> now.learners().equals(spec.learners()))
                .then();
    }

    private void refuseDeletions() {
        cluster.listen(new SimHosts.Listener() {
            @Override
            public void onFailure(NodeId host, @Nullable GroupId group, Throwable cause) {
                cluster.simulation().fail(cause);
            }

            @Override
            public void onDeleting(NodeId host, GroupId group) {
                throw new UncheckedIOException(new IOException("Permission denied"));
            }
        });
    }

    private Duration timeOfErasure(List<String> groups) {
        Duration start = cluster.simulation().elapsed();
        assertThat(failures(this::admin, groups.toArray(String[]::new))).isEmpty();
        return cluster.simulation().elapsed().minus(start);
    }

    private static GroupSpec spec(String group, String... on) {
        return GroupSpec.of(group, Customers.KIND).withHosts(on);
    }

    private void create(String group, String... on) {
        run(client.admin().createGroup(spec(group, on)).thenMany(client.admin().awaitBalance()));
    }

    private Mono<Void> visit(String group) {
        ServiceClient customers = services.computeIfAbsent(
                group,
                name -> ServiceClient.of(
                        client.group(name, Customers.SERVICE.machine()),
                        cluster.simulation().scheduler()));
        String secret = "secret-" + group + "-" + visitCount++ + "-end";
        return customers
                .submit(new Customers.Register(secret))
                .then(customers.submit(new Customers.Forget(secret)))
                .doOnSuccess(none -> secrets.add(secret));
    }

    private Flux<Void> load(List<String> groups) {
        return Flux.interval(Duration.ofMillis(20), cluster.simulation().scheduler())
                .flatMapIterable(tick -> groups)
                .flatMap(this::visit);
    }

    private void fillJournal(String host, String... groups) {
        Disposable load = load(List.of(groups)).subscribe();
        hosts.advance(Duration.ofSeconds(3));
        load.dispose();
        assertThat(cluster.host(host).directory().journal().disk().names("")).isNotEmpty();
    }

    private RaftAdmin admin(String group) {
        return client.group(group, Customers.SERVICE.machine()).admin();
    }

    /** Admins of which that of one group erases in another way. */
    private Function<String, RaftAdmin> changed(String group, UnaryOperator<Mono<Erasure>> change) {
        RaftAdmin real = admin(group);
        RaftAdmin changed = (RaftAdmin) Proxy.newProxyInstance(
                RaftAdmin.class.getClassLoader(),
                new Class<?>[] {RaftAdmin.class},
                (proxy, method, arguments) -> method.getName().equals("erase")
                        ? change.apply(real.erase((NodeId) arguments[0]))
                        : method.invoke(real, arguments));
        return name -> name.equals(group) ? changed : admin(name);
    }

    private List<Step> erase(Function<String, RaftAdmin> admins, String... groups) {
        List<Step> steps = new ArrayList<>();
        run(Flux.just(groups)
                .concatMap(group -> ClusterErasure.of(group, admins.apply(group)))
                .doOnNext(steps::add));
        return steps;
    }

    private List<Step> failures(Function<String, RaftAdmin> admins, String... groups) {
        return erase(admins, groups).stream().filter(Step::hasFailed).toList();
    }

    private void requireGone() {
        assertThat(secrets).isNotEmpty();
        new SecretSearch(cluster.simulation()).requireGone(cluster, secrets);
        hosts.advance(SecretSearch.LONGEST_ANSWER);
    }

    private void run(Publisher<?> work) {
        Disposable running = Flux.from(work).subscribe(any -> {}, cluster.simulation()::fail);
        assertThat(cluster.simulation().runUntil(running::isDisposed, Duration.ofMinutes(2)))
                .isTrue();
    }
}
