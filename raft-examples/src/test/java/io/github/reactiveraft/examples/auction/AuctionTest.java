package io.github.reactiveraft.examples.auction;

import io.github.reactiveraft.examples.auction.Auction.Bid;
import io.github.reactiveraft.examples.auction.Auction.Closed;
import io.github.reactiveraft.examples.auction.Auction.Lot;
import io.github.reactiveraft.examples.auction.Auction.Open;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.Optional;
import reactor.test.StepVerifier;

// snippet: test
class AuctionTest {

    @Seeds(20)
    void highestBidWinsAfterTheLeaderStops(RaftClusters clusters) {
        var cluster = clusters.simulated(Auction.DEFINITION::machine, spec -> spec.checkSnapshots());
        RecordClient auction = RecordClient.of(cluster.client("c1"));
        auction.submit(new Open("vase", Duration.ofSeconds(30))).block();

        StepVerifier.create(auction.submit(new Bid("vase", "Ann", 120)).map(Lot::price))
                .expectNext(120L)
                .verifyComplete();
        cluster.crash(cluster.leader());
        StepVerifier.create(auction.submit(new Bid("vase", "Bob", 100))).verifyError(Refusal.class);

        StepVerifier.create(
                        auction.watch(Closed.class).map(closed -> closed.value().lot()))
                .expectNextMatches(lot -> lot.bidder().equals(Optional.of("Ann")))
                .thenCancel()
                .verify();
    }
}
// end
