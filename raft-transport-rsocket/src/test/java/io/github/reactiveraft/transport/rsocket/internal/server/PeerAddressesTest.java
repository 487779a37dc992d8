package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** A peer that has moved, over real connections. */
class PeerAddressesTest {

    private static final NodeId N2 = NodeId.of("n2");

    private final Peers peers = new Peers();
    private final Quiet quiet =
            Quiet.about(PeerLink.class.getName(), RefusalLog.class.getName(), MemberRequestHandler.class.getName());
    private final RSocketRaftTransport target = peers.start("n2", Peers::echo);

    @AfterEach
    void stop() {
        peers.close();
        quiet.close();
    }

    private RSocketRaftTransport callerThatKnows(String address) {
        return peers.start(
                RSocketRaftTransport.listening("127.0.0.1:0").peer("n2", address), Peers.node("n1"), Peers::echo);
    }

    /** Until the right node answers. */
    private static void await(RaftPeer peer) {
        PeerReply reply = Mono.defer(() -> peer.call(new GetStatus()))
                .retryWhen(
                        Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(5)).filter(PeerException.class::isInstance))
                .repeat()
                .filter(answer -> answer.from().node().equals(N2))
                .blockFirst(Peers.SOON);
        assertThat(reply).isNotNull();
    }

    @Test
    void peerIsReachedWhereItIsNow() {
        RSocketRaftTransport caller = callerThatKnows(Peers.freeAddress());
        caller.locate(N2, target.address());

        await(caller.peer(N2));

        assertThat(caller.peer(N2).address()).isEqualTo(target.address());
    }

    @Test
    void addressThatWorksIsKept() {
        RSocketRaftTransport caller = callerThatKnows(target.address());
        caller.locate(N2, Peers.freeAddress());

        await(caller.peer(N2));

        assertThat(caller.peer(N2).address()).isEqualTo(target.address());
    }

    @Test
    void anotherNodeIsFoundAtTheOldAddress() {
        RSocketRaftTransport caller =
                callerThatKnows(peers.start("n3", Peers::echo).address());
        caller.locate(N2, target.address());

        await(caller.peer(N2));

        assertThat(caller.peer(N2).address()).isEqualTo(target.address());
    }

    @Test
    void peerThatMovesAgainAndAgainIsFound() {
        RSocketRaftTransport caller = callerThatKnows(Peers.freeAddress());
        for (int moves = 0; moves < 10; moves++) {
            caller.locate(N2, Peers.freeAddress());
        }
        caller.locate(N2, target.address());

        await(caller.peer(N2));

        assertThat(caller.peer(N2).address()).isEqualTo(target.address());
    }

    @Test
    void preferredAddressReplacesOneThatWorks() {
        RSocketRaftTransport caller = callerThatKnows(target.address());
        await(caller.peer(N2));
        RSocketRaftTransport other =
                peers.start(RSocketRaftTransport.listening("127.0.0.1:0"), Peers.node("n2"), Peers::echo);

        caller.prefer(N2, other.address());

        await(caller.peer(N2));
        assertThat(caller.peer(N2).address()).isEqualTo(other.address());
    }

    @Test
    void formerAddressIsUsedIfThePreferredOneDoesNotWork() {
        RSocketRaftTransport caller = callerThatKnows(target.address());
        await(caller.peer(N2));

        caller.prefer(N2, Peers.freeAddress());

        await(caller.peer(N2));
        assertThat(caller.peer(N2).address()).isEqualTo(target.address());
    }

    @Test
    void forgottenPeerHasOnlyTheAddressOfTheSettings() {
        String configured = Peers.freeAddress();
        RSocketRaftTransport caller = callerThatKnows(configured);
        caller.locate(N2, target.address());
        await(caller.peer(N2));

        caller.forget(N2);

        assertThat(caller.peer(N2).address()).isEqualTo(configured);
    }

    @Test
    void forgottenPeerIsUnknownUntilItIsLocatedAgain() {
        RSocketRaftTransport caller =
                peers.start(RSocketRaftTransport.listening("127.0.0.1:0"), Peers.node("n1"), Peers::echo);
        caller.locate(N2, target.address());
        await(caller.peer(N2));

        caller.forget(N2);

        assertThatIllegalArgumentException().isThrownBy(() -> caller.peer(N2));
        caller.locate(N2, target.address());
        await(caller.peer(N2));
    }
}
