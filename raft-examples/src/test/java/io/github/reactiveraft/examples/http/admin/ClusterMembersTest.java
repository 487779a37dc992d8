package io.github.reactiveraft.examples.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.examples.http.RequestQuery;
import io.github.reactiveraft.examples.quickstart.CounterApp;
import io.github.reactiveraft.test.RaftCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterMembersTest {

    @Test
    void changeThatLosesItsLeaderIsNotCalledUndone() {
        var cluster = RaftCluster.simulated(CounterApp.Counter::new, spec -> spec.seed(1));
        cluster.submit(1L).block();
        var asked = cluster.leader();
        RaftNode<?, ?, ?> node = asked.raft().orElseThrow();
        ClusterMembers members = new ClusterMembers(() -> Optional.of(node), cluster.scheduler());
        long before = node.status().lastIndex();
        List<Throwable> failures = new ArrayList<>();

        cluster.followers().forEach(cluster::pause);
        members.change(WantedMembers.of(RequestQuery.of("/?set=n1,n2"))).subscribe(step -> {}, failures::add);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(node.status().lastIndex()).isGreaterThan(before);
        assertThat(failures)
                .singleElement()
                .isInstanceOfSatisfying(
                        RaftException.Unavailable.class,
                        failure -> assertThat(failure.isDefinitelyNotDone()).isFalse());
    }
}
