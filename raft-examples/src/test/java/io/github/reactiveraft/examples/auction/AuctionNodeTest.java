package io.github.reactiveraft.examples.auction;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.examples.auction.Auction.Bid;
import io.github.reactiveraft.examples.auction.Auction.Get;
import io.github.reactiveraft.examples.auction.Auction.Lot;
import io.github.reactiveraft.examples.auction.Auction.Open;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A real node, with files and TCP. */
class AuctionNodeTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String ADDRESS = "127.0.0.1:18390";

    @Test
    void bidsSurviveARestartAndReachARemoteClient(@TempDir Path directory) {
        RaftNode<Command<?>, Query<?>, ServiceMessage> node = start(directory);
        try {
            await(RecordClient.of(node).submit(new Open("vase", Duration.ofHours(1))));
            await(node.admin().takeSnapshot());
            // snippet: use
            RecordClient auction = RecordClient.of(node);
            Mono<Lot> lot = auction.submit(new Bid("vase", "Ann", 120));
            // end
            assertThat(await(lot).price()).isEqualTo(120);
        } finally {
            node.close().block(LIMIT);
        }

        node = start(directory);
        var remote = await(RSocketRaftClient.of(Auction.DEFINITION.machine(), "auction")
                .seeds(ADDRESS)
                .connect());
        try {
            RecordClient auction = RecordClient.of(remote);
            assertThat(await(auction.read(new Get("vase"))).flatMap(Lot::bidder))
                    .contains("Ann");
            assertThat(await(auction.read(new Get("chair")))).isEqualTo(Optional.empty());
            StepVerifier.create(auction.submit(new Bid("vase", "Bob", 120)))
                    .expectErrorMatches(
                            error -> error instanceof Refusal && "Bid more than 120".equals(error.getMessage()))
                    .verify(LIMIT);
        } finally {
            remote.close().then(node.close()).block(LIMIT);
        }
    }

    private static RaftNode<Command<?>, Query<?>, ServiceMessage> start(Path directory) {
        RaftSettings settings =
                RaftSettings.of(spec -> spec.cluster("auction").node("n1").members("n1"));
        return await(RaftServer.of(Auction.DEFINITION.machine(), settings)
                .transport(RSocketRaftTransport.listening(ADDRESS))
                .directory(directory)
                .start());
    }

    private static <T> T await(Mono<T> work) {
        return work.blockOptional(LIMIT).orElseThrow();
    }
}
