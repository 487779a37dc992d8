package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.HEARTBEAT;
import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.leaderBehind;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static io.github.reactiveraft.core.runtime.Words.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.HookedSnapshots;
import io.github.reactiveraft.core.runtime.HookedStorage;
import io.github.reactiveraft.core.runtime.Images;
import io.github.reactiveraft.core.runtime.Words;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** A peer that needs entries which are gone: the log starts behind entry 10. */
class ReplicationSnapshotTest extends PipelineFixture {

    private HookedSnapshots snapshots = bench.storage.snapshots();

    @BeforeEach
    void logStartsBehindASnapshot() {
        shelf = shelfWith(snapshot(10));
        snapshots = bench.storage.having(snapshot(10), Images.state(100)).snapshots();
        tail.append(entries(11, 20));
        view = leaderBehind(10, 20);
    }

    @Test
    @DisplayName("§7: a follower whose next entries are gone is offered the snapshot")
    void rejectionThatLeadsBeforeTheLogBringsTheSnapshotInsteadOfHeartbeats() {
        requests(2)
                .expectNext("append 20..20")
                .then(() -> peer.last().reject(3))
                .expectNoEvent(HEARTBEAT)
                .then(() -> assertThat(peer.calls()).hasSize(1))
                .then(bench.io::runAll)
                .expectNext("offer snapshot 10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(peer.last().request()).isEqualTo(announcement());
    }

    @Test
    void isRepeatedLikeAHeartbeatForAsLongAsThePeerWantsIt() {
        StepVerifier.Step<String> script = requestsAfterOffer();
        for (int i = 0; i < 50; i++) {
            script = script.then(this::wants).expectNoEvent(HEARTBEAT).expectNext("offer snapshot 10");
        }
        script.expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);

        assertThat(peer.calls().stream().skip(1))
                .allMatch(call -> call.request().equals(announcement()));
        assertThat(snapshots.calls("open")).hasSize(1);
        assertThat(bench.storage.reads()).isEmpty();
        assertThat(events).hasSize(1 + 50).endsWith(new AppendAnswered(4, sender(N2), 10, new SnapshotWanted(7)));
    }

    @Test
    void whenThePeerHasItTheWindowGoesOnBehindItAndTheOfferIsClosed() {
        requestsAfterOffer()
                .then(this::wants)
                .expectNoEvent(HEARTBEAT)
                .expectNext("offer snapshot 10")
                .then(() -> peer.last().answer(new Appended(7, 10)))
                .expectNext("append 11..11")
                .then(() -> peer.last().accept())
                .expectNext("append 12..13", "append 14..15", "append 16..17", "append 18..19")
                .then(() -> assertOpenSnapshots(0))
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(events).contains(new AppendAnswered(4, sender(N2), 10, new Appended(7, 10)));
    }

    @Test
    void logStaysBehindTheSnapshotUntilThePeerStalls() {
        ReplicationPipeline pipeline = follow(2);
        peer.last().reject(3);
        beat();
        assertThat(pipeline.retention().retainedIndex()).isEqualTo(10);

        peer.last().answer(new Appended(7, 10));
        assertThat(pipeline.retention().retainedIndex()).isEqualTo(10);

        // It answers, but its disk takes nothing more.
        for (int i = 0; i < 220; i++) {
            beat();
            peer.last().answer(new Appended(7, 10));
        }

        assertThat(pipeline.link().isAnswering()).isTrue();
        assertThat(pipeline.retention().retainedIndex()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void olderOfferStaysThoughTheLogStartsLaterByNow() {
        requestsAfterOffer()
                .then(() -> compactUpTo(15))
                .then(this::wants)
                .expectNoEvent(HEARTBEAT)
                .expectNext("offer snapshot 10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(peer.last().request()).isEqualTo(announcement());
    }

    @Test
    void silentPeerIsOfferedTheNewestNextTime() {
        requestsAfterOffer()
                .then(() -> compactUpTo(15))
                .thenAwait(Words.MAX)
                .then(bench.io::runAll)
                .then(this::beat)
                .thenConsumeWhile("offer snapshot 10"::equals)
                .expectNext("offer snapshot 15")
                .then(() -> assertOpenSnapshots(1))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void refusalOrLaterTermClosesTheOfferAndIsPassedOn() {
        requestsAfterOffer()
                .then(() -> peer.last().answer(new Refused(Refused.Reason.SENDER, "who are you?")))
                .then(() -> assertOpenSnapshots(0))
                .then(this::beat)
                .expectNext("offer snapshot 10")
                .then(() -> peer.last().answer(new AppendRejected(8, 3, 0, 4)))
                .then(() -> assertOpenSnapshots(0))
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(events).endsWith(new AppendAnswered(4, sender(N2), 10, new AppendRejected(8, 3, 0, 4)));
    }

    @Test
    void answerOfALaterTermMovesNothing() {
        requestsAfterOffer()
                .then(() -> peer.last().answer(new Appended(8, 10)))
                .then(this::beat)
                .expectNext("offer snapshot 10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void endOfTheLeadershipClosesTheOffer() {
        requestsAfterOffer()
                .then(() -> assertOpenSnapshots(1))
                .then(this::endLeadership)
                .then(() -> assertOpenSnapshots(0))
                .then(() -> assertThat(peer.last().isCancelled()).isTrue())
                .expectNoEvent(Words.MAX)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void endOfTheLeadershipClosesTheOfferThatIsStillBeingOpened() {
        requests(2)
                .expectNext("append 20..20")
                .then(() -> peer.last().reject(3))
                .expectNoEvent(HEARTBEAT)
                .then(() -> assertThat(bench.io.waitingCount()).isEqualTo(1))
                .then(this::endLeadership)
                .then(() -> assertOpenSnapshots(0))
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(snapshots.calls("open")).hasSize(1);
    }

    @Test
    void unreadableSnapshotFailsTheFlow() {
        RuntimeException broken = HookedStorage.broken("Sector 7 cannot be read");
        snapshots.failing("open", broken);

        requests(2)
                .expectNext("append 20..20")
                .then(() -> peer.last().reject(3))
                .then(this::beat)
                .expectErrorMatches(broken::equals)
                .verify(Bench.TIMEOUT);
    }

    private StepVerifier.Step<String> requestsAfterOffer() {
        return requests(2)
                .expectNext("append 20..20")
                .then(() -> peer.last().reject(3))
                .then(this::beat)
                .expectNext("offer snapshot 10");
    }

    private void compactUpTo(long index) {
        Images.putInForce(bench.storage, snapshot(index), Images.state(100));
        shelf.adopted(snapshot(index));
        view = leaderBehind(index, 20);
    }

    private void assertOpenSnapshots(int count) {
        bench.io.runAll();
        assertThat(snapshots.openCount()).isEqualTo(count);
    }

    private void wants() {
        peer.last().answer(new SnapshotWanted(7));
    }

    private void beat() {
        bench.pass(HEARTBEAT);
        bench.io.runAll();
    }

    private static InstallSnapshot announcement() {
        int byteCount = Images.of(snapshot(10), Images.state(100)).length();
        return new InstallSnapshot(7, N1, snapshot(10), byteCount);
    }
}
