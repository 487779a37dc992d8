package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("slow")
class BeansTest extends ApplicationFixture {

    record NodeUser(RaftNode<Long, String, Long> node) {}

    static class Factory {
        @Bean
        StateMachine<Long, String, Long> machine() {
            return new Total();
        }
    }

    static class OnlyCodecs {
        record Three<C, Q, R>(Codec<C> commandCodec, Codec<Q> queryCodec, Codec<R> resultCodec)
                implements Codecs<C, Q, R> {}

        @Bean
        Codecs<Long, String, Long> codecs() {
            return new Three<>(Codec.int64(), Codec.utf8(), Codec.int64());
        }
    }

    @Test
    void aMachineAndThreePropertiesMakeANodeThatKeepsItsData() {
        var first = start(node(1, 1), Total.class, NodeUser.class);
        assertThat(totalOf(first)).isSameAs(first.getBean(NodeUser.class).node());
        assertThat(totalOf(first).submit(5L).block(LIMIT)).isEqualTo(5);
        first.close();

        start(node(1, 1) + " spring.main.lazy-initialization=true", Factory.class);
        var remote = start("raft.seeds[0]=" + address(1), OnlyCodecs.class);

        assertThat(remote.getBeanNamesForType(RaftNode.class)).isEmpty();
        assertThat(totalOf(remote).submit(2L).block(LIMIT)).isEqualTo(7);
    }

    @Test
    void recipesAreTheSameOnANodeAClientAndBesideAnotherMachine() {
        var applications = List.of(
                start(node(1, 1)),
                start("raft.seeds=" + address(1)),
                start(
                        node(2, 2) + " raft.members=n2=" + address(2) + " raft.recipes.seeds[0]=" + address(1),
                        Total.class));

        assertThat(applications)
                .map(each ->
                        each.getBean(Recipes.class).counter("visits").add(1).block(LIMIT))
                .containsExactly(1L, 2L, 3L);
        assertThat(totalOf(applications.get(2)).submit(9L).block(LIMIT)).isEqualTo(9);
    }

    @Test
    void featureLevelZeroHoldsTheCommandsOfTheRecipesBack() {
        var held = start(node(1, 1) + " raft.max-feature-level=0");
        assertThat(held.getBean(Recipes.class).lock("job").acquire().block(LIMIT))
                .isNotNull();
        assertThat(nodeOf(held).admin().commandVersions().block(LIMIT)).hasToString("1 n1=1");
        held.close();

        var free = start(node(1, 1) + " raft.max-feature-level=1");
        await().atMost(LIMIT).until(() -> versionInForce(free) > 1);
        free.close();

        assertThat(versionInForce(start(node(1, 1) + " raft.max-feature-level=0")))
                .as("It does no harm after the switch")
                .isGreaterThan(1);
    }

    private static int versionInForce(ApplicationContext application) {
        application.getBean(Recipes.class).counter("c").add(1).block(LIMIT);
        return nodeOf(application)
                .admin()
                .commandVersions()
                .blockOptional(LIMIT)
                .orElseThrow()
                .inForce();
    }

    @Test
    void aNodeJoins() {
        var initialMember = totalOf(start(node(1, 1), Total.class));
        initialMember.submit(5L).block(LIMIT);
        var joining = start(node(2, 2) + " raft.join=true", Total.class);
        assertThat(nodeOf(joining).diagnosis().cause()).isEqualTo(Diagnosis.Cause.NOT_ADDED);

        initialMember
                .admin()
                .changeMembers(Members.of("n1", "n2").at("n2", address(2)))
                .blockLast(LIMIT);

        assertThat(totalOf(joining).read("").block(LIMIT)).isEqualTo(5);
    }

    @Test
    void customizersComeAfterTheProperties() {
        var node = start(node(1, 1), Total.class, Custom.class);
        String chosen = node.getBean(RSocketRaftTransport.class).address();
        var remote = start("raft.cluster=custom raft.seeds=" + chosen, Total.class, Custom.class);

        assertThat(chosen).isNotEqualTo(address(1));
        assertThat(totalOf(remote).submit(1L).block(LIMIT)).isOne();
        assertThatThrownBy(() -> totalOf(remote).read("over eight bytes").block(LIMIT))
                .isInstanceOf(RaftException.Rejected.class);
    }

    static class Custom implements RaftCustomizer {
        @Override
        public void settings(RaftSettings.Spec settings) {
            settings.cluster("custom");
        }

        @Override
        public RSocketRaftTransport transport(RSocketRaftTransport transport) {
            return RSocketRaftTransport.listening("127.0.0.1:0");
        }

        @Override
        public <C, Q, R> RSocketRaftClient<C, Q, R> client(RSocketRaftClient<C, Q, R> client) {
            return client.entryBytes(8);
        }
    }

    @Test
    void switchedOffThereIsNothing() {
        assertThat(start(node(1, 1) + " raft.enabled=false").getBeanNamesForType(RaftClient.class))
                .isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void everyPropertyIsInTheMetadataAndTheManual() throws IOException, URISyntaxException {
        Path classes = Path.of(RaftProperties.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        JsonNode metadata =
                JsonMapper.shared().readTree(classes.resolve("META-INF/spring-configuration-metadata.json"));
        String settings = Files.readString(Path.of("../docs/reference/settings.md"));
        // The rows of the settings of a node have their names without the prefix.
        String manual = Files.readString(Path.of("../docs/develop/spring.md"))
                + settings
                + settings.replace("\n| `", "\n| `raft.");

        assertThat(metadata.path("properties").values())
                .filteredOn(property -> property.path("name").asString().startsWith("raft."))
                .hasSizeGreaterThan(Setting.values().length)
                .allSatisfy(property -> {
                    assertThat(property.path("description").asString("")).isNotBlank();
                    assertThat(manual).contains("`" + property.path("name").asString());
                });
    }
}
