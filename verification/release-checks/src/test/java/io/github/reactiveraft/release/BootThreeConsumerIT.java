package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javassist.NotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with the oldest versions that are supported: Spring Boot 3.5, Netty 4.1 and JUnit 5. */
class BootThreeConsumerIT {

    @TempDir
    Path directory;

    @Test
    void runsItsTests() throws IOException, NotFoundException {
        ConsumerProject project = ConsumerProject.ofSpringBoot(directory, "3.5.16");

        project.build(6);

        assertThat(project.versionsOf("netty-")).singleElement().asString().startsWith("4.1.");
        assertThat(project.versionsOf("junit-jupiter"))
                .singleElement()
                .asString()
                .startsWith("5.");
        assertThat(Links.missing(
                        project.jars(),
                        "io.netty|reactor|io.micrometer.core|io.micrometer.observation|org.junit"
                                + "|org.springframework.(aot|beans|boot|context|core|http|test|util|web)"))
                .allMatch(link -> link.contains("HealthConfiguration$BootFour")
                        || link.contains("recipes.spring")
                        || link.contains(": org.springframework.web.servlet."));
        assertThat(failureWithNewer(project, "reactor-netty-core"))
                .contains("do not fit together", "netty-transport 4.1.", "reactor-netty-core 1.");
        assertThat(failureWithNewer(project, "netty-handler-4"))
                .contains("Netty 4.1 is mixed with Netty 4.2", "netty-common 4.1.", "netty-handler 4.2.");
    }

    @Test
    @Tag("sweep")
    void runsItsTestsWithWebMvc() throws IOException, NotFoundException {
        ConsumerProject project = ConsumerProject.ofSpringBoot(directory, "3.5.16");

        project.build(6, "-Pservlet");

        assertThat(project.versionsOf("spring-webmvc")).hasSize(1);
        assertThat(Links.missing(project.jars(), "org.springframework.web.servlet"))
                .isEmpty();
    }

    /** Starts the application with one jar of our own build in front of its libraries. */
    private String failureWithNewer(ConsumerProject project, String name) throws IOException {
        List<Path> jars = new ArrayList<>(project.jars());
        Stream.of(Release.CLASS_PATH.split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().startsWith(name))
                .forEach(jar -> jars.add(0, jar));
        try (ChildProcess application = project.java(
                name,
                "-cp",
                project.path(jars),
                "shop.Shop",
                "--spring.main.lazy-initialization=true",
                "--raft.node=n1",
                "--raft.directory=" + directory.resolve("data"))) {
            assertThat(application.exitCode()).isOne();
            return String.join("\n", application.outLines());
        }
    }
}
