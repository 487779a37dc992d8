package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(120)
class StaleImportTest extends HostFixture {

    @Test
    void replicaInsideThatOfAnEarlierAttemptIsNotPassedOver() throws IOException {
        bootstrap(1);
        raft("groups create a --kind echo --replicas 1").done();
        write("a", "old");
        Path replica = replica(1, "a");
        stop(1);
        Path earlier = Files.move(
                replica, Files.createDirectory(root.resolve("h1/import")).resolve("a"));
        raft("log unsafe-recover DIR/h1/import/a --accept-data-loss").done();
        Files.copy(
                earlier.resolve("identity"),
                Files.createDirectory(earlier.resolve("a.7")).resolve("identity"));
        start(1);
        until(now -> first().health().isReady());

        assertThat(raft("groups unsafe-replace a --directory DIR/h1 --accept-data-loss")
                        .failed(2))
                .contains("has another replica inside it, a.7");
    }
}
