package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.test.StepVerifier;

@ExtendWith(RaftClusterExtension.class)
class LeaderlessBackupTest {

    /** The member holds each attempt for some election timeouts, so the attempts take far longer than the pauses. */
    @Test
    void backupFailsInTimeThoughEachAttemptIsSlow(RaftClusters clusters) {
        var cluster = clusters.simulated(
                Sum::new,
                spec -> spec.seed(1)
                        .settings(settings ->
                                settings.timing(Duration.ofMillis(200), Duration.ofSeconds(2), Duration.ofSeconds(4))));
        var client = cluster.backgroundClient("c1");
        StepVerifier.create(cluster.drive(client.submit(1L))).expectNext(1L).verifyComplete();
        cluster.followers().forEach(cluster::crash);
        cluster.advance(Duration.ofSeconds(20));
        Duration begin = cluster.elapsed();

        StepVerifier.create(cluster.drive(client.admin().takeBackup())).verifyError(RaftException.class);

        assertThat(cluster.elapsed().minus(begin)).isLessThan(Duration.ofMinutes(1));
    }
}
