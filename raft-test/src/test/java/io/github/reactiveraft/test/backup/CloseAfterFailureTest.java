package io.github.reactiveraft.test.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/** An application closes its node also when that has stopped by itself. */
@ExtendWith(Quiet.class)
@Isolated
@Tag("slow")
class CloseAfterFailureTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final List<Integer> ports = FreePorts.find(2);

    @Test
    void leaderThatHasStoppedTriesNoHandover(@TempDir Path directory) {
        List<RaftNode<Long, String, Long>> nodes = Objects.requireNonNull(Flux.just(0, 1)
                .flatMap(number -> start(number, directory))
                .collectList()
                .block(LIMIT));
        List<Throwable> dropped = new CopyOnWriteArrayList<>();
        try {
            nodes.get(0).submit(1L).block(LIMIT);
            RaftNode<Long, String, Long> leader =
                    nodes.get(nodes.get(0).status().role() == Role.LEADER ? 0 : 1);
            leader.submit(-5L).onErrorComplete().block(LIMIT);
            assertThatThrownBy(() -> leader.terminated().block(LIMIT)).hasMessageContaining("below zero");
            Hooks.onErrorDropped(dropped::add);

            leader.close().block(LIMIT);

            assertThat(dropped).isEmpty();
        } finally {
            Hooks.resetOnErrorDropped();
            nodes.forEach(node -> node.close().block(LIMIT));
        }
    }

    private Mono<RaftNode<Long, String, Long>> start(int number, Path directory) {
        return RaftServer.of(
                        new Sum(),
                        RaftSettings.of(
                                spec -> spec.cluster("c").node("n" + number).members("n0", "n1")))
                .transport(RSocketRaftTransport.listening("127.0.0.1:" + ports.get(number))
                        .peer("n" + (1 - number), "127.0.0.1:" + ports.get(1 - number)))
                .storage(RaftStorage.in(directory.resolve("n" + number))
                        .with(new StorageSettings(4_096))
                        .log())
                .warmUp(false)
                .start();
    }
}
