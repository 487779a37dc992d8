package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application with the newest versions: Spring Boot 4, Netty 4.2 and JUnit 6. It is processed ahead of time. */
class BootFourConsumerIT {

    @TempDir
    Path directory;

    /** The starter's own tests run with these versions, so only the sweep runs the tests of this application. */
    @Test
    void takesItsRoleAtRunTime() throws IOException {
        ConsumerProject project = ConsumerProject.ofSpringBoot(directory, "4.2.1");

        project.buildWithoutTests("spring-boot:process-aot");

        assertThat(project.versionsOf("netty-")).singleElement().asString().startsWith("4.2.");
        assertThat(project.versionsOf("junit-jupiter"))
                .singleElement()
                .asString()
                .startsWith("6.");
        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        try (ChildProcess node = start(
                project,
                "node",
                "shop.Shop",
                "-Draft.node=n1",
                "-Draft.members=n1=" + address,
                "-Draft.directory=" + directory + "/data")) {
            assertThat(node.awaitLine("order")).endsWith("1 nodes=1 liveness=true meters=true");
            try (ChildProcess client = start(
                    project,
                    "client",
                    "shop.Shop",
                    "-Draft.seeds=" + address,
                    "-Draft.members=",
                    "-Draft.directory=")) {
                assertThat(client.awaitLine("order")).endsWith("2 nodes=0 liveness=false meters=false");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("sweep")
    void serviceWorksAheadOfTime(boolean isHosting) throws IOException {
        ConsumerProject project = ConsumerProject.ofSpringBoot(directory, "4.2.1");

        String hosting = "-Draft.hosting.enabled=" + isHosting;
        project.build(
                6,
                "spring-boot:process-aot",
                "-Dstart-class=stock.Stock",
                "-Dspring-boot.aot.jvmArguments=" + String.join(" ", Maven.JVM_OPTIONS) + " " + hosting);

        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        try (ChildProcess node = start(
                project,
                "node",
                "stock.Stock",
                hosting,
                "-Draft.node=n1",
                "-Draft.members=n1=" + address,
                "-Draft.directory=" + directory + "/data")) {
            assertThat(node.awaitLine("count")).endsWith("1 problems=true");
            try (ChildProcess client = start(
                    project,
                    "client",
                    "stock.Stock",
                    hosting,
                    "-Draft.seeds=" + address,
                    "-Draft.members=",
                    "-Draft.directory=")) {
                assertThat(client.awaitLine("count")).endsWith("2 problems=true");
            }
        }
    }

    private static ChildProcess start(ConsumerProject project, String name, String main, String... properties)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(properties));
        arguments.addAll(List.of("-Dspring.aot.enabled=true", "-cp", project.path(project.jars()), main));
        return project.java(name, arguments.toArray(String[]::new));
    }
}
