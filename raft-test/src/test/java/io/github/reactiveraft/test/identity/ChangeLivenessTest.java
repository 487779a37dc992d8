package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** Changes of the members end, and leave a cluster that serves. */
@ExtendWith(Quiet.class)
@Tag("slow")
class ChangeLivenessTest {
    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");

    @Test
    void onlyVoterAnswersTheReadThatWaitedForALostNewcomer() {
        hosts.bootstrap("n1");
        n1.add(1);
        n2.start();
        n1.node()
                .admin()
                .changeMembers(Members.of("n1", "n2"))
                .onErrorComplete()
                .subscribe();
        hosts.await(() -> n1.membership().isJoint());
        n2.kill();

        assertThat(n1.sum()).isEqualTo(1);

        n1.change(Members.of("n1"));
        n1.add(1);
        assertThat(n1.sum()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 150})
    void distantMemberGetsItsVoteUnderLoad(int oneWayMillis) {
        hosts.bootstrap("n1", "n2", "n3");
        hosts.slow("n4", Duration.ofMillis(oneWayMillis));
        hosts.host("n4").start();
        Flux.interval(Duration.ofMillis(20), hosts.simulation.scheduler())
                .flatMap(tick -> n1.node().submit(1L))
                .subscribe();

        n1.change(Members.of("n1", "n2", "n4"));

        assertThat(n1.members()).hasToString("[n1, n2, n4]");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void leaderThatIsElectedInTheJointStepFinishesTheChangeOnSlowLinks(long seed) {
        Hosts slow = new Hosts(seed);
        slow.bootstrap("n1", "n2", "n3");
        slow.host("n4").start();
        slow.host("n5").start();
        slow.all().forEach(host -> slow.slow(host.id.value(), Duration.ofMillis(150)));
        slow.host("n1")
                .node()
                .admin()
                .changeMembers(Members.of("n3", "n4", "n5"))
                .subscribe();
        slow.await(() -> slow.host("n3").membership().isJoint());

        slow.host("n1").kill();
        Host next = slow.leader();
        long term = next.node().status().term();
        slow.await(() -> !next.membership().isJoint());

        assertThat(next.node().status().term()).as("it has not resigned").isEqualTo(term);
        assertThat(next.membership().voters()).hasToString("[n3, n4, n5]");
        slow.await(() -> slow.host("n4").membership().members().size() == 3);
    }

    /** The leader takes some seconds to note a move, so the removal is tried at several times within them. */
    @ParameterizedTest
    @ValueSource(ints = {200, 800, 1_400, 2_000, 2_600, 3_200})
    void removedMemberDoesNotComeBackWithTheMoveOfAnother(int millis) {
        hosts.bootstrap("n1", "n2", "n3", "n4");
        n2.kill();
        hosts.network.move(n2.id);
        n2.start();
        hosts.network.link(NodeId.of("n4"), n1.id).slow(Duration.ofMillis(900), Duration.ZERO);
        hosts.advance(Duration.ofMillis(millis));

        n1.change(Members.of("n1", "n2", "n3"));
        hosts.advance(Duration.ofSeconds(8));

        assertThat(n1.members()).hasToString("[n1, n2, n3]");
        assertThat(n1.members().addresses()).containsEntry(n2.id, hosts.network.address(n2.id));
    }

    @Test
    void planRefusesWhatTheChangeWouldRefuse() {
        hosts.bootstrap("n1", "n2", "n3");
        hosts.host("n3").kill();
        hosts.advance(Duration.ofSeconds(3));
        Members before = n2.members();

        assertThatThrownBy(() -> hosts.complete(
                        n2.node().admin().planChange(before.without("n1")).then()))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("[n3] do not answer");
        assertThatThrownBy(() -> n2.change(before.without("n1")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("[n3] do not answer");

        assertThat(hosts.result(
                        n2.node().admin().planChange(before.without("n3")).collectList()))
                .isNotEmpty();
        assertThat(n2.members()).isEqualTo(before);
    }
}
