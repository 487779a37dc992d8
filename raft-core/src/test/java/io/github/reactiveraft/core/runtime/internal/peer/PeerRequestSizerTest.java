package io.github.reactiveraft.core.runtime.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.core.runtime.Bench;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerRequestSizerTest {

    private static final int KIB = 1024;

    private final Bench bench = new Bench();
    private final int most = RaftLimits.defaults().batchBytes();
    private final PeerRequestSizer size =
            new PeerRequestSizer(most, 1, bench.group().settings().timing(), bench.time);

    @Test
    void growsToTheLimitWithinAFewAnswersThatComeInTime() {
        assertThat(size.bytes()).isEqualTo(4 * KIB);

        for (int i = 0; i < 6; i++) {
            answer(size.bytes(), 1);
        }

        assertThat(size.bytes()).isEqualTo(most);
    }

    @Test
    void growsOnceForAllThatWereUnderWayTogether() {
        long sentAt = bench.time.nanos();
        bench.passMillis(1);

        for (int i = 0; i < 8; i++) {
            size.answered(4 * KIB, sentAt);
        }

        assertThat(size.bytes()).isEqualTo(8 * KIB);
    }

    @Test
    void growsWhenAWholeWindowCameThroughInTime() {
        PeerRequestSizer ofThree =
                new PeerRequestSizer(most, 3, bench.group().settings().timing(), bench.time);

        ofThree.answered(4 * KIB, bench.time.nanos());
        ofThree.answered(4 * KIB, bench.time.nanos());
        int before = ofThree.bytes();
        ofThree.answered(4 * KIB, bench.time.nanos());

        assertThat(before).isEqualTo(4 * KIB);
        assertThat(ofThree.bytes()).isEqualTo(8 * KIB);
    }

    @Test
    void fewerAreUnderWayWhileEvenSmallOnesAreHeldUp() {
        PeerRequestSizer ofFour =
                new PeerRequestSizer(most, 4, bench.group().settings().timing(), bench.time);

        ofFour.delayed(bench.time.nanos());
        assertThat(ofFour.isFullWith(1)).isFalse();
        assertThat(ofFour.isFullWith(2)).isTrue();

        for (int i = 0; i < 2 + 3; i++) {
            ofFour.answered(100, bench.time.nanos());
        }
        assertThat(ofFour.isFullWith(30)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"600, 0, 0, 0, false", "600, 0, 0, 2000, false", "550, 100, 0, 0, false", "300, 0, 100, 0, true"})
    void wholeWindowReturnsIfMoreRequestsTakeNoLonger(
            int way, int jitter, int perRequest, int firstStall, boolean isNarrow) {
        PeerRequestSizer ofEight =
                new PeerRequestSizer(most, 8, bench.group().settings().timing(), bench.time);

        for (int probe = 0; probe < 30; probe++) {
            long inFlight = IntStream.range(0, 8)
                    .filter(count -> !ofEight.isFullWith(count))
                    .count();
            long sentAt = bench.time.nanos();
            bench.passMillis(way + (long) jitter * (probe % 3) + perRequest * inFlight + (probe == 0 ? firstStall : 0));
            ofEight.answeredWithoutData(sentAt);

            if (probe >= 8) {
                assertThat(ofEight.isFullWith(7)).as("after probe %d", probe).isEqualTo(isNarrow);
            }
        }
    }

    @Test
    void lateProbeCountsAlsoIfAHeartbeatHasTimedOutBeforeIt() {
        PeerRequestSizer ofFour =
                new PeerRequestSizer(most, 4, bench.group().settings().timing(), bench.time);
        long sentAt = bench.time.nanos();
        bench.passMillis(1_000);
        ofFour.unanswered(sentAt);
        bench.passMillis(500);

        ofFour.answeredWithoutData(sentAt);

        assertThat(ofFour.isFullWith(2)).isTrue();
    }

    @Test
    void peerThatWasDownGetsAWholeWindow() {
        PeerRequestSizer ofFour =
                new PeerRequestSizer(most, 4, bench.group().settings().timing(), bench.time);

        ofFour.unanswered(bench.time.nanos());

        assertThat(ofFour.isFullWith(3)).isFalse();
    }

    @Test
    void growsFromTheSizeOfEntriesThatExceedIt() {
        answer(20 * KIB, 1);

        assertThat(size.bytes()).isEqualTo(40 * KIB);
    }

    @Test
    void smallRequestsProveNothingOfLargeOnes() {
        for (int i = 0; i < 100; i++) {
            answer(100, 1);
        }

        assertThat(size.bytes()).isEqualTo(4 * KIB);
    }

    @Test
    void heartbeatThatIsHeldUpHalvesIt() {
        answer(4 * KIB, 1);

        beat(1_000, false);

        assertThat(size.bytes()).isEqualTo(4 * KIB);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the delay of a wide link varies       |  20 |    0 | 450 | false
            but not by more than a timeout        |  20 |    0 | 600 | true
            the link may be full with these bytes | 200 |    0 | 450 | true
            it was wide too long ago              |  20 | 4000 | 450 | true
            """)
    void delayHalvesItOnlyIfTheBytesInFlightMayBeItsCause(
            String rule, int dataMillis, int pauseMillis, int probeMillis, boolean isHalved) {
        beat(10, true);
        answer(4 * KIB, dataMillis);
        int before = size.bytes();
        bench.passMillis(pauseMillis);

        beat(probeMillis, false);

        assertThat(size.bytes()).as(rule).isEqualTo(isHalved ? before / 2 : before);
    }

    /** A disk is no slower for large requests than for small ones, so they must not become small. */
    @Test
    void slowDiskBehindAFastLineIsSentAsMuchAsEver() {
        for (int i = 0; i < 6; i++) {
            long sentAt = bench.time.nanos();
            bench.passMillis(900);
            size.answered(size.bytes(), sentAt);
            assertThat(size.needsProbe()).isTrue();
            long again = bench.time.nanos();
            beat(1, false);
            assertThat(size.needsProbe()).isFalse();
            bench.passMillis(900);
            size.answered(size.bytes(), again - 1);
        }

        assertThat(size.bytes()).isEqualTo(most);
    }

    /** A follower that is catching up always has data under way. */
    @Test
    void farPeerThatIsNeverIdleIsNoSlowOne() {
        for (int i = 0; i < 8; i++) {
            beat(300, false);
            answer(size.bytes(), 320);
        }

        assertThat(size.bytes()).isEqualTo(most);
    }

    @Test
    void farPeerIsNoSlowOne() {
        beat(400, true);

        for (int i = 0; i < 6; i++) {
            answer(size.bytes(), 420);
        }

        assertThat(size.bytes()).isEqualTo(most);
    }

    @Test
    void whatIsRefusedIsNotTriedAgain() {
        answer(4 * KIB, 1);

        size.refused();
        for (int i = 0; i < 6; i++) {
            answer(size.bytes(), 1);
        }

        assertThat(size.bytes()).isEqualTo(4 * KIB);
    }

    @Test
    void isNeverLessThanWhatEveryMemberTakes() {
        for (int i = 0; i < 50; i++) {
            long sentAt = bench.time.nanos();
            bench.passMillis(1_000);
            size.unanswered(sentAt);
            size.refused();
        }

        assertThat(size.bytes()).isEqualTo(KIB);
    }

    @Test
    void lossMakesSmallRequestsSmallerOnlyIfItMayHaveBeenAQueue() {
        size.lost(bench.time.nanos());
        size.lost(overtaken());
        assertThat(size.bytes()).isEqualTo(4 * KIB);

        long sentAt = bench.time.nanos();
        bench.passMillis(1_000);
        size.lost(sentAt);

        assertThat(size.bytes()).isEqualTo(2 * KIB);
    }

    @Test
    void anyLossEndsLargeRequests() {
        answer(4 * KIB, 1);
        answer(8 * KIB, 1);

        size.lost(bench.time.nanos());

        assertThat(size.bytes()).isEqualTo(4 * KIB);
    }

    @Test
    void lateAnswerThatWasOvertakenUndoesTheShrinking() {
        long sentAt = bench.time.nanos();
        bench.passMillis(1_000);
        size.answeredInAnyOrder(sentAt);
        assertThat(size.bytes()).isEqualTo(2 * KIB);

        size.answeredInAnyOrder(overtaken());

        assertThat(size.bytes()).isEqualTo(4 * KIB);
    }

    /** When a request was sent that is late by now, although a later one was answered at once. */
    private long overtaken() {
        long sentAt = bench.time.nanos();
        bench.passMillis(1_000);
        beat(1, false);
        return sentAt;
    }

    private void answer(int byteCount, int afterMillis) {
        long sentAt = bench.time.nanos();
        bench.passMillis(afterMillis);
        size.answered(byteCount, sentAt);
    }

    private void beat(int afterMillis, boolean isAlone) {
        long sentAt = bench.time.nanos();
        bench.passMillis(afterMillis);
        if (isAlone) {
            size.answeredAlone(sentAt);
        } else {
            size.answeredWithoutData(sentAt);
        }
    }
}
