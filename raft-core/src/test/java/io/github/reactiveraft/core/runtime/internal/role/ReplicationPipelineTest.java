package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.HEARTBEAT;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.HookedStorage;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

/** The stream of appends: probing, the window as backpressure, backing up, and its end. */
class ReplicationPipelineTest extends PipelineFixture {

    @Test
    @DisplayName("§5.3: the first request finds out whether the logs agree")
    void probesWithOneEntryAndSendsNothingMoreUntilItIsAnswered() {
        log(1, 10);

        requests(2)
                .expectNext("append 10..10")
                .expectNoEvent(HEARTBEAT.minus(MOMENT))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    /** Their bytes never grow to the largest size, which otherwise opens the whole window. */
    @Test
    void batchesThatAreSmallByTheirCountFillTheWindow() {
        bench.limits = RaftLimits.defaults().withBatch(2, 256 * 1024).withWindow(32, 1024 * 1024);
        log(1, 200);

        agreed(1);

        assertThat(open()).isEqualTo(32);
    }

    @Test
    void everyAnswerComesOutRawWithWhatItsRequestSpokeAbout() {
        log(1, 10);

        answers()
                .then(() -> peer.last().reject(4))
                .expectNext(new AppendAnswered(4, sender(N2), 10, new AppendRejected(7, 4, 0, 5)))
                .then(() -> peer.last().answer(new Appended(7, 3)))
                .expectNext(new AppendAnswered(4, sender(N2), 5, new Appended(7, 3)))
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void backsUpByTheHintOfARejectionAndOpensTheWindowWhereTheLogsAgree() {
        log(1, 20);

        requests(2)
                .expectNext("append 20..20")
                .then(() -> peer.last().reject(1))
                .expectNext("append 2..2")
                .then(() -> peer.last().accept())
                .expectNext("append 3..4", "append 5..6", "append 7..8", "append 9..10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void fullWindowIsBackpressureAndEachAnswerRequestsOneMoreBatch() {
        log(1, 20);

        requestsAfterMatch(2, 2)
                .expectNext("append 3..4", "append 5..6", "append 7..8", "append 9..10")
                .then(() -> IntStream.range(0, 100).forEach(i -> changed()))
                .then(() -> assertThat(open()).isEqualTo(WINDOW))
                .then(() -> peer.appends().get(3).accept())
                .expectNext("append 11..12")
                .then(() -> assertThat(open()).isEqualTo(WINDOW))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void bytesInFlightAreBounded() {
        bench.limits = RaftLimits.defaults().withBatch(10, 1024).withWindow(16, 2048);
        log(1, 200);
        agreed(2);

        long bytes = peer.appends().stream()
                .skip(2)
                .mapToLong(call -> call.append().entries().byteCount())
                .sum();

        assertThat(bytes).isBetween(2048L, 2048L + 1024);
    }

    @Test
    void whatIsAppendedWhileTheWindowIsFullTravelsInOneRequest() {
        log(1, 10);

        requestsAfterMatch(100, 10)
                .then(() -> IntStream.rangeClosed(11, 50).forEach(index -> append(index, index)))
                .expectNext("append 11..11", "append 12..12", "append 13..13", "append 14..14")
                .then(() -> assertThat(open()).isEqualTo(WINDOW))
                .then(() -> peer.appends().get(1).accept())
                .expectNext("append 15..50")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void laterRejectionsOfAWindowCountOnce() {
        log(1, 20);

        requestsAfterMatch(1, 10)
                .expectNext("append 11..11", "append 12..12", "append 13..13", "append 14..14")
                .then(() -> peer.appends().subList(3, 6).forEach(call -> call.reject(10)))
                .expectNext("append 11..11")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(events).hasSize(2 + 3);
    }

    @Test
    void failureIsRetriedOnlyWithTheHeartbeats() {
        log(1, 10);

        StepVerifier.Step<String> script = requests(2).expectNext("append 10..10");
        for (int i = 0; i < 10; i++) {
            script = script.then(() -> peer.last().fail(false))
                    .expectNoEvent(HEARTBEAT)
                    .expectNext("append 10..10");
        }
        script.expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);
    }

    @Test
    void silentPeerIsGivenUpAfterTheLongestElectionTimeoutAndProbedAgain() {
        log(1, 20);

        requestsAfterMatch(2, 2)
                .expectNext("append 3..4", "append 5..6", "append 7..8", "append 9..10")
                .thenAwait(Words.MAX.minus(MOMENT))
                .then(() -> assertThat(peer.appends()).hasSize(2 + WINDOW))
                .thenAwait(HEARTBEAT.plus(MOMENT))
                .thenConsumeWhile("heartbeat after 2"::equals)
                .expectNext("append 3..3")
                .then(() -> assertThat(peer.appends())
                        .filteredOn(ScriptedPeer.Call::isCancelled)
                        .hasSize(WINDOW))
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    /** Else a slow link would carry it again and again, and nothing else. */
    @Test
    void aLargeEntryIsGivenMoreTimeToArrive() {
        log(1, 1);
        agreedAt(2, 1);
        Proposal large = Proposal.command(Bytes.of(new byte[3 * 1024 * 1024]));
        tail.append(EntryBatch.encode(2, 7, 2000, List.of(large)));
        view = Words.leader(2);
        bench.pass(HEARTBEAT);
        ScriptedPeer.Call sent = peer.appends().get(peer.appends().size() - 1);
        assertThat(sent.range()).isEqualTo("2..2");

        bench.pass(Words.MAX.multipliedBy(1 + 3 * 64).minusMillis(1));
        assertThat(sent.isCancelled()).isFalse();

        bench.passMillis(2);
        assertThat(sent.isCancelled()).isTrue();
    }

    @Test
    void transportThatBreaksItsContractCostsTimeOnly() {
        log(1, 10);

        requests(2)
                .expectNext("append 10..10")
                .then(() -> peer.last().fail(new IllegalStateException("not what the contract says")))
                .expectNoEvent(HEARTBEAT)
                .expectNext("append 10..10")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void entriesNoLongerInTheTailAreReadFromTheDiskAndTheOrderStays() {
        log(1, 50);
        bench.storage.holding(entries(1, 50));
        tail.truncateFrom(1);
        tail.append(entries(41, 50));

        requests(10)
                .expectNext("append 50..50")
                .then(() -> peer.last().reject(0))
                .expectNoEvent(MOMENT)
                .then(() -> assertThat(peer.calls()).as("before the read").hasSize(1))
                .then(bench.io::runAll)
                .expectNext("append 1..1")
                .then(() ->
                        assertThat(bench.io.waitingCount()).as("further reads").isZero())
                .then(() -> append(51, 51))
                .then(this::acceptAll)
                .expectNext("append 2..11", "append 12..21", "append 22..31", "append 32..41", "append 42..51")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(bench.storage.reads()).isNotEmpty();
    }

    @Test
    void unreadableLogFailsTheFlow() {
        log(1, 50);
        bench.storage.holding(entries(1, 50));
        tail.truncateFrom(1);
        RuntimeException broken = HookedStorage.broken("Sector 7 cannot be read");
        bench.storage.beforeRead(() -> {
            // Only once, so that a flow which ignores the failure does not read for ever.
            bench.storage.beforeRead(() -> {});
            throw broken;
        });

        answers().then(bench.io::runAll).expectErrorMatches(broken::equals).verify(Bench.TIMEOUT);
    }

    @Test
    void rejectionWhileAReadIsUnderWayReadsAgainFromTheNewPlace() {
        log(1, 50);
        bench.storage.holding(entries(1, 50));
        tail.truncateFrom(1);
        tail.append(entries(50, 50));

        requests(10)
                .expectNext("append 50..50")
                .then(() -> peer.last().reject(29))
                .then(bench.io::runAll)
                .expectNext("append 30..30")
                .then(() -> peer.last().reject(9))
                .then(bench.io::runAll)
                .expectNext("append 10..10")
                .then(this::acceptAll)
                .expectNext("append 11..20", "append 21..30", "append 31..40", "append 41..50")
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void refusalIsNoErrorAndIsRetriedWithTheHeartbeats() {
        log(1, 10);

        StepVerifier.Step<String> script = requests(2).expectNext("append 10..10");
        for (int i = 0; i < 5; i++) {
            script = script.then(() -> peer.last().answer(new Refused(Refused.Reason.SENDER, "who are you?")))
                    .expectNoEvent(HEARTBEAT)
                    .expectNext("append 10..10");
        }
        script.expectNoEvent(MOMENT).thenCancel().verify(Bench.TIMEOUT);

        assertThat(events).isEmpty();
    }

    @Test
    void answerOfALaterTermComesOutAndNothingMoreIsSentForAWhile() {
        log(1, 10);

        answers()
                .then(() -> peer.last().answer(new Appended(8, 3)))
                .expectNext(new AppendAnswered(4, sender(N2), 10, new Appended(8, 3)))
                .expectNoEvent(MOMENT)
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(peer.calls()).hasSize(1);
    }

    @Test
    void endOfTheLeadershipCancelsRequestsAndTimers() {
        log(1, 20);
        long[] taskCount = {0};

        requestsAfterMatch(1, 20)
                .then(() -> append(21, 22))
                .expectNext("append 21..21", "append 22..22")
                .expectNoEvent(HEARTBEAT)
                .expectNext("heartbeat after 20")
                .then(this::endLeadership)
                .then(() -> taskCount[0] = bench.loop.runCount())
                .then(() -> append(23, 23))
                .then(() -> peer.calls().forEach(ScriptedPeer.Call::accept))
                .expectNoEvent(ofSeconds(10))
                .thenCancel()
                .verify(Bench.TIMEOUT);

        assertThat(peer.calls().stream().skip(1)).hasSize(3).allMatch(ScriptedPeer.Call::isCancelled);
        assertThat(events).hasSize(1);
        assertThat(bench.loop.runCount()).isEqualTo(taskCount[0]);
    }

    @Test
    void entriesAreNeverSkippedHoweverAnswersAreLostOrLate() {
        SplittableRandom random = new SplittableRandom(3);
        log(1, 100);
        follow(3);
        long stored = 0;
        int seen = 0;
        int answered = 0;
        for (int step = 0; step < 3_000; step++) {
            List<ScriptedPeer.Call> calls = peer.calls();
            for (; seen < calls.size(); seen++) {
                var request = calls.get(seen).append();
                if (request.previous().index() <= stored) {
                    stored = Math.max(stored, request.verifiedIndex());
                }
            }
            if (answered < seen) {
                ScriptedPeer.Call call = calls.get(answered++);
                int fate = random.nextInt(10);
                if (fate == 0) {
                    call.fail(true);
                } else if (call.append().previous().index() <= stored) {
                    call.accept();
                } else {
                    call.reject(stored);
                }
            }
            if (step % 10 == 0) {
                append(view.log().lastIndex() + 1, view.log().lastIndex() + 1);
            }
            bench.passMillis(random.nextInt(20));
        }
        bench.pass(ofSeconds(5));

        assertThat(failures).isEmpty();
        assertThat(stored).isGreaterThanOrEqualTo(view.log().lastIndex() - 30);
    }
}
