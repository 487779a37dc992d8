package io.github.reactiveraft.examples.sql;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.test.ClusterNode;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.RaftClusterSpec;
import io.github.reactiveraft.test.contract.StateMachineContract;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

@Tag("sweep")
class SqlContractTest implements StateMachineContract<List<Sql>, Sql, SqlResult> {

    private static final Sql CREATE = Sql.of("CREATE TABLE IF NOT EXISTS t (k UNIQUE, v, at DEFAULT CURRENT_TIME)");
    private static final Sql ALL = Sql.of("SELECT * FROM t");

    @Override
    public StateMachine<List<Sql>, Sql, SqlResult> machine() {
        return new SqlStateMachine();
    }

    @Override
    public Stream<List<Sql>> commands(RandomGenerator random) {
        return Stream.generate(() -> List.of(
                CREATE,
                Sql.of("UPDATE t SET v = last_insert_rowid() + total_changes() WHERE k = ?", random.nextInt(20)),
                Sql.of("DELETE FROM t WHERE k = ?", random.nextInt(20)),
                Sql.of("INSERT OR ROLLBACK INTO t (k, v) VALUES (?, random()) RETURNING *", random.nextInt(20))));
    }

    @Override
    public List<Sql> queries() {
        return List.of(ALL);
    }

    @Override
    public int commandCount() {
        return 30;
    }

    @Test
    void membersAgreeAfterTheLeaderHasCrashed() {
        try (RaftCluster<List<Sql>, Sql, SqlResult> cluster =
                RaftCluster.simulated(SqlStateMachine::new, RaftClusterSpec::wrongClocks)) {
            ClusterNode<List<Sql>, Sql, SqlResult> leader =
                    cluster.awaitLeader().blockOptional().orElseThrow();
            StepVerifier.create(
                            Flux.fromStream(commands(new Random(1)).limit(10)).flatMap(leader::submit))
                    .expectNextCount(10)
                    .verifyComplete();
            StepVerifier.create(
                            cluster.drive(leader.raft().orElseThrow().admin().takeSnapshot()))
                    .expectNextCount(1)
                    .verifyComplete();
            SqlResult.Done last =
                    (SqlResult.Done) leader.submit(List.of(Sql.of("INSERT INTO t (v) VALUES (random())"), ALL))
                            .blockOptional()
                            .orElseThrow();

            cluster.crash(leader);
            cluster.restart(leader);

            for (ClusterNode<List<Sql>, Sql, SqlResult> node : cluster.nodes()) {
                StepVerifier.create(node.read(ALL))
                        .expectNext(new SqlResult.Done(0, last.rows()))
                        .verifyComplete();
            }
        }
    }
}
