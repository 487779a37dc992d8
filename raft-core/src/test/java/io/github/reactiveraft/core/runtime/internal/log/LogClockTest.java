package io.github.reactiveraft.core.runtime.internal.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogClockTest {

    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;
    /** Of a minute. */
    private static final long ONE_PERCENT = 600;

    /** Since the member's start, by its monotonic clock, which began somewhere. */
    private long passed;

    private long wall = START;

    private long nanos() {
        return Long.MAX_VALUE - TimeUnit.HOURS.toNanos(1) + TimeUnit.MILLISECONDS.toNanos(passed);
    }

    private void pass(long millis) {
        passed += millis;
        wall += millis;
    }

    private LogClock started(long lastTimestamp) {
        return new LogClock(lastTimestamp, nanos(), wall);
    }

    /** A member that takes a command. */
    private long take(LogClock time) {
        long now = time.now(nanos(), wall);
        time.used();
        return now;
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR, 2 * MINUTE, -100_000 * HOUR, -1_000_000 * HOUR, 1_000_000_000 * HOUR})
    void aMinuteStaysOneWhateverBecomesOfTheWallClock(long jump) {
        LogClock time = started(0);
        long first = take(time);

        wall += jump;
        pass(MINUTE);
        long second = take(time);
        wall -= jump;
        pass(MINUTE);
        long third = take(time);

        assertThat(first).isEqualTo(START);
        assertThat(second - first).isCloseTo(MINUTE, within(ONE_PERCENT));
        assertThat(third - second).isCloseTo(MINUTE, within(ONE_PERCENT));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 17, SECOND, HOUR})
    void isDrawnToTheWallClockInTheEndHoweverOftenItIsAsked(long step) {
        LogClock time = started(0);
        take(time);
        wall += 50;

        for (long whole = 0; whole <= 50 * LogClock.CORRECTION; whole += step) {
            pass(step);
            take(time);
        }

        assertThat(take(time)).isCloseTo(wall, within(1L));
    }

    @Test
    void followsTheWallClockUntilTheLogHasATime() {
        LogClock time = started(0);
        time.advanceTo(0, nanos());
        wall += HOUR;

        assertThat(take(time)).isEqualTo(START + HOUR);
    }

    @Test
    void afterAStopOfAllMembersOnlyTheWallClockKnowsHowLongItWas() {
        assertThat(take(started(START - 30 * 24 * HOUR))).isEqualTo(START);
    }

    @Test
    void wallClockThatWasSetBackWhileAllWereStoppedCountsForNothing() {
        LogClock time = started(START + HOUR);
        pass(MINUTE);

        assertThat(take(time)).isCloseTo(START + HOUR + MINUTE, within(ONE_PERCENT));
    }

    @Test
    void nobodyWasStoppedForDecades() {
        long last = START - Duration.ofDays(20_000).toMillis();

        assertThat(take(started(last))).isEqualTo(last);
    }

    @Test
    void nextLeaderGoesOnFromTheLastEntryItHeardOf() {
        wall += HOUR;
        LogClock time = started(0);
        time.followLeader(START, nanos());
        pass(MINUTE);

        assertThat(take(time)).isCloseTo(START + MINUTE, within(ONE_PERCENT));
    }

    @Test
    void entriesThatComeLateDoNotPutAClockBackThatRan() {
        LogClock time = started(START);
        time.followLeader(START, nanos());
        pass(HOUR);

        for (long late = 1; late < 10; late++) {
            time.followLeader(START + late * SECOND, nanos());
        }

        assertThat(take(time)).isCloseTo(START + HOUR, within(HOUR / 100));
    }

    @Test
    void staysCloseToALeaderWhoseClockIsSlower() {
        LogClock time = started(START);
        long leaders = START;
        time.followLeader(leaders, nanos());

        for (int second = 0; second < 3_600; second++) {
            pass(SECOND);
            leaders += SECOND - SECOND / LogClock.CORRECTION;
            time.followLeader(leaders, nanos());
        }

        assertThat(take(time)).isCloseTo(leaders, within(SECOND));
    }

    @Test
    void whatARemovedEntrySaidIsForgotten() {
        LogClock time = started(START);
        time.followLeader(START + HOUR, nanos());

        time.setUncertain();
        time.followLeader(START, nanos());

        assertThat(take(time)).isEqualTo(START);
    }

    @Test
    void isNeverBeforeAnEntryThatWasWritten() {
        LogClock time = started(START);

        time.advanceTo(START + HOUR, nanos());

        assertThat(take(time)).isEqualTo(START + HOUR);
    }

    @ParameterizedTest
    @ValueSource(longs = {HOUR, -HOUR})
    void restartedMemberTakesTheTimeOfOneThatHasRunOn(long skew) {
        LogClock running = started(0);
        take(running);
        pass(MINUTE);
        LogClock restarted = new LogClock(START, nanos(), wall + skew);

        restarted.follow(running.reading(nanos()), nanos());

        assertThat(restarted.reading(nanos())).isEqualTo(new LogClock.Reading(START + MINUTE, Long.MAX_VALUE));
    }

    @Test
    void afterARestartOfAllTheMemberThatStartedFirstSetsTheTime() {
        LogClock earlier = started(START);
        pass(MINUTE);
        LogClock later = new LogClock(START, nanos(), wall + HOUR);

        earlier.follow(later.reading(nanos()), nanos());
        later.follow(earlier.reading(nanos()), nanos());

        assertThat(earlier.reading(nanos())).isEqualTo(new LogClock.Reading(START + MINUTE, MINUTE));
        assertThat(later.reading(nanos())).isEqualTo(earlier.reading(nanos()));
    }

    @Test
    void timeThatALeaderHasUsedFollowsNoOtherMember() {
        LogClock time = started(0);
        take(time);

        time.follow(new LogClock.Reading(START + HOUR, Long.MAX_VALUE), nanos());

        assertThat(take(time)).isEqualTo(START);
    }

    @Test
    void memberThatRanOnThroughARestartOfAllOthersTakesTheLeadersTime() {
        LogClock time = started(0);
        take(time);

        time.followLeader(new LogClock.Reading(START - MINUTE, Long.MAX_VALUE), nanos(), nanos());
        assertThat(time.reading(nanos()).millis()).isEqualTo(START - MINUTE);
    }

    @Test
    void leadersAnswerThatWaitedThroughAPauseSetsNoTimeBack() {
        LogClock time = started(0);
        take(time);
        long askedAt = nanos();
        pass(MINUTE);

        time.followLeader(new LogClock.Reading(START + 1, Long.MAX_VALUE), askedAt, nanos());

        assertThat(take(time)).isEqualTo(START + MINUTE);
    }

    @Test
    void memberWithoutEntriesSetsNobodysTime() {
        LogClock empty = new LogClock(0, nanos(), wall + HOUR);
        pass(MINUTE);
        LogClock time = started(START);

        time.follow(empty.reading(nanos()), nanos());

        assertThat(take(time)).isEqualTo(START + MINUTE);
    }

    /** Timestamps never fall, so the log's time would stand until the clock has caught up with them. */
    @Test
    void memberThatWasCutOffDoesNotSetTheTimeBeforeTheLastEntry() {
        LogClock restarted = started(START + HOUR);
        LogClock caughtUp = started(START);
        caughtUp.advanceTo(START + HOUR, nanos());

        restarted.follow(new LogClock.Reading(START, Long.MAX_VALUE), nanos());
        caughtUp.follow(new LogClock.Reading(START, Long.MAX_VALUE), nanos());

        assertThat(take(restarted)).isEqualTo(START + HOUR);
        assertThat(take(caughtUp)).isEqualTo(START + HOUR);
    }

    @ParameterizedTest
    @ValueSource(longs = {24 * HOUR, -24 * HOUR})
    void afterAFullStopOneWrongClockIsOutvoted(long error) {
        long last = wall - 48 * HOUR;
        LogClock wrong = new LogClock(last, nanos(), wall + error);
        pass(SECOND);
        LogClock right = started(last);
        LogClock third = started(last);

        right.heard(NodeId.of("n3"), third.reading(nanos()), nanos());
        right.agree(NodeId.of("n2"), 2, nanos());
        right.heard(NodeId.of("n1"), wrong.reading(nanos()), nanos());
        wrong.heard(NodeId.of("n2"), right.reading(nanos()), nanos());
        wrong.heard(NodeId.of("n3"), third.reading(nanos()), nanos());
        right.agree(NodeId.of("n2"), 2, nanos());
        wrong.agree(NodeId.of("n1"), 2, nanos());

        assertThat(List.of(take(right), take(wrong))).containsOnly(wall);
    }
}
