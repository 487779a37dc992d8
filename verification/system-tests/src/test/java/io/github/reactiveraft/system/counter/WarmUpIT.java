package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.system.process.CounterJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node warms up once in a JVM (ADR 0036), so only a new process can show it. */
@Tag("process")
class WarmUpIT {

    @Test
    void nodeWithoutAMajorityAndClientsHasLoadedTheCodeOfALeader(@TempDir Path directory) throws IOException {
        List<String> addresses =
                FreePorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
        Path classes = directory.resolve("classes.txt");
        List<String> arguments = List.of(
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=" + classes + ":none",
                "-jar",
                CounterJar.PATH,
                "node",
                "--id=n1",
                "--listen=" + addresses.get(0),
                "--peers=n1=" + addresses.get(0) + ",n2=" + addresses.get(1),
                "--http=" + addresses.get(2),
                "--data=" + directory.resolve("data"));

        try (ChildProcess node = ChildProcess.start(directory, ChildProcess.java("256m", arguments))) {
            node.awaitLine("n1 of cluster counter listens on");
        }

        assertThat(Files.readAllLines(classes))
                .map(line -> line.split(" ", 2)[0])
                .filteredOn(name -> name.startsWith("io.github.reactiveraft.") && !name.contains("$"))
                .contains(
                        "io.github.reactiveraft.core.runtime.internal.role.ReplicationPipeline",
                        "io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest");
    }
}
