package io.github.reactiveraft.core.runtime.internal.read;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.ManualScheduler;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.group.BlockingThreads;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Mono;

class QueryRoundsTest {

    private final Bench bench = new Bench();
    private final ManualScheduler stateThread = new ManualScheduler();
    private final StatusPublisher publisher =
            new StatusPublisher(Words.view(Role.FOLLOWER, N2, 5), new NOPLoggerFactory(), "n1");
    private final List<Object> heard = new ArrayList<>();
    private final List<NodeId> askedLeaders = new ArrayList<>();
    private Mono<Long> answerOfLeader = Mono.just(-7L);
    private Runnable duringQuery = () -> {};
    private long state = 100;

    @Test
    void readsThatWaitWhenASnapshotArrivesAreAnsweredFromItsState() {
        QueryRounds<Long, Long> rounds =
                Objects.requireNonNull(QueryRounds.of(bench.group(), new Service(), publisher::status));
        rounds.run().subscribe();
        duringQuery = () -> rounds.waiters().adopted(Words.snapshot(9));

        read(rounds, 1);
        assertThat(heard).as("the snapshot may have taken rows away").isEmpty();

        state = 200;
        rounds.waiters().applied(9);
        assertThat(heard).containsExactly(201L);
    }

    @Test
    void readWhoseQueryOutlastsTheNodeEndsOnce() {
        QueryRounds<Long, Long> rounds =
                Objects.requireNonNull(QueryRounds.of(bench.group(), new Service(), publisher::status));
        rounds.run().subscribe(round -> {}, heard::add);
        duringQuery = () -> rounds.close(new RaftException.Closed(N1));

        read(rounds, 1);

        assertThat(heard).containsExactly(RaftException.Closed.class);
    }

    @Test
    void followerWhoseStateMachineHasStalledAsksTheLeader() {
        readFromStalledMachine();

        assertThat(heard).containsExactly(-7L);
        assertThat(askedLeaders).containsExactly(N2);
    }

    @Test
    void leaderWhoseStateMachineHasStalledAsksItsSuccessor() {
        publisher.stepped(Words.leader(5));
        readFromStalledMachine();
        assertThat(askedLeaders).isEmpty();

        publisher.stepped(Words.view(Role.FOLLOWER, N3, 5));
        bench.pass(Words.MAX);

        assertThat(heard).containsExactly(-7L);
        assertThat(askedLeaders).containsExactly(N3);
    }

    @Test
    void followerThatIsElectedMeanwhileDoesNotAskItself() {
        answerOfLeader = Mono.error(() -> {
            publisher.stepped(Words.leader(5));
            return new RaftException.NotLeader(N2, N1);
        });

        readFromStalledMachine();
        stateThread.runAll();

        assertThat(heard).containsExactly(101L);
        assertThat(askedLeaders).containsExactly(N2);
    }

    /** The state thread runs nothing, while a committed entry waits for it. */
    private void readFromStalledMachine() {
        BlockingThreads threads = new BlockingThreads(bench.loop, stateThread, stateThread, bench.time);
        GroupContext group = GroupContext.of(bench.parts(), threads);
        threads.change(() -> 0).subscribe();
        stateThread.runAll();
        threads.committed(1);
        QueryRounds<Long, Long> rounds = Objects.requireNonNull(QueryRounds.of(group, new Store(), publisher::status));
        rounds.run().subscribe();
        read(rounds, 1);
        bench.pass(group.timing().diskStall().multipliedBy(3).plus(Words.MAX.multipliedBy(3)));
    }

    private void read(QueryRounds<Long, Long> rounds, long query) {
        Mono.<Long>create(sink -> rounds.waiters()
                        .await(
                                0,
                                new PendingRead.Query<>(
                                        rounds::query, query, null, (node, asked) -> askLeader(node), sink, () -> {})))
                .subscribe(heard::add, failure -> heard.add(failure.getClass()));
    }

    private Mono<Long> askLeader(NodeId node) {
        askedLeaders.add(node);
        return answerOfLeader;
    }

    private final class Store extends Adder implements BlockingStateMachine<Long, Long, Long> {

        @Override
        public void clear() {}

        @Override
        public Long query(Long query) {
            return state + query;
        }
    }

    private final class Service extends Adder {

        @Override
        public Optional<LeaderExecution> leaderExecution() {
            return Optional.of(new Queries());
        }
    }

    private final class Queries implements LeaderExecution, LeaderExecution.Batch {

        @Override
        public ByteBuffer query(ByteBuffer query) {
            duringQuery.run();
            return ByteBuffer.wrap(Codec.int64().encode(state + query.getLong()));
        }

        @Override
        public Batch begin() {
            return this;
        }

        @Override
        public int commandVersion() {
            return 1;
        }

        @Override
        public void switchedOn() {}

        @Override
        public boolean isNew() {
            return false;
        }

        @Override
        public boolean holdsSwitch() {
            return false;
        }

        @Override
        public long compactionIndex() {
            return 0;
        }

        @Override
        public Optional<String> restartReason() {
            return Optional.empty();
        }

        @Override
        public ByteBuffer execute(ByteBuffer command, LeaderExecution.Context context) {
            throw new AssertionError("Nobody writes");
        }

        @Override
        public ByteBuffer skip() {
            throw new AssertionError("Nobody writes");
        }

        @Override
        public boolean isOverdueAfter(Duration step) {
            return false;
        }

        @Override
        public void close() {}
    }
}
