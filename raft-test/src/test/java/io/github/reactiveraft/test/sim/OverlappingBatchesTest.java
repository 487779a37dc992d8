package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A service's leader runs handlers upon writes that are not committed yet. */
@Tag("slow")
class OverlappingBatchesTest {

    record Count(int paddingChars) implements Command<Long> {}

    record GetCount() implements Query<Long> {}

    private static final Table<Integer, Long> COUNTS = Table.of("counts", Integer.class, Long.class);
    private static final Table<Integer, String> PADDING = Table.of("padding", Integer.class, String.class);

    private final Service service = Service.named("counts")
            .table(COUNTS, PADDING)
            .command(Count.class, (count, tx) -> {
                tx.put(PADDING, 0, "x".repeat(count.paddingChars()));
                return tx.put(COUNTS, 0, tx.get(COUNTS, 0).orElse(0L) + 1);
            })
            .query(GetCount.class, (query, view) -> view.get(COUNTS, 0).orElse(0L))
            .build();
    private final FarCluster<ServiceMessage, ServiceMessage, ServiceMessage> far =
            new FarCluster<>(service::machine, spec -> {});
    private final ServiceClient onLeader = clientOf(far.leader());
    private final long firstIndex = openSession();

    @AfterEach
    void close() {
        far.close();
    }

    @Test
    void eachCommandIsLoggedOnceAndSeesAllWritesBeforeIt() {
        assertThat(far.await(steadily(onLeader, 600))).containsExactlyElementsOf(upTo(600));
        assertThat(entryCount()).isEqualTo(600);
    }

    @Test
    void writesThatAreNeverCommittedAreNeverShown() {
        far.await(steadily(onLeader, 100));
        RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> former = far.leader();
        ServiceClient onFollower = clientOf(far.follower());
        NodeId cutOff = far.sim.id(far.leaderNumber());
        far.sim.network().separate(List.of(cutOff));
        List<Long> results = new ArrayList<>();
        Disposable lost = steadily(onLeader, 20).subscribe(results::add, far.sim.simulation()::fail);
        far.sim.advance(Duration.ofMillis(140));
        assertThat(entryCount()).as("several batches are in flight").isEqualTo(120);

        assertThat(far.await(clientOf(former).read(new GetCount(), ReadMode.local(ReadToken.start()))))
                .containsExactly(100L);
        far.await(() -> IntStream.range(0, 3)
                .anyMatch(node -> far.sim.isLeader(node) && !far.sim.id(node).equals(cutOff)));
        assertThat(far.await(onFollower.submit(new Count(0)))).containsExactly(101L);
        assertThat(results).isEmpty();
        far.sim.network().healAmong(IntStream.range(0, 3).mapToObj(far.sim::id).toList());
        far.await(lost::isDisposed);

        assertThat(results).containsExactlyInAnyOrderElementsOf(upTo(121).subList(101, 121));
    }

    @Test
    void transfersAndChangesOfMembersLoseNoCountAndRepeatNone() {
        RaftNode<ServiceMessage, ServiceMessage, ServiceMessage> first = far.leader();
        ServiceClient onFollower = clientOf(far.follower());
        String third = far.sim.id((far.leaderNumber() + 2) % 3).value();
        Mono<?> operator = Mono.delay(
                        Duration.ofMillis(700), far.sim.simulation().scheduler())
                .then(first.admin().members())
                .flatMapMany(members -> first.admin().changeMembers(members.withLearner(third)))
                .then(first.admin().transferLeadership());

        List<Long> counts =
                far.await(Flux.merge(steadily(onLeader, 600), steadily(onFollower, 600), operator.then(Mono.empty())));

        assertThat(counts).containsExactlyInAnyOrderElementsOf(upTo(1_200));
    }

    @Test
    void largeWritesInPartsAreAssumedWhole() {
        Flux<Long> counts = Flux.interval(
                        Duration.ofMillis(30), far.sim.simulation().scheduler())
                .take(60, false)
                .flatMapSequential(tick -> onLeader.submit(new Count(tick % 5 == 0 ? 300_000 : 10)));

        assertThat(far.await(counts)).containsExactlyElementsOf(upTo(60));
        assertThat(entryCount()).isEqualTo(60 + 12 * 2);
    }

    private long openSession() {
        far.await(far.leader()
                .submit(ServiceMessage.of("{\"raft-tick\":{}}"))
                .onErrorComplete(RaftException.Rejected.class));
        return far.leader().status().lastIndex();
    }

    /** A command whose writes are not installed is logged again. */
    private long entryCount() {
        return far.leader().status().lastIndex() - firstIndex;
    }

    @Test
    void onANarrowLinkCommandsWaitOutsideTheLog() {
        for (int node = 0; node < 3; node++) {
            far.sim
                    .network()
                    .link(far.sim.id(far.leaderNumber()), far.sim.id(node))
                    .narrow(250_000);
        }
        Disposable load = Flux.range(0, 10_000)
                .flatMap(each -> onLeader.submit(new Count(10_000)), 300)
                .subscribe();
        far.sim.advance(Duration.ofSeconds(10));

        load.dispose();

        // Two batches take the link 2 s, and all 300 commands would take it 12 s.
        assertThat(far.roundTrips(onLeader.submit(new Count(0)))).isLessThan(20);
    }

    @Test
    void nothingRunsAheadIfTheDisksAreWhatTakesLong() {
        // Simulated disks are on the heap, which segments of the default size would fill.
        StorageSettings disks = StorageSettings.defaults().withSegmentBytes(1 << 20);
        try (var near = SimCluster.of(service::machine, spec -> spec.disks(disks))) {
            near.startAll();
            near.advance(Duration.ofSeconds(5));
            IntStream.range(0, 3).forEach(node -> near.slowFiles(node, 100));
            var leader = near.node(IntStream.range(0, 3)
                            .filter(near::isLeader)
                            .findFirst()
                            .orElseThrow())
                    .orElseThrow();
            ServiceClient client = ServiceClient.of(leader, near.simulation().scheduler());
            Flux.interval(Duration.ofMillis(10), near.simulation().scheduler())
                    .flatMap(tick -> client.submit(new Count(0)))
                    .subscribe();
            near.advance(Duration.ofSeconds(3));

            for (int look = 0; look < 500; look++) {
                RaftStatus before = leader.status();
                near.advance(Duration.ofMillis(5));
                RaftStatus after = leader.status();
                assertThat(after.lastIndex() == before.lastIndex() || after.commitIndex() >= before.lastIndex())
                        .as("a batch begins only after a commit")
                        .isTrue();
            }
        }
    }

    private Flux<Long> steadily(ServiceClient client, int count) {
        return Flux.interval(Duration.ofMillis(5), far.sim.simulation().scheduler())
                .take(count, false)
                .flatMapSequential(tick -> client.submit(new Count(0)), count);
    }

    private static List<Long> upTo(long last) {
        return LongStream.rangeClosed(1, last).boxed().toList();
    }

    private ServiceClient clientOf(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft) {
        return ServiceClient.of(raft, far.sim.simulation().scheduler());
    }
}
