package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.recipes.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

class ValuesAsTypedTest extends ApplicationFixture {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/home/ann/my data",
                "/home/ann/my data  ",
                "file:/home/ann/my data",
                "file:///home/ann/my%20data/",
                "FILE://localhost/home/ann/my data",
                "~/my data",
                "file:~/my data"
            })
    void directoryIsTheOneThatWasMeant(String typed) {
        assertThat(DataDirectory.of(typed, new MockEnvironment().withProperty("user.home", "/home/ann")))
                .isEqualTo(Path.of("/home/ann/my data"));
    }

    @Test
    void dataStayWhereAnEarlierReleasePutThem() throws IOException {
        Path literal = Files.createDirectory(directory.resolve("data "));

        assertThat(DataDirectory.of(literal.toString(), new MockEnvironment())).isEqualTo(literal);
    }

    @Test
    void emptyValuesAreDefaults() {
        String empty = Stream.of(
                        ("enabled cluster node members directory listen join strict-bootstrap max-feature-level"
                                        + " readmit-empty-members seeds cluster-id patience token timing.heartbeat ssl.bundle"
                                        + " timing.election-timeout-min timing.election-timeout-max recipes.session-timeout"
                                        + " recipes.quota recipes.seeds recipes.cluster recipes.cluster-id recipes.ssl-bundle recipes.token")
                                .split(" "))
                .map(name -> "raft." + name + "=${UNSET_VARIABLE:} ")
                .collect(Collectors.joining());

        var node = start(empty + node(1, 1));
        var client = start(empty + "raft.seeds=" + address(1));

        assertThat(node.getBean(RaftProperties.class).patience()).isEqualTo(Duration.ofSeconds(10));
        assertThat(count(node)).isEqualTo(1);
        assertThat(count(client)).isEqualTo(2);
    }

    @Test
    void addressesMayHaveNamesAndSchemes() {
        start(node(1, 1) + " raft.members=n1=tcp://" + address(1) + ", raft.directory=file:${test.dir}/volume");

        assertThat(Stream.of("n1=ADDRESS", "tcp://ADDRESS/", "n1=TCP://ADDRESS", "ADDRESS;ADDRESS,"))
                .map(seeds -> count(start("raft.seeds=" + seeds.replace("ADDRESS", address(1)))))
                .containsExactly(1L, 2L, 3L, 4L);
        assertThat(directory.resolve("volume")).isNotEmptyDirectory();
    }

    @Test
    void variablesOfTheCommandLineDoNotDisturbANode() {
        StandardEnvironment environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        Map<String, Object> variables =
                Map.of("RAFT_SEEDS", address(2), "RAFT_TLS", "admin", "RAFT_TOKEN_FILE", "token");
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));

        try (var node = new SpringApplicationBuilder(Least.class)
                .web(WebApplicationType.NONE)
                .environment(environment)
                .properties(("test.dir=" + directory + " " + node(1, 1)).split(" "))
                .run()) {
            assertThat(node.getBeanNamesForType(RaftNode.class)).hasSize(1);
            assertThat(count(node)).isEqualTo(1);
        }
    }

    /** Before the bar is the name of a file, and after it what an editor has saved. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.properties|# Raft\r\nraft.node = n1 \r\nraft.members = n1 = ADDRESS \r\nraft.directory = DATA \r\nraft.join=FALSE ",
                "a.properties|\ufeffraft.node=n1\nraft.members=n1=ADDRESS\nraft.directory=DATA\n",
                "a.yaml|\ufeffraft:\r\n  node: n1\r\n  members:\r\n    - n1=ADDRESS\r\n  directory: DATA\r\n  patience:\r\n  join: no",
                "a.yaml|raft:\n  node: 'n1'\n  members: >\n    n1=ADDRESS\n  directory: DATA\n  seeds: []\n  ssl:\n  tokens:\n",
            })
    void filesAsEditorsSaveThem(String file) throws IOException {
        String[] parts = file.split("[|]", 2);
        Path saved = Files.writeString(
                directory.resolve(parts[0]),
                parts[1].replace("ADDRESS", address(1)).replace("DATA", directory + "/data"));

        assertThat(count(start("spring.config.location=file:" + saved))).isEqualTo(1);
        assertThat(directory.resolve("data")).isNotEmptyDirectory();
    }

    private static long count(ApplicationContext application) {
        return application
                .getBean(Recipes.class)
                .counter("c")
                .add(1)
                .blockOptional(LIMIT)
                .orElseThrow();
    }
}
