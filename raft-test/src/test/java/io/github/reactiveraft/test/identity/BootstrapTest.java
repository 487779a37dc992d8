package io.github.reactiveraft.test.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.test.disk.Quiet;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When empty nodes begin a cluster, and when they must not. */
@ExtendWith(Quiet.class)
class BootstrapTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final String[] ALL = {"n1", "n2", "n3"};

    private final Hosts hosts = new Hosts(1);
    private final Host n1 = hosts.host("n1");
    private final Host n2 = hosts.host("n2");
    private final Host n3 = hosts.host("n3");

    @Test
    void firstEntryNamesTheIdAndTheAddressesOfAllMembers() {
        hosts.bootstrap(ALL);

        assertThat(List.of(n2.clusterId(), n3.clusterId())).containsOnly(n1.clusterId());
        assertThat(n2.members().addresses()).hasToString("{n1=sim://n1, n2=sim://n2, n3=sim://n3}");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void majorityThatLostItsDisksDoesNotBootstrapAgain(boolean isStrict, boolean readmitsEmptyMembers) {
        for (Host host : hosts.all()) {
            host.options(server -> isStrict ? server.strictBootstrap() : server);
            host.settings(readmitsEmptyMembers ? RaftSettings.Spec::readmitEmptyMembers : spec -> {});
        }
        hosts.bootstrap(ALL);
        n1.add(1);

        n2.wipe();
        n3.wipe();
        n2.start();
        n3.start();
        hosts.advance(A_WHILE);

        assertStayEmpty(n2, n3);
        assertThat(n1.isLeader()).isFalse();
        assertThat(n1.node().diagnosis().sentence()).contains("recover by force");
        // Before it loses its leadership, n1 may begin to re-add one of them.
        assertThat(Stream.of(n2, n3).map(host -> host.node().diagnosis().cause()))
                .contains(Cause.DATA_LOST);
        assertThatThrownBy(() -> n2.add(10)).isInstanceOf(RaftException.Unavailable.class);
    }

    @Test
    void emptyMajorityThatHasHeardOfTheClusterDoesNotBootstrapWhenItsLastMemberDies() {
        hosts.bootstrap(ALL);
        n2.wipe();
        n3.wipe();
        n2.start();
        n3.start();
        hosts.advance(Duration.ofSeconds(1));

        n1.kill();
        hosts.advance(A_WHILE);

        assertStayEmpty(n2, n3);
    }

    @Test
    void strictBootstrapWaitsForTheMemberThatIsDown() {
        hosts.all().forEach(host -> host.options(RaftServer::strictBootstrap));
        hosts.bootstrap(ALL);

        n1.kill();
        n2.wipe();
        n3.wipe();
        n2.start();
        n3.start();
        hosts.advance(A_WHILE);

        assertStayEmpty(n2, n3);
        assertThat(n2.node().diagnosis().members()).containsExactly(n1.id);
    }

    /** Nothing can tell this from a first start. But the two clusters never mix. */
    @Test
    void defaultBootstrapWithoutTheMemberThatIsDownBeginsAnotherCluster() {
        hosts.bootstrap(ALL);
        ClusterId first = n1.clusterId();
        n1.kill();
        n2.wipe();
        n3.wipe();
        n2.start();
        n3.start();
        hosts.awaitReady("n2", "n3");

        n1.start();
        hosts.advance(A_WHILE);

        assertThat(n1.clusterId()).isEqualTo(first).isNotEqualTo(n2.clusterId());
        assertThat(n1.isReady()).isFalse();
        assertThat(n1.node().diagnosis().cause()).isEqualTo(Cause.OTHER_CLUSTER);
    }

    private static void assertStayEmpty(Host... empty) {
        assertThat(empty).allSatisfy(host -> {
            assertThat(host.node().status().lastIndex()).isZero();
            assertThat(host.node().clusterIdentity()).isEmpty();
            assertThat(host.isReady()).isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void initialMemberThatStartsLateCanLead(boolean isJoining) {
        n1.initialMembers(ALL).start();
        n2.initialMembers(ALL).start();
        hosts.awaitReady("n1", "n2");
        hosts.lead("n1");
        (isJoining ? n3 : n3.initialMembers(ALL)).start();
        hosts.awaitReady("n3");

        n2.kill();
        n1.add(1);
        n1.kill();
        n2.start();

        assertThat(hosts.leader()).as("only n3 has the command").isSameAs(n3);
        assertThat(n3.sum()).isEqualTo(1);
    }
}
