package io.github.reactiveraft.system.embedded;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Describes the only member of a cluster. */
final class SingleNode {

    static final Duration LIMIT = Duration.ofSeconds(30);
    static final RaftSettings SETTINGS =
            RaftSettings.of(spec -> spec.cluster("test").node("n1").members("n1"));

    private SingleNode() {}

    static <T> RaftServer<T, T, T> server(StateMachine<T, T, T> machine, Path directory, int port) {
        return RaftServer.of(machine, SETTINGS)
                .transport(transport(port))
                .directory(directory)
                .warmUp(false);
    }

    static <T> RaftNode<T, T, T> started(StateMachine<T, T, T> machine, Path directory) {
        return await(server(machine, directory, 0).start());
    }

    static HostServer host(Path directory, int port) {
        return HostServer.of(SETTINGS)
                .kind("text", group -> LastValue.ofText())
                .transport(transport(port))
                .directory(directory)
                .warmUp(false);
    }

    static RSocketRaftTransport transport(int port) {
        return RSocketRaftTransport.listening("127.0.0.1:" + port);
    }

    static <T> T await(Mono<T> value) {
        return Objects.requireNonNull(value.block(LIMIT));
    }
}
