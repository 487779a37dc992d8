package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.recipes.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class ValuesAsTypedTest extends ApplicationFixture {

    @ParameterizedTest
    @CsvSource({
        "raft.election-timeout=800ms, 160, 800, 1600",
        "raft.timing.election-timeout-min=800ms, 100, 800, 1000",
        "raft.timing.election-timeout-min=2s, 100, 2000, 4000"
    })
    void theOlderNamesKeepTheirDefaults(String property, long heartbeat, long shortest, long longest) {
        var application = start(node(1, 1) + " raft.cluster=any " + property);

        RaftSettings settings = new NodeProperties(
                        application.getBean(RaftProperties.class), application.getEnvironment())
                .config()
                .settings();
        assertThat(settings.timing())
                .isEqualTo(new RaftTiming(
                        Duration.ofMillis(heartbeat), Duration.ofMillis(shortest), Duration.ofMillis(longest)));
    }

    /** For the completion in editors. */
    @Test
    void theMetadataHaveEachSettingOfANode() throws IOException {
        JsonNode metadata = new JsonMapper()
                .readTree(Files.readString(
                        Path.of("src/main/resources/META-INF/additional-spring-configuration-metadata.json")));

        assertThat(metadata.get("properties")
                        .valueStream()
                        .map(one -> one.get("name").asString() + ": "
                                + one.path("description").asString("")))
                .containsAll(Stream.of(Setting.values())
                        .filter(setting -> !List.of(Setting.CLUSTER, Setting.NODE, Setting.MEMBERS)
                                .contains(setting))
                        .map(setting -> "raft." + setting.key() + ": " + setting.description())
                        .toList());
    }

    @Test
    void emptyValuesAreDefaults() {
        String empty = Stream.of(
                        ("enabled cluster node members directory listen join strict-bootstrap max-feature-level"
                                        + " readmit-empty-members seeds cluster-id patience token timing.heartbeat ssl.bundle"
                                        + " election-timeout watch-bytes timing.election-timeout-min timing.election-timeout-max recipes.session-timeout"
                                        + " recipes.quota recipes.seeds recipes.cluster recipes.cluster-id recipes.ssl-bundle recipes.token")
                                .split(" "))
                .map(name -> "raft." + name + "=${UNSET_VARIABLE:} ")
                .collect(Collectors.joining());

        var node = start(empty + node(1, 1));
        var client = start(empty + "raft.seeds=" + address(1));

        assertThat(node.getBean(RaftProperties.class).patience()).isNull();
        assertThat(count(node)).isEqualTo(1);
        assertThat(count(client)).isEqualTo(2);
    }

    @Test
    void addressesMayHaveNamesAndSchemes() {
        start(node(1, 1) + " raft.members=n1=tcp://" + address(1) + " raft.directory=file:${test.dir}/volume");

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
