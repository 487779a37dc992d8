package io.github.reactiveraft.transport.rsocket.internal.server;

import static io.github.reactiveraft.transport.rsocket.Peers.assertPeerException;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Requests and answers between members at and beyond the limits of their size. */
final class PeerSizeLimitsTest {

    private static final NodeId N1 = NodeId.of("n1");

    private final Peers peers = new Peers();
    private final Quiet quiet =
            Quiet.about(PeerLink.class.getName(), RefusalLog.class.getName(), MemberRequestHandler.class.getName());

    @AfterEach
    void stop() {
        peers.close();
        quiet.close();
    }

    @Test
    void largestEntryAndLargestBatchArrive() {
        RSocketRaftTransport server = peers.start("n1", Peers::echo);
        RaftPeer peer = peers.startCaller("n2", "n1", server).peer(N1);

        for (AppendEntries append : List.of(append(1, 2 * Peers.BATCH_BYTES), append(4, 4_046))) {
            assertThat(peer.call(append).map(PeerReply::response).block(Peers.SOON))
                    .isEqualTo(new Appended(1, 0));
        }
    }

    static AppendEntries append(int count, int payloadBytes) {
        Proposal proposal = Proposal.command(Bytes.of(new byte[payloadBytes]));
        EntryBatch batch = EntryBatch.encode(1, 1, 0, Collections.nCopies(count, proposal));
        return new AppendEntries(1, NodeId.of("n2"), EntryId.NONE, 0, batch);
    }

    @Test
    void oversizedRequestIsNotSent() {
        AtomicInteger handled = new AtomicInteger();
        RSocketRaftTransport server = peers.start("n1", (from, request) -> {
            handled.incrementAndGet();
            return Peers.echo(from, request);
        });
        RaftPeer peer = peers.startCaller("n2", "n1", server).peer(N1);

        for (RaftRequest request : List.of(
                append(5, Peers.ENTRY_BYTES),
                new Forward(Forward.Kind.SUBMIT, Bytes.of(new byte[Peers.ENTRY_BYTES + 1])))) {
            StepVerifier.create(peer.call(request))
                    .expectErrorSatisfies(error -> assertPeerException(error, false, "at most"))
                    .verify(Peers.SOON);
        }
        assertThat(handled).hasValue(0);
    }

    @Test
    void batchBeyondTheReceiversLimitsArrives() {
        RSocketRaftTransport server = peers.start("n1", Peers::echo);
        LocalNode generous =
                new LocalNode("orders", "main", Peers.node("n2").self(), 1024 * 1024, 64 * Peers.BATCH_BYTES);
        RSocketRaftTransport client = peers.start(caller("n1", server), generous, Peers::echo);

        PeerReply reply = Peers.call(client, "n1", append(20, Peers.BATCH_BYTES));

        assertThat(reply.response()).isEqualTo(new Appended(1, 0));
    }

    static RSocketRaftTransport caller(String target, RSocketRaftTransport server) {
        return RSocketRaftTransport.listening("127.0.0.1:0").peer(target, server.address());
    }

    /** The caller passes it on to its client, which has limits of its own. */
    @Test
    void resultBeyondTheCallersLimitsArrives() {
        Forwarded answer = new Forwarded(Forwarded.Outcome.DONE, Bytes.of(new byte[Peers.ENTRY_BYTES + 1]), "", null);
        RSocketRaftTransport server = peers.start("n1", (from, request) -> Mono.just(answer));
        RSocketRaftTransport client = peers.startCaller("n2", "n1", server);

        assertThat(forward(client, Forward.Kind.SUBMIT)).isEqualTo(answer);
    }

    @Test
    void oversizedResultIsReplacedByAnError() {
        Bytes result = Bytes.of(new byte[RaftLimits.MOST_ENTRY_BYTES + 1]);
        RSocketRaftTransport server = peers.start(
                "n1", (from, request) -> Mono.just(new Forwarded(Forwarded.Outcome.DONE, result, "", null)));
        RSocketRaftTransport client = peers.startCaller("n2", "n1", server);

        assertThat(forward(client, Forward.Kind.SUBMIT).outcome()).isEqualTo(Forwarded.Outcome.RESULT_LOST);
        assertThat(forward(client, Forward.Kind.READ).outcome()).isEqualTo(Forwarded.Outcome.REJECTED);
    }

    static Forwarded forward(RSocketRaftTransport client, Forward.Kind kind) {
        return (Forwarded)
                Peers.call(client, "n1", new Forward(kind, Bytes.empty())).response();
    }
}
