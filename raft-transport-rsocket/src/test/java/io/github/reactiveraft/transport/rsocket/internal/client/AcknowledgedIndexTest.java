package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A watch on a member that is behind, and still delivers the indexes from 1 on, over a real connection. */
class AcknowledgedIndexTest {

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();
    private final ScriptedGateway gateway = new ScriptedGateway(7);

    @AfterEach
    void close() {
        clients.close();
        peers.close();
    }

    @Test
    void watchBeginsAfterTheIndexOfACommand() {
        gateway.bootstrap(ClusterId.of(1, 1), "n1");
        gateway.acknowledged.set(5);

        assertThat(firstIndexAfter(1)).isEqualTo(6);
    }

    @Test
    void watchBeginsAfterTheIndexOfABatch() {
        gateway.bootstrap(ClusterId.of(1, 1), "n1");
        gateway.submitting(
                (ticket, command) -> Mono.just(command).doOnNext(done -> gateway.acknowledged.incrementAndGet()));

        assertThat(firstIndexAfter(50)).isEqualTo(51);
    }

    @Test
    void watchDropsNothingIfTheMemberKnowsNoIndex() {
        gateway.bootstrap(ClusterId.of(1, 1), "n1");

        assertThat(firstIndexAfter(1)).isEqualTo(1);
    }

    @Test
    void watchDropsNothingInAClusterWithoutAnId() {
        gateway.leads(1, "n1");
        gateway.acknowledged.set(5);

        assertThat(firstIndexAfter(1)).isEqualTo(1);
    }

    @Test
    void watchFollowsALogThatHasBecomeShorter() {
        gateway.bootstrap(ClusterId.of(1, 1), "n1");
        gateway.watching(from -> Flux.range(1, 100).map(index -> new Change<>(index, Bytes.empty())));
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(peers.start("n1", gateway)));
        for (long index : new long[] {50, 5}) {
            gateway.acknowledged.set(index);
            client.submit("a").block(Peers.SOON);
        }

        assertThat(client.watch().next().blockOptional(Peers.SOON).orElseThrow().index())
                .isEqualTo(6);
    }

    private long firstIndexAfter(int commandCount) {
        gateway.watching(from -> Flux.range(1, 100).map(index -> new Change<>(index, Bytes.empty())));
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(peers.start("n1", gateway)));
        Flux.range(0, commandCount).flatMap(number -> client.submit("a")).blockLast(Peers.SOON);
        return client.watch().next().blockOptional(Peers.SOON).orElseThrow().index();
    }
}
