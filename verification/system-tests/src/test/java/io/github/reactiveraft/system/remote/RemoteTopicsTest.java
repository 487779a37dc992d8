package io.github.reactiveraft.system.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Watches of topics on three real nodes, over real connections. */
class RemoteTopicsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String LONGEST = "€".repeat(2_048);

    /** Emits each word of a command. Its topic is what stands before the colon. */
    private record Words(Codec<String> commandCodec, Codec<String> queryCodec, Codec<String> resultCodec)
            implements StateMachine<String, String, String> {

        Words() {
            this(Codec.utf8(), Codec.utf8(), Codec.utf8());
        }

        @Override
        public String apply(String words, ApplyContext<String> context) {
            List.of(words.split(" ", -1)).forEach(context::emit);
            return "done";
        }

        @Override
        public String topicOf(String word) {
            return word.isEmpty() ? LONGEST : word.substring(0, word.indexOf(':'));
        }

        @Override
        public String query(String question) {
            return question;
        }

        @Override
        public Flux<ByteBuffer> snapshot() {
            return Flux.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }
    }

    @Test
    void topicIsWatchedThoughTheLeaderGoes(@TempDir Path directory) {
        List<Member> members = Member.onLoopback("words", 3, 17_380, directory);
        Nodes<String, String, String> nodes =
                Nodes.start(members, Words::new).blockOptional(LIMIT).orElseThrow();
        RaftClient<String, String, String> client = RSocketRaftClient.of(new Words(), "words")
                .seeds(members.stream()
                        .map(member -> member.listen().toString())
                        .toArray(String[]::new))
                .connect()
                .blockOptional(LIMIT)
                .orElseThrow();
        try {
            client.submit("a:1 b:1 a:2 ").block(LIMIT);
            Change<String> first = first(client.watch("a", 1));
            assertThat(first(client.watch("a", first.position())).value()).isEqualTo("a:2");
            assertThat(first(client.watch(LONGEST, 1)).value())
                    .as("an empty change is no bookmark")
                    .isEmpty();
            StepVerifier.create(client.watch(LONGEST + "x", 1))
                    .expectError(IllegalArgumentException.class)
                    .verify(LIMIT);

            StepVerifier.create(client.watch("a", 1).map(Change::value), 1)
                    .expectNext("a:1")
                    .then(() ->
                            leader(nodes).close().then(client.submit("b:2 a:3")).block(LIMIT))
                    .thenRequest(3)
                    .expectNext("a:2", "a:3")
                    .then(() -> client.submit("colonless").block(LIMIT))
                    .expectErrorSatisfies(failure -> assertThat(failure)
                            .isInstanceOf(RaftException.Rejected.class)
                            .hasMessageContaining("topicOf"))
                    .verify(LIMIT);
        } finally {
            client.close().then(nodes.close()).block(LIMIT);
        }
    }

    private static Change<String> first(Flux<Change<String>> changes) {
        return changes.next().blockOptional(LIMIT).orElseThrow();
    }

    private static RaftNode<String, String, String> leader(Nodes<String, String, String> nodes) {
        return nodes.all().stream()
                .filter(node -> node.status().role() == Role.LEADER)
                .findFirst()
                .orElseThrow();
    }
}
