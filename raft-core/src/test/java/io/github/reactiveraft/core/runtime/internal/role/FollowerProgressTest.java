package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.ENTRY;
import static io.github.reactiveraft.core.runtime.Words.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.Append;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.State;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FollowerProgressTest extends ProgressFixture {

    FollowerProgressTest() {
        super(leader(20));
    }

    @Test
    @DisplayName("§5.3: nextIndex starts at the leader's last entry; one request at a time until the logs agree")
    void probesWithOneEntryFirst() {
        FollowerProgress progress = progress(3);

        Append probe = next(progress);

        assertThat(progress.state(view)).isEqualTo(State.PROBE);
        assertThat(range(probe)).isEqualTo("20..20");
        assertThat(isDue(progress)).isFalse();
    }

    @Test
    void agreedLogIsFollowedByAWindowLimitedByCount() {
        FollowerProgress progress = agreedAt(3, 5);

        List<String> sent = drain(progress);

        assertThat(progress.state(view)).isEqualTo(State.REPLICATE);
        assertThat(sent).containsExactly("6..8", "9..11", "12..14", "15..17");
    }

    @Test
    void windowIsLimitedByBytes() {
        view = leader(200);
        windowCount = 8;
        windowBytes = 1024;
        FollowerProgress progress = agreedAt(12, 5);

        int bytes = fillWindow(progress).stream().mapToInt(Append::byteCount).sum();

        assertThat(bytes).isBetween(1024, 1024 + 12 * ENTRY);
    }

    @Test
    void answerMakesRoomForOneMore() {
        FollowerProgress progress = agreedAt(1, 5);
        List<Append> window = fillWindow(progress);

        accept(progress, window.get(2));

        assertThat(range(next(progress))).isEqualTo("10..10");
        assertThat(isDue(progress)).isFalse();
    }

    @Test
    void requestIsBuiltFromTheLogOfThatMoment() {
        FollowerProgress progress = agreedAt(10, 20);
        assertThat(isDue(progress)).isFalse();

        view = leader(24);

        assertThat(range(next(progress))).isEqualTo("21..24");
    }

    @Test
    void rejectionMovesBackByTheHintAndProbesAnew() {
        FollowerProgress progress = progress(3);

        reject(progress, next(progress), 9);

        assertThat(range(next(progress))).isEqualTo("10..10");
        assertThat(isDue(progress)).isFalse();
    }

    @Test
    void laterRejectionsOfAWindowAreTheSameMismatch() {
        FollowerProgress progress = agreedAt(1, 5);
        List<Append> window = fillWindow(progress);

        reject(progress, window.get(2), 6);
        Append probe = next(progress);
        reject(progress, window.get(3), 5);
        reject(progress, window.get(1), 4);

        assertThat(range(probe)).isEqualTo("7..7");
        assertThat(progress.nextIndex()).isEqualTo(7);
        assertThat(isDue(progress)).as("the probe is still under way").isFalse();
    }

    @Test
    void answersOfAnEarlierGenerationDoNotMoveNextIndexBackNorEndTheProbing() {
        FollowerProgress progress = agreedAt(1, 5);
        List<Append> window = fillWindow(progress);
        reject(progress, window.get(2), 6);
        Append probe = next(progress);

        accept(progress, window.get(0));
        progress.onFailure(window.get(3));

        assertThat(progress.nextIndex()).isEqualTo(7);
        assertThat(isDue(progress)).isFalse();
        accept(progress, probe);
        assertThat(drain(progress)).containsExactly("8..8", "9..9", "10..10", "11..11");
    }

    @Test
    void rejectionThatWasOvertakenNeverGoesBackBehindWhatIsKnownToMatch() {
        FollowerProgress progress = agreedAt(1, 5);
        List<Append> window = fillWindow(progress);
        accept(progress, window.get(3));

        boolean isLost = reject(progress, window.get(2), 2);

        assertThat(isLost).isFalse();
        assertThat(progress.nextIndex()).isEqualTo(10);
    }

    @Test
    void peerThatLostWhatItHadIsGivenItAgain() {
        FollowerProgress progress = agreedAt(3, 12);

        boolean isLost = reject(progress, next(progress), 2);

        assertThat(isLost).isTrue();
        assertThat(range(next(progress))).isEqualTo("3..3");
        assertThat(progress.heartbeat(view).request().previous().index()).isEqualTo(2);
    }

    @Test
    void heartbeatFindsOutThatAPeerLostWhatItHad() {
        FollowerProgress progress = agreedAt(3, 20);
        assertThat(isDue(progress)).as("nothing more to send").isFalse();

        boolean isLost = reject(progress, progress.heartbeat(view), 9);

        assertThat(isLost).isTrue();
        assertThat(range(next(progress))).isEqualTo("10..10");
    }

    /** It acknowledged them before its disk had them, and was started again: nothing is lost that it vouched for. */
    @Test
    void heartbeatFindsOutThatAPeerNeverKeptWhatItAccepted() {
        FollowerProgress progress = agreedAt(20, 12);
        progress.onAnswer(next(progress), new Appended(7, 14), view);

        boolean isLost = reject(progress, progress.heartbeat(view), 14);

        assertThat(isLost).isFalse();
        assertThat(range(next(progress))).isEqualTo("15..15");
    }

    @Test
    void rejectedHeartbeatOfAnEarlierGenerationSaysNothing() {
        FollowerProgress progress = agreedAt(3, 12);
        Append early = progress.heartbeat(view);
        progress.onFailure(next(progress));
        progress.resume();

        assertThat(reject(progress, early, 2)).isFalse();
        assertThat(progress.nextIndex()).isEqualTo(13);
    }

    @Test
    void heartbeatThatIsRejectedWhereThePeerIsProbedStepsBackInPlaceOfTheLostProbe() {
        FollowerProgress progress = progress(3);
        Append lost = next(progress);

        boolean isLost = reject(progress, progress.heartbeat(view), 9);
        Append probe = next(progress);
        progress.onFailure(lost);

        assertThat(isLost).isFalse();
        assertThat(range(probe)).isEqualTo("10..10");
        assertThat(isDue(progress)).as("the second probe is still under way").isFalse();
    }

    @Test
    void heartbeatThatIsAcceptedWhereThePeerIsProbedOpensTheWindowInPlaceOfTheLostProbe() {
        FollowerProgress progress = progress(3);
        reject(progress, next(progress), 9);
        Append lost = next(progress);

        progress.onAnswer(progress.heartbeat(view), new Appended(7, 8), view);
        List<String> window = drain(progress);
        progress.onFailure(lost);

        assertThat(range(lost)).isEqualTo("10..10");
        assertThat(window.get(0)).startsWith("10..");
        assertThat(progress.nextIndex()).as("the lost probe changes nothing").isGreaterThan(10);
    }

    @Test
    void failurePausesUntilResumedAndBeginsAgainBehindTheMatch() {
        FollowerProgress progress = agreedAt(3, 5);
        List<Append> window = fillWindow(progress);
        accept(progress, window.get(0));

        progress.onFailure(window.get(1));
        boolean isDueInPause = isDue(progress);
        progress.resume();

        assertThat(isDueInPause).isFalse();
        assertThat(range(next(progress))).isEqualTo("9..9");
        assertThat(isDue(progress)).isFalse();
    }

    @Test
    void failedProbeIsRepeatedFromTheSamePlace() {
        FollowerProgress progress = progress(3);
        reject(progress, next(progress), 9);

        progress.onFailure(next(progress));
        progress.resume();

        assertThat(range(next(progress))).isEqualTo("10..10");
    }

    @Test
    void staleCopyGetsNothingAndTheFollowerItselfGoesOnWhereItWas() {
        FollowerProgress progress = agreedAt(3, 12);

        progress.onSender(true);
        assertThat(progress.state(view)).isEqualTo(State.STALE_COPY);
        assertThat(isDue(progress)).isFalse();

        progress.onSender(false);
        assertThat(range(next(progress))).isEqualTo("13..15");
    }

    @Test
    void heartbeatIsAboutWhatIsKnownToMatch() {
        FollowerProgress progress = agreedAt(3, 12);
        fillWindow(progress);

        AppendEntries heartbeat = progress.heartbeat(view).request();

        assertThat(heartbeat.previous().index()).isEqualTo(12);
        assertThat(heartbeat.entries().isEmpty()).isTrue();
    }

    /**
     * A follower answers a repeated request at once with what its disk has by then, which may be less than was asked.
     */
    @Test
    void heartbeatVerifiesAllThatWasSentOnceNothingIsInFlight() {
        FollowerProgress progress = agreedAt(20, 12);
        Append rest = next(progress);
        progress.onAnswer(rest, new Appended(7, 14), view);

        AppendEntries heartbeat = progress.heartbeat(view).request();

        assertThat(isDue(progress)).as("nothing more to send").isFalse();
        assertThat(heartbeat.previous().index()).isEqualTo(20);
    }

    @Test
    void firstEntryOfAllIsItsOwnProbe() {
        view = leader(1);
        FollowerProgress progress = progress(3);
        Append first = next(progress);
        accept(progress, first);

        assertThat(range(first)).isEqualTo("1..1");
        assertThat(isDue(progress)).isFalse();
        assertThat(progress.heartbeat(view).request().previous().index()).isEqualTo(1);
    }

    @Test
    void whateverThePeerSaysTheWindowHoldsAndEveryRequestIsValid() {
        SplittableRandom random = new SplittableRandom(7);
        FollowerProgress progress = progress(2);
        List<Append> inFlight = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            if (isDue(progress)) {
                Append append = next(progress);
                inFlight.add(append);
                assertThat(inFlight.stream().filter(one -> one.generation() == append.generation()))
                        .hasSizeLessThanOrEqualTo(4);
            }
            assertThat(progress.nextIndex()).isBetween(1L, 21L);
            assertThat(progress.heartbeat(view).request().previous().index()).isLessThanOrEqualTo(20);
            if (!inFlight.isEmpty() && random.nextBoolean()) {
                Append answered = inFlight.remove(random.nextInt(inFlight.size()));
                long index = random.nextLong(0, 25);
                switch (random.nextInt(4)) {
                    case 0 -> progress.onFailure(answered);
                    case 1 ->
                        progress.onAnswer(answered, new AppendRejected(7, index, random.nextLong(0, 8), index), view);
                    default -> progress.onAnswer(answered, new Appended(7, index), view);
                }
            }
            if (random.nextInt(8) == 0) {
                progress.resume();
            }
        }
        assertThat(progress.nextIndex()).isEqualTo(21);
    }

    /** The peer agrees up to an index; batches of so many entries, four in the window. */
    private FollowerProgress agreedAt(int batch, long match) {
        FollowerProgress progress = progress(batch);
        if (match < view.log().lastIndex()) {
            reject(progress, next(progress), match - 1);
        }
        accept(progress, next(progress));
        return progress;
    }
}
