package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with the newest versions: Spring Boot 4, Netty 4.2 and JUnit 6. It is processed ahead of time. */
class BootFourConsumerIT {

    @TempDir
    Path directory;

    @Test
    void runsItsTestsAndTakesItsRoleAtRunTime() throws IOException {
        ConsumerProject project = ConsumerProject.ofSpringBoot(directory, "4.2.1");

        project.build(6, "spring-boot:process-aot");

        assertThat(project.versionsOf("netty-")).singleElement().asString().startsWith("4.2.");
        assertThat(project.versionsOf("junit-jupiter"))
                .singleElement()
                .asString()
                .startsWith("6.");
        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        try (ChildProcess node = start(project, "shop.Shop", "--raft.node=n1", "n1=" + address, directory + "/data")) {
            assertThat(node.awaitLine("order")).endsWith("1 nodes=1 liveness=true meters=true");
            try (ChildProcess client = start(project, "shop.Shop", "--raft.seeds=" + address, "", "")) {
                assertThat(client.awaitLine("order")).endsWith("2 nodes=0 liveness=false meters=false");
            }
        }
    }

    @Test
    @Tag("sweep")
    void serviceWorksAheadOfTime() throws IOException {
        ConsumerProject project = ConsumerProject.ofSpringBoot(directory, "4.2.1");

        project.build(6, "spring-boot:process-aot", "-Dstart-class=stock.Stock");

        String address = "127.0.0.1:" + FreePorts.find(1).get(0);
        try (ChildProcess node =
                start(project, "stock.Stock", "--raft.node=n1", "n1=" + address, directory + "/data")) {
            assertThat(node.awaitLine("count")).endsWith("1 problems=true");
            try (ChildProcess client = start(project, "stock.Stock", "--raft.seeds=" + address, "", "")) {
                assertThat(client.awaitLine("count")).endsWith("2 problems=true");
            }
        }
    }

    private static ChildProcess start(ConsumerProject project, String main, String role, String members, String data)
            throws IOException {
        return project.java(
                members.isEmpty() ? "client" : "node",
                "-Dspring.aot.enabled=true",
                "-cp",
                project.path(project.jars()),
                main,
                role,
                "--raft.members=" + members,
                "--raft.directory=" + data);
    }
}
