package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostStatus;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

class HostClusterTest {
    private static final GroupSpec A = GroupSpec.of("a", "sum");

    private static HostCluster withGroup(Supplier<Sum> machines) {
        HostCluster hosts = HostCluster.simulated(Map.of("sum", group -> machines.get()), RaftClusterSpec::wrongClocks);
        StepVerifier.create(hosts.createGroup(A)).verifyComplete();
        return hosts;
    }

    @Test
    void groupWithoutAMajorityServesAgainAfterHealing() {
        HostCluster hosts = withGroup(Sum::new);
        RaftClient<Long, String, Long> sum = hosts.group("a", new Sum());
        StepVerifier.create(sum.submit(5L)).expectNext(5L).verifyComplete();

        hosts.powerCut("h1");
        hosts.partition("h2");
        StepVerifier.create(sum.read("sum")).verifyError(RaftException.Unavailable.class);

        hosts.heal();
        StepVerifier.create(sum.read("sum")).expectNext(5L).verifyComplete();
    }

    @Test
    void wipedHostStartsEmptyAndKeepsItsNewOptions() {
        HostCluster hosts = withGroup(Sum::new);

        hosts.restart("h1", server -> server.zone("east"));
        hosts.wipe("h1");
        assertThat(hosts.host("h1")).isEmpty();
        assertThat(hosts.simulator().host("h1").directory().groups()).isEmpty();
        hosts.restart("h1");

        StepVerifier.create(hosts.awaitBalance())
                .assertNext(placement -> assertThat(placement.hosts().values())
                        .extracting(HostStatus::zone)
                        .containsExactly("east", "", ""))
                .verifyComplete();
    }

    @Test
    void hostWithAFullDiskAndAPausedOneMakeNoMajority() {
        HostCluster hosts = withGroup(Sum::new);
        RaftClient<Long, String, Long> sum = hosts.group("a", new Sum());

        hosts.wipe("h1");
        hosts.fullDisk("h1");
        hosts.restart("h1");
        hosts.pause("h2");
        StepVerifier.create(sum.read("sum")).verifyError(RaftException.Unavailable.class);
        assertThat(hosts.simulator().host("h1").failure()).isPresent();

        hosts.freeDisk("h1");
        hosts.chaos(Duration.ZERO).block();
        StepVerifier.create(hosts.awaitBalance().then(sum.submit(5L)))
                .expectNext(5L)
                .verifyComplete();
        assertThat(hosts.host("h1")).isPresent();
    }

    @Test
    void restoredGroupGoesOnFromItsBackup() {
        HostCluster hosts = withGroup(Sum::new);
        RaftClient<Long, String, Long> sum = hosts.group("a", new Sum());
        ByteBuffer backup = sum.submit(5L)
                .then(Chunks.join(sum.admin().takeBackup()))
                .blockOptional()
                .orElseThrow();

        hosts.simulator().host("h2").directory().restore("b", backup);
        hosts.createGroup(GroupSpec.of("b", "sum").withImportFrom(NodeId.of("h2")))
                .block();

        StepVerifier.create(hosts.group("b", new Sum()).submit(2L))
                .expectNext(7L)
                .verifyComplete();
        hosts.check();
    }

    @Test
    void stateMachineThatThrowsFailsTheRun() {
        StepVerifier.create(withGroup(Sum::new).group("a", new Sum()).submit(-1L))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .hasMessageStartingWith("Seed 0")
                        .hasMessageContaining("The state machine threw"));
    }

    @Test
    void replicasThatDifferFailTheRunAndNameTheirGroup() {
        AtomicLong shared = new AtomicLong();
        HostCluster hosts = withGroup(() -> new Sum() {
            @Override
            public Long apply(Long amount, ApplyContext<Long> context) {
                return shared.addAndGet(amount);
            }
        });

        StepVerifier.create(hosts.group("a", new Sum()).submit(1L).then(hosts.awaitBalance()))
                .verifyErrorSatisfies(
                        failure -> assertThat(failure).hasMessageContainingAll("Group a.", "Replicas differ"));
    }

    @Test
    void stateMachineWithFilesIsRefused() {
        assertThatThrownBy(() -> withGroup(FileSum::new)).hasMessageContaining("test it in a RaftCluster");
    }
}
