package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** No node is told at any moment that it was removed, or that its data is outdated, unless that is true. */
@ExtendWith(Quiet.class)
class FalseAlarmTest {
    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");
    private final Host n3 = hosts.host("n3");
    private final Host n4 = hosts.host("n4");

    private void bootstrap(int featureLevel) {
        for (Host host : hosts.all()) {
            host.settings(RaftSettings.Spec::readmitEmptyMembers);
            host.options(server -> server.maxFeatureLevel(featureLevel));
        }
        hosts.bootstrap("n1", "n2", "n3");
        n1.add(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void restartIsNotTakenForOutdatedData(int featureLevel) {
        bootstrap(featureLevel);
        hosts.forbid(Cause.DATA_OUTDATED, Cause.DATA_LOST, Cause.REMOVED);

        for (Host host : List.of(n2, n3, n2, n3, n1)) {
            host.stop().start();
            hosts.awaitReady(host.id.value());
            hosts.result(host.node().admin().memberStatuses());
        }
        hosts.advance(Duration.ofSeconds(3));

        assertThat(hosts.running()).allMatch(host -> host.node().diagnosis().isHealthy());
    }

    /** The others still have memberships without it. */
    @Test
    void joiningMemberIsNotToldThatItWasRemoved() {
        bootstrap(1);
        hosts.slow("n3", Duration.ofMillis(150));
        hosts.forbid(Cause.REMOVED, Cause.DATA_OUTDATED, Cause.DATA_LOST);

        n4.start();
        hosts.advance(Duration.ofSeconds(2));
        assertThat(n4.isReady()).isFalse();
        n1.change(n1.members().with("n4"));

        hosts.awaitReady("n4");
    }

    /** It finds the removal of its name in the log that it gets. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void memberThatIsAddedAgainIsNotToldThatItWasRemoved(boolean isEmpty) {
        bootstrap(1);
        n3.kill();
        n1.change(n1.members().without("n3"));
        if (isEmpty) {
            n3.wipe();
        }
        CompletableFuture<Void> change =
                n1.node().admin().changeMembers(n1.members().with("n3")).then().toFuture();

        n3.start();
        hosts.await(() -> isEmpty
                || (n3.membership().target() != null && n3.membership().end().hasMember(NodeId.of("n3"))));
        hosts.forbid(Cause.REMOVED, Cause.DATA_OUTDATED);
        hosts.complete(Mono.fromFuture(change).then());

        hosts.awaitReady("n3");
        assertThat(n3.sum()).isEqualTo(1);
    }

    @Test
    void memberThatIsReaddedIsNotToldThatItWasRemoved() {
        bootstrap(1);
        hosts.slow("n2", Duration.ofMillis(150));
        hosts.forbid(Cause.REMOVED, Cause.DATA_OUTDATED);

        for (int round = 0; round < 2; round++) {
            n3.wipe().start();
            hosts.awaitReady("n3");
        }
        n3.kill().start();

        hosts.awaitReady("n3");
    }

    @Test
    void memberThatWasRemovedWhileItWasDownIsToldSo() {
        bootstrap(1);
        n3.kill();
        n1.change(n1.members().without("n3"));

        n3.start();

        hosts.await(() -> n3.node().diagnosis().cause() == Cause.REMOVED);
        assertThat(n3.isReady()).isFalse();
    }
}
