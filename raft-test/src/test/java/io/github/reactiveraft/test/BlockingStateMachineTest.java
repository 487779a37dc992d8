package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.test.disk.Quiet;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A state machine that blocks, in a simulated cluster. The simulator's sweeps run one under all faults. */
@ExtendWith(Quiet.class)
class BlockingStateMachineTest {

    private static final Duration STALL = Duration.ofSeconds(5);
    private static final int PENDING_COUNT = 100;

    private final List<Batched> machines = new ArrayList<>();
    private final RaftCluster<Long, String, Long> cluster = RaftCluster.simulated(
            this::machine,
            spec -> spec.snapshots(new SnapshotPolicy(50, Long.MAX_VALUE, 0))
                    // Without sessions, which would hide a command that is applied twice.
                    .settings(settings -> settings.sessions(SessionPolicy.unsafeNone())
                            .limits(RaftLimits.defaults().withPending(PENDING_COUNT, 32 << 20))));

    private Batched machine() {
        Batched machine = new Batched();
        machines.add(machine);
        return machine;
    }

    private ClusterNode<Long, String, Long> ready() {
        StepVerifier.create(cluster.submit(0L).then(cluster.awaitConverged())).verifyComplete();
        return cluster.leader();
    }

    private long term() {
        return cluster.leader().status().orElseThrow().term();
    }

    @Test
    void erasureNamesAStoreThatCannotErase() {
        ClusterNode<Long, String, Long> leader = ready();
        Mono<Erasure> erasure = leader.raft().orElseThrow().admin().erase(leader.id());

        StepVerifier.create(cluster.drive(erasure).flatMapIterable(Erasure::leftovers))
                .assertNext(leftover -> assertThat(leftover).contains("eraseRemoved()"))
                .verifyComplete();

        machines.forEach(machine -> machine.erasure = () -> {
            throw new NoSuchMethodError("vacuum");
        });
        StepVerifier.create(cluster.drive(erasure)).verifyError(RaftException.Rejected.class);

        machines.forEach(machine -> machine.erasure = Mono::empty);
        StepVerifier.create(cluster.drive(erasure))
                .expectNextMatches(Erasure::isComplete)
                .verifyComplete();
    }

