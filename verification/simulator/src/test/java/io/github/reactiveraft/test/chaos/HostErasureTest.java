package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.ClusterErasure;
import io.github.reactiveraft.api.host.internal.ClusterErasure.Scope;
import io.github.reactiveraft.api.host.internal.ClusterErasure.Step;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.sim.SimHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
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

        assertThat(failures(this::admin, Scope.CLUSTER, "g1")).isEmpty();

        requireGone();
    }

    @Test
    void namedGroupIsErasedOnAHostThatItHasLeft() {
        create("g1", "h2");
        create("g2", "h2");
        fillJournal("h2", "g1", "g2");
        secrets.removeIf(secret -> secret.contains("g2"));
        run(client.admin().moveGroup(spec("g1", "h1")));

        assertThat(failures(this::admin, Scope.HOSTS, "g1")).isEmpty();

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

        assertThat(failures(this::admin, Scope.CLUSTER)).isEmpty();

        // Each search tries another power cut.
        IntStream.range(0, 10).forEach(search -> requireGone());
    }

    @Test
    void hostThatIsDownIsNamedEvenIfItHasNoReplica() {
        create("g1", "h1");
        hosts.crash("h3");
        hosts.advance(Duration.ofSeconds(5));

        assertThat(failures(this::admin, Scope.HOSTS, "g1"))
                .singleElement()
                .asString()
                .contains("member=h3");
    }

    @Test
    void strayDirectoryFailsTheErasuresThatCoverItsGroup() {
        create("g1", "h1");
        create("g2", "h1");
        ByteBuffer backup = ByteBuffer.allocate(1 << 16);
        run(admin("g2").takeBackup().doOnNext(backup::put));
        cluster.host("h3").directory().restore("g2", backup.flip());

        assertThat(failures(this::admin, Scope.HOSTS, "g1")).isEmpty();
        assertThat(failures(this::admin, Scope.HOSTS, "g2"))
                .singleElement()
                .asString()
                .contains("h3", "import/g2");
        assertThat(failures(this::admin, Scope.CLUSTER, "g1", "g2")).hasSize(1);
    }

    @Test
    void directoryThatCannotBeDeletedIsNamed() {
        create("g1", "h2");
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
        run(client.admin().deleteGroup("g1").take(Duration.ofSeconds(5), hosts.scheduler()));

        assertThat(failures(this::admin, Scope.CLUSTER))
                .singleElement()
                .asString()
                .contains("h2", "not deleted yet");
    }

    @Test
    void groupIsErasedAgainIfAHostHasAReplicaThatHasNotErased() {
        create("g1", "h1");
        Mono<Void> move = client.admin().moveGroup(spec("g1", "h2")).then().cache();

        List<Step> steps = erase(changed(HostAdmin.CATALOG_GROUP, erasure -> move.then(erasure)), Scope.HOSTS, "g1");

        assertThat(steps)
                .noneMatch(Step::hasFailed)
                .containsSubsequence(
                        new ClusterErasure.Repeated("g1"), new ClusterErasure.Begun("g1", NodeId.of("h2")));
    }

    @Test
    void groupThatTheListLacksIsErasedToo() {
        create("g1", "h1");
        run(visit("g1"));

        assertThat(failures(this::admin, Scope.CLUSTER)).isEmpty();

        requireGone();
    }

    @Test
    void memberThatKeepsItsChangesFailsTheErasure() {
        create("g1", "h1");
        var ofLastRelease = changed("g1", erasure -> erasure.map(done -> Erasure.of(done.index(), List.of())));

        assertThat(failures(ofLastRelease, Scope.HOSTS, "g1"))
                .singleElement()
                .asString()
                .contains("upgrade it");
    }

    @Test
    void loadDoesNotProlongAnErasure() {
        List<String> groups = List.of("g1", "g2", "g3", "g4");
        groups.forEach(group -> create(group, "h1", "h2", "h3"));
        Duration idle = timeOfErasure(groups);

        Disposable load = load(groups).subscribe();
        hosts.advance(Duration.ofSeconds(1));
        timeOfErasure(groups.subList(0, 1));
        Duration busy = timeOfErasure(groups);
        load.dispose();

        assertThat(busy).isLessThan(idle.multipliedBy(2));
    }

    private Duration timeOfErasure(List<String> groups) {
        Duration start = cluster.simulation().elapsed();
        assertThat(failures(this::admin, Scope.HOSTS, groups.toArray(String[]::new)))
                .isEmpty();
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

    private List<Step> erase(Function<String, RaftAdmin> admins, Scope scope, String... groups) {
        List<Step> steps = new ArrayList<>();
        run(ClusterErasure.of(admins, List.of(groups), scope).doOnNext(steps::add));
        return steps;
    }

    private List<Step> failures(Function<String, RaftAdmin> admins, Scope scope, String... groups) {
        return erase(admins, scope, groups).stream().filter(Step::hasFailed).toList();
    }

    private void requireGone() {
        assertThat(secrets).isNotEmpty();
        new SecretSearch(cluster).requireGone(secrets);
        hosts.advance(SecretSearch.LONGEST_ANSWER);
    }

    private void run(Publisher<?> work) {
        Disposable running = Flux.from(work).subscribe(any -> {}, cluster.simulation()::fail);
        assertThat(cluster.simulation().runUntil(running::isDisposed, Duration.ofMinutes(2)))
                .isTrue();
    }
}
