package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A cluster of an earlier release gets its id as soon as all members allow that. */
@ExtendWith(Quiet.class)
class FeatureSwitchTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");
    private final Host n3 = hosts.host("n3");

    @BeforeEach
    void bootstrapWithoutId() {
        hosts.all().forEach(host -> host.options(server -> server.maxFeatureLevel(0)));
        hosts.bootstrap("n1", "n2", "n3");
        n1.add(1);
    }

    private void allowId(Host host) {
        host.stop().options(server -> server).start();
        hosts.awaitReady("n1", "n2", "n3");
    }

    private void awaitId() {
        hosts.await(() -> hosts.running().stream()
                .allMatch(host -> host.node().clusterIdentity().isPresent()));
        assertThat(hosts.running()).extracting(Host::clusterId).containsOnly(n1.clusterId());
    }

    private void assertNoIdComes() {
        hosts.advance(A_WHILE);
        assertThat(hosts.running())
                .allMatch(host -> host.node().clusterIdentity().isEmpty());
        assertThat(hosts.running()).allMatch(host -> host.membership().isPlain());
    }

    @Test
    void lastMemberHoldsTheSwitchBackUntilItAllowsIt() {
        hosts.forbid(Cause.REMOVED, Cause.DATA_LOST, Cause.DATA_OUTDATED, Cause.OTHER_CLUSTER);
        allowId(n1);
        allowId(n2);
        assertNoIdComes();

        allowId(n3);

        awaitId();
        assertThat(n3.add(1)).isEqualTo(2);
        assertThat(n3.members().addresses()).hasSize(3);
    }

    @Test
    void memberThatIsDownHoldsTheSwitchBack() {
        allowId(n1);
        allowId(n2);
        n3.stop().options(server -> server);
        assertNoIdComes();

        n3.start();

        awaitId();
    }

    @Test
    void noCommandFailsDuringTheSwitch() {
        allowId(n1);
        allowId(n2);
        hosts.lead("n1");
        Mono<Long> commands = Flux.interval(Duration.ofMillis(50), hosts.simulation.scheduler())
                .take(120)
                .flatMap(tick -> n2.node().submit(1L))
                .count();
        CompletableFuture<Long> count = commands.toFuture();

        allowId(n3);
        awaitId();

        assertThat(count).isNotDone();
        assertThat(hosts.result(Mono.fromFuture(count))).isEqualTo(120);
        assertThat(n3.sum()).isEqualTo(121);
    }

    @Test
    void idStaysWhenAMemberHoldsTheSwitchBackTooLate() {
        List.of(n1, n2, n3).forEach(this::allowId);
        awaitId();

        n3.stop().options(server -> server.maxFeatureLevel(0)).start();
        hosts.awaitReady("n3");

        assertThat(n3.clusterId()).isEqualTo(n1.clusterId());
    }

    /** It may run release 0.1, which would refuse the log from then on. */
    @Test
    void firstChangeWithoutAnIdNeedsAllMembersThatStay() {
        hosts.host("n4").start();
        n3.kill();

        assertThatThrownBy(() -> n1.change(Members.of("n1", "n2", "n3", "n4")))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("n3 does not answer");

        n1.change(n1.members().without("n3"));
        assertThat(n1.add(1)).isEqualTo(2);
    }
}