    @Test
    void leadershipIsTransferredAwayFromALeaderThatIsBehind() {
        ClusterNode<Long, String, Long> leader = ready();
        cluster.stallStateMachine(leader, Duration.ofMinutes(5));
        cluster.drive(leader.submit(1L).take(STALL, cluster.scheduler())).block();

        StepVerifier.create(cluster.drive(leader.raft().orElseThrow().admin().transferLeadership()))
                .expectNextMatches(next -> !next.equals(leader.id()))
                .verifyComplete();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "0, false", "1, false"})
    void memberThatIsBehindLeavesTheLeadershipToAnother(int follower, boolean isTransfer) {
        ClusterNode<Long, String, Long> leader = ready();
        ClusterNode<Long, String, Long> healthy = cluster.followers().get(1 - follower);
        cluster.stallStateMachine(cluster.followers().get(follower), Duration.ofMinutes(5));
        leader.submit(1L).block();
        cluster.advance(STALL);

        if (isTransfer) {
            cluster.drive(leader.raft().orElseThrow().admin().transferLeadership())
                    .block();
        } else {
            cluster.crash(leader);
        }

        StepVerifier.create(cluster.awaitLeader()).expectNext(healthy).verifyComplete();
    }

    @Test
    void stallOnEveryMemberCausesNoElection() {
        ClusterNode<Long, String, Long> leader = ready();
        long term = term();
        Duration begin = cluster.elapsed();
        cluster.nodes().forEach(node -> cluster.stallStateMachine(node, STALL));

        StepVerifier.create(leader.submit(3L)).expectNext(3L).verifyComplete();

        assertThat(cluster.elapsed().minus(begin)).isGreaterThanOrEqualTo(STALL);
        assertThat(term()).isEqualTo(term);
    }

    @Test
    void leaderThatFallsBehindRefusesWhatIsBeyondItsLimitAndCatchesUpInBatches() {
        ClusterNode<Long, String, Long> leader = ready();
        cluster.stallStateMachine(leader, STALL);
        Flux<Boolean> accepted = Flux.interval(Duration.ofMillis(10), cluster.scheduler())
                .take(3 * PENDING_COUNT)
                .flatMap(tick -> leader.submit(1L).hasElement().onErrorReturn(RaftException.Overloaded.class, false));

        StepVerifier.create(
                        cluster.drive(accepted.filter(isAccepted -> isAccepted).count()))
                .expectNext((long) PENDING_COUNT)
                .verifyComplete();

        StepVerifier.create(leader.read("sum")).expectNext((long) PENDING_COUNT).verifyComplete();
        assertThat(machines).anyMatch(machine -> machine.largestBatch > 10);
    }

    @Test
    void followerThatFallsBehindHoldsNobodyUpAndLetsTheLeaderAnswerItsReads() {
        ready();
        ClusterNode<Long, String, Long> slow = cluster.followers().get(0);
        Duration begin = cluster.elapsed();
        cluster.stallStateMachine(slow, STALL);

        StepVerifier.create(cluster.submit(3L).then(slow.read("sum")))
                .expectNext(3L)
                .verifyComplete();

        assertThat(cluster.elapsed().minus(begin)).isLessThan(STALL);
    }

    @Test
    void localReadsNameTheIndexOfTheStateThatAnswered() {
        ClusterNode<Long, String, Long> leader = ready();
        long before = leader.status().orElseThrow().commitIndex();
        Flux<Long> commands = Flux.interval(Duration.ofMillis(1), cluster.scheduler())
                .take(90)
                .flatMap(tick -> leader.submit(1L));
        Flux<Long> differences = Flux.defer(() -> {
                    ReadToken token = ReadToken.start();
                    return leader.read("sum", ReadMode.local(token)).map(sum -> token.index() - sum);
                })
                .repeat();

        StepVerifier.create(cluster.drive(
                        differences.takeUntilOther(commands.then()).distinct()))
                .expectNext(before)
                .verifyComplete();
    }

    @Test
    void snapshotThatIsRequestedDuringABatchHasTheStateOfItsIndex() {
        ClusterNode<Long, String, Long> leader = ready();
        cluster.stallStateMachine(leader, Duration.ofMillis(500));
        // Unlike takeSnapshot, this does not wait for the committed entries first.
        Mono<Void> snapshot = Mono.delay(Duration.ofMillis(100), cluster.scheduler())
                .thenMany(cluster.client("operator").admin().unsafeLocalBackup(leader.id()))
                .then();
        StepVerifier.create(cluster.drive(Mono.when(leader.submit(3L), snapshot)))
                .verifyComplete();

        cluster.crash(leader);
        cluster.restart(leader);

        StepVerifier.create(cluster.awaitConverged().then(leader.read("sum")))
                .expectNext(3L)
                .verifyComplete();
    }

    @Test
    void wakeupsAreSubmitted() {
        ClusterNode<Long, String, Long> leader = ready();

        StepVerifier.create(leader.submit(Batched.ALARM)).expectNextCount(1).verifyComplete();
        cluster.advance(Duration.ofSeconds(1));

        StepVerifier.create(leader.read("sum")).expectNext(Batched.ALARM + 1).verifyComplete();
    }

    @Test
    void preferredMemberThatIsBehindDoesNotHideAnother() {
        ClusterNode<Long, String, Long> leader = ready();
        ClusterNode<Long, String, Long> behind = cluster.followers().get(0);
        ClusterNode<Long, String, Long> healthy = cluster.followers().get(1);
        cluster.stallStateMachine(behind, Duration.ofMinutes(5));
        leader.submit(1L).block();
        cluster.advance(STALL);
        var admin = leader.raft().orElseThrow().admin();
        cluster.drive(admin.members()
                        .flatMapMany(members -> admin.changeMembers(members.ledBy(
                                behind.id().toString(), healthy.id().toString())))
                        .take(STALL, cluster.scheduler()))
                .blockLast();
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.leader()).isEqualTo(healthy);
    }

    @Test
    void stopWaitsForTheStateMachine() {
        ready();
        ClusterNode<Long, String, Long> follower = cluster.followers().get(0);
        Duration begin = cluster.elapsed();
        cluster.stallStateMachine(follower, STALL);

        StepVerifier.create(cluster.submit(3L).then(cluster.stop(follower))).verifyComplete();

        assertThat(cluster.elapsed().minus(begin)).isGreaterThanOrEqualTo(STALL);
    }

    /** Shows its commands to queries only after the end of their batch. Asks for one more when its sum is the alarm. */
    private static final class Batched extends Sum implements BlockingStateMachine<Long, String, Long> {

        static final long ALARM = 1_000;

        private long visible;
        private int batchCount;
        private int largestBatch;
        private Supplier<Mono<Void>> erasure = BlockingStateMachine.super::eraseRemoved;

        @Override
        public void clear() {
            sum = 0;
            visible = 0;
        }

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            batchCount++;
            return super.apply(delta, context);
        }

        @Override
        public void endBatch() {
            visible = sum;
            largestBatch = Math.max(largestBatch, batchCount);
            batchCount = 0;
        }

        @Override
        public Long query(String question) {
            return visible;
        }

        @Override
        public Mono<Void> eraseRemoved() {
            return erasure.get();
        }

        @Override
        public Optional<Wakeup<Long>> nextWakeup() {
            return visible == ALARM ? Optional.of(new Wakeup<>(Instant.EPOCH, 1L)) : Optional.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return super.restore(chunks).doOnSuccess(none -> visible = sum);
        }
    }
}
