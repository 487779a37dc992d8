package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimGroup;
import io.github.reactiveraft.test.sim.SimHostDirectory;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A host returns to an idle group: slowly, far behind, empty, or with an old directory. */
class HostRestartTest {
    private static final GroupSpec A = GroupSpec.of("a", "sum");
    private static final int SNAPSHOT_ENTRIES = 50;

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("sum", group -> new Sum()),
            spec -> spec.wrongClocks()
                    .seed(1)
                    .snapshots(new SnapshotPolicy(SNAPSHOT_ENTRIES, 1 << 20, 0))
                    .settings(settings -> settings.limits(RaftLimits.defaults().withBatch(4, 1 << 20))));
    private final HostAdmin admin = hosts.backgroundClient().admin();

    /** Pauses its process while the node is being built, which is when the node asks for the version. */
    private final class SlowlyStartingSum extends Sum {
        private final SimProcess process;

        SlowlyStartingSum(String host) {
            process = hosts.simulator().host(host).process().orElseThrow();
        }

        @Override
        public int commandVersion() {
            process.pause();
            hosts.scheduler().schedule(process::resume, 1500, TimeUnit.MILLISECONDS);
            return 1;
        }
    }

    /** Only its first digest is wrong, because the simulator's own comparison would end the run otherwise. */
    private static final class BrieflyWrongSum extends Sum {

        private boolean isAsked;

        @Override
        public long digest() {
            boolean isFirst = !isAsked;
            isAsked = true;
            return isFirst ? -1 : sum;
        }
    }

    private void run(Publisher<?> call) {
        StepVerifier.create(hosts.drive(Flux.from(call).then())).verifyComplete();
    }

    /** Without balancing, because a transfer would wake the group. */
    private void create(GroupSpec spec) {
        run(admin.createGroup(spec).thenMany(admin.awaitBalance()).then(admin.pauseBalancing()));
        hosts.advance(Duration.ofSeconds(2));
    }

    private void addOnes(int count) {
        run(hosts.backgroundClient()
                .group("a", new Sum())
                .submitAll(Flux.just(1L).repeat(count - 1)));
    }

    private GroupId id() {
        return hosts.simulator().groups().get(0);
    }

    private SimGroup group() {
        return hosts.simulator().group(id());
    }

    private RaftNode<?, ?, ?> node(String host) {
        return hosts.host(host).orElseThrow().replica("a").orElseThrow().node();
    }

    private String crashAFollower() {
        String follower = node("h1").status().role() == Role.LEADER ? "h2" : "h1";
        hosts.crash(follower);
        return follower;
    }

    private void assertBecomesIdle() {
        hosts.advance(Duration.ofSeconds(8));
        long before = group().stepCount();
        hosts.advance(Duration.ofSeconds(2));
        assertThat(group().stepCount()).as("steps of an idle group").isEqualTo(before);
    }

    private void assertRejoinsWithoutElection(String follower) {
        assertBecomesIdle();
        long term = node("h3").status().term();

        hosts.restart(follower);

        assertCatchesUp(follower);
        assertThat(node(follower).status().term()).isEqualTo(term);
    }

    private void assertCatchesUp(String follower) {
        assertBecomesIdle();
        assertThat(node(follower).health()).matches(health -> health.isReady(), "ready");
        assertThat(node(follower).status().lastApplied())
                .isEqualTo(group().checks().committed().lastIndex());
        hosts.check();
    }

    @Test
    void followerWhoseStartTookLongerThanAnElectionTimeoutBecomesReady() {
        create(A);
        String follower = crashAFollower();
        hosts.simulator().host(follower).install(Map.of("sum", group -> new SlowlyStartingSum(follower)));

        assertRejoinsWithoutElection(follower);
    }

    @Test
    void idleLeaderCatchesUpAFollowerThatNeedsASnapshot() {
        create(A);
        String follower = crashAFollower();
        hosts.advance(Duration.ofSeconds(2));
        addOnes(4 * SNAPSHOT_ENTRIES);
        assertBecomesIdle();

        hosts.restart(follower);
        // Less than an election timeout, after which the follower's pre-vote would wake the leader.
        hosts.advance(Duration.ofMillis(450));

        assertThat(group().checks().takenOverCount()).isPositive();
        assertCatchesUp(follower);
    }

    /** Beside a busy group, catching up is throttled by a timer. */
    @Test
    void throttledCatchUpDoesNotWaitForTheIdleLeadersClock() {
        create(A);
        run(admin.createGroup(GroupSpec.of("busy", "sum")));
        String follower = crashAFollower();
        hosts.advance(Duration.ofSeconds(2));
        addOnes(SNAPSHOT_ENTRIES - 10);
        RaftClient<Long, String, Long> busy = hosts.backgroundClient().group("busy", new Sum());
        Flux.interval(Duration.ofMillis(50), hosts.scheduler())
                .flatMap(tick -> busy.submit(1L))
                .subscribe();
        assertBecomesIdle();
        long term = node("h3").status().term();

        hosts.restart(follower);
        hosts.advance(Duration.ofMillis(450));

        assertThat(node(follower).status().lastApplied())
                .isEqualTo(group().checks().committed().lastIndex());
        assertCatchesUp(follower);
        assertThat(node(follower).status().term()).isEqualTo(term);
    }

    @Test
    void replicaThatRestoresAnotherStateStopsOnceAndKeepsItsFiles() {
        List<String> events = new ArrayList<>();
        hosts.simulator().listen(new SimHosts.Listener() {
            @Override
            public void onFailure(NodeId host, @Nullable GroupId group, Throwable cause) {
                events.add(group + ": " + cause.getMessage());
            }

            @Override
            public void onDeleting(NodeId host, GroupId group) {
                events.add("deleted");
            }
        });
        run(admin.createGroup(A).thenMany(admin.awaitBalance()));
        addOnes(2 * SNAPSHOT_ENTRIES);
        hosts.advance(Duration.ofSeconds(2));
        String follower = crashAFollower();
        hosts.simulator().host(follower).install(Map.of("sum", group -> new BrieflyWrongSum()));

        hosts.restart(follower);
        hosts.advance(Duration.ofMinutes(1));

        assertThat(events)
                .singleElement()
                .asString()
                .startsWith(id().toString())
                .contains("digest-entries=0");
        hosts.crash(follower);
        hosts.simulator().host(follower).install(Map.of("sum", group -> new Sum()));
        hosts.restart(follower);
        assertCatchesUp(follower);
    }

    @Test
    void idleLeaderCatchesUpAWipedFollower() {
        create(A);
        addOnes(3);
        String follower = crashAFollower();
        hosts.wipe(follower);

        assertRejoinsWithoutElection(follower);
    }

    @Test
    void movedReplicaServesNoClientFromItsOldDirectory() {
        create(A.withHosts("h3"));
        addOnes(1);
        SimHostDirectory directory = hosts.simulator().host("h3").directory();
        CrashDisk old = directory.group(id()).disk().copy();
        run(admin.moveGroup(A.withHosts("h1")));
        addOnes(1);
        hosts.advance(Duration.ofSeconds(2));
        Stream.of("h1", "h2", "h3").forEach(hosts::crash);
        directory.group(id()).replaceBy(old);
        // The copy is its own majority and elects itself, which the safety checks would report.
        group().checks().onLost(hosts.simulator().host("h3").id());

        // Without a leader of the catalog, the host deletes no directory.
        hosts.restart("h3");
        hosts.advance(Duration.ofSeconds(5));

        assertThat(node("h3").status().role()).isEqualTo(Role.LEADER);
        StepVerifier.create(hosts.group("a", new Sum()).read("sum")).verifyError(RaftException.Unavailable.class);

        Stream.of("h1", "h2").forEach(hosts::restart);
        hosts.advance(Duration.ofSeconds(5));

        StepVerifier.create(hosts.group("a", new Sum()).read("sum"))
                .expectNext(2L)
                .verifyComplete();
        assertThat(directory.groups()).isEmpty();
    }

    @Test
    void hostThatMissedAMoveServesNoClientWhileItCatchesUpWithTheCatalog() {
        create(A);
        addOnes(1);
        hosts.advance(Duration.ofSeconds(2));
        run(node("h3").admin().takeSnapshot(node("h3").id()));
        hosts.crash("h3");
        run(admin.moveGroup(A.withHosts("h1", "h2")));
        addOnes(1);

        // Only h3 can answer, and its copy of the catalog still gives it the replica.
        Stream.of("h1", "h2").forEach(hosts::crash);
        hosts.restart("h3");
        Duration timeout = RaftTiming.defaults().electionTimeoutMax();
        hosts.advance(timeout.dividedBy(2));
        ReadMode local = ReadMode.local(ReadToken.at(0));
        Mono<Long> read = hosts.backgroundClient().group("a", new Sum()).read("sum", local);

        assertThat(node("h3").status().lastApplied()).isPositive();
        StepVerifier.create(hosts.drive(read.take(timeout, hosts.scheduler()))).verifyComplete();

        // It has tried long enough, and goes by its copy.
        hosts.advance(timeout);
        StepVerifier.create(hosts.drive(read)).expectNext(1L).verifyComplete();

        Stream.of("h1", "h2").forEach(hosts::restart);
        hosts.advance(Duration.ofSeconds(5));

        StepVerifier.create(hosts.drive(read)).expectNext(2L).verifyComplete();
        assertThat(hosts.simulator().host("h3").directory().groups()).isEmpty();
    }
}
