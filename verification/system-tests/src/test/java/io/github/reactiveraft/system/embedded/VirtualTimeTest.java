package io.github.reactiveraft.system.embedded;

import static io.github.reactiveraft.system.embedded.SingleNode.LIMIT;
import static io.github.reactiveraft.system.embedded.SingleNode.await;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The application replaces Reactor's global schedulers with one that never runs a timer. */
@Isolated
class VirtualTimeTest {

    @Test
    void nodeAndIdleConnectionNeedNoGlobalScheduler(@TempDir Path directory) {
        int port = FreePorts.find(1).get(0);
        RaftNode<String, String, String> node;
        RaftClient<String, String, String> client;
        VirtualTimeScheduler.getOrSet();
        try {
            node = await(SingleNode.server(LastValue.ofText(), directory, port).start());
            client = await(RSocketRaftClient.of(LastValue.ofText(), "test")
                    .seeds("127.0.0.1:" + port)
                    .connect());
            await(client.submit("first"));
        } finally {
            VirtualTimeScheduler.reset();
        }

        // Longer than a connection may be silent.
        StepVerifier.create(client.watch().map(change -> change.value()))
                .expectSubscription()
                .expectNoEvent(Duration.ofSeconds(7))
                .then(() -> node.submit("next").subscribe())
                .expectNext("next")
                .thenCancel()
                .verify(LIMIT);
        client.close().then(node.close()).block(LIMIT);
    }
}
