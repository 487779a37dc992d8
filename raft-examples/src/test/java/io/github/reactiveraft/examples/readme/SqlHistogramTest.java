package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.contract.StateMachineContract;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** What docs/develop/blocking.md shows. */
class SqlHistogramTest implements StateMachineContract<Long, Long, Long> {

    private final List<SqlHistogram> opened = new ArrayList<>();

    @Override
    public StateMachine<Long, Long, Long> machine() {
        SqlHistogram machine = new SqlHistogram("jdbc:h2:mem:counts" + opened.size());
        opened.add(machine);
        return machine;
    }

    @AfterEach
    void closeDatabases() throws SQLException {
        for (SqlHistogram machine : opened) {
            machine.close();
        }
    }

    @Override
    public Stream<Long> commands(RandomGenerator random) {
        return random.longs(0, 20).boxed();
    }

    @Override
    public int commandCount() {
        return 60;
    }

    @Override
    public List<Long> queries() {
        return List.of(0L, 7L, 19L);
    }

    @Test
    void leaderStaysWhileItsDatabaseHangs() {
        // snippet: stall
        RaftCluster<Long, Long, Long> cluster = RaftCluster.simulated(this::machine);
        ClusterNode<Long, Long, Long> leader =
                cluster.awaitLeader().blockOptional().orElseThrow();

        cluster.stallStateMachine(leader, Duration.ofSeconds(5));

        StepVerifier.create(leader.submit(7L)).expectNext(1L).verifyComplete();
        assertThat(cluster.leader()).isSameAs(leader);
        // end
        assertThat(cluster.elapsed()).isGreaterThan(Duration.ofSeconds(5));
    }
}
