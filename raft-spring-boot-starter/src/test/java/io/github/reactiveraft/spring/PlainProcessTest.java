package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.recipes.Recipes;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** In a process of its own, as only that shows what a missing jar or the end of {@code main} does. */
@Tag("slow")
class PlainProcessTest extends ApplicationFixture {

    private static final String OPTIONAL =
            ".*(actuator|health|boot-micrometer|micrometer-core|web|tomcat|servlet|boot-http|jackson|-test)[^/]*\\.jar";

    @Test
    void aNodeServesWithoutAWebServerAndTheOptionalDependencies() {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).getFileName().toString().matches(OPTIONAL))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                Main.class.getName(),
                "--test.dir=" + directory));
        Stream.of(node(1, 1).split(" ")).forEach(property -> arguments.add("--" + property));

        try (ChildProcess process = ChildProcess.start(directory, ChildProcess.java("128m", arguments))) {
            process.awaitLine("main ends");

            assertThat(start("raft.seeds=" + address(1))
                            .getBean(Recipes.class)
                            .counter("c")
                            .add(1)
                            .block(LIMIT))
                    .isOne();
            process.terminate();
            assertThat(process.exitCode()).as("ended by SIGTERM").isEqualTo(128 + 15);
        }
    }

    @EnableAutoConfiguration
    static class Main {
        public static void main(String[] arguments) {
            SpringApplication.run(Main.class, arguments);
            System.out.println("main ends");
        }
    }
}
