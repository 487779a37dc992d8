package io.github.reactiveraft.core.runtime.internal.log;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.Proposed;
import io.github.reactiveraft.core.protocol.Event.SnapshotStaged;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Which entries tell a member what time it is. The wall clock of these tests stands at an hour, entries at their index
 * in seconds.
 */
class EntryTimestampsTest {

    private final Bench bench = new Bench();
    private final Logger logger = (Logger) LoggerFactory.getLogger(EntryTimestamps.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        bench.pass(Duration.ofHours(1));
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    private static AppendReceived append(long term, long commitIndex, EntryBatch entries) {
        EntryId previous = new EntryId(1, entries.firstIndex() - 1);
        return new AppendReceived(1, sender(N2), new AppendEntries(term, N2, previous, commitIndex, entries));
    }

    private static void step(EntryTimestamps clock, Event event, EntryBatch entries) {
        Persist write = new Persist(1, null, 0, entries, List.of());
        clock.onStep(event, List.of(write), Words.view(Role.FOLLOWER, N2, 9));
    }

    @Test
    void commandOfThePresentLeaderIsBelievedRatherThanTheWallClock() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);

        step(clock, append(7, 1, entries(2, 5)), entries(2, 5));

        assertThat(clock.now()).isEqualTo(5_000);
    }

    @Test
    void entriesOfFormerLeadersDoNotSayHowLateItIs() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);

        step(clock, append(8, 1, entries(2, 5)), entries(2, 5));

        assertThat(clock.now()).isEqualTo(Duration.ofHours(1).toMillis());
    }

    @Test
    void firstEntryOfALeaderDoesNotSayHowLateItIs() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);

        step(clock, append(7, 1, Words.noop(2)), Words.noop(2));

        assertThat(clock.now()).isEqualTo(Duration.ofHours(1).toMillis());
    }

    @Test
    void snapshotIsALimitThatItDoesNotFallBehind() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);
        EntryId last = new EntryId(7, 9_000);
        SnapshotAdoption adoption = new SnapshotAdoption(Words.snapshot(9_000), last, true);

        clock.onStep(
                new SnapshotStaged(Words.snapshot(9_000)),
                List.of(new Persist(1, null, adoption, 0, EntryBatch.empty(), List.of())),
                Words.view(Role.FOLLOWER, N2, 9));

        assertThat(clock.now()).isEqualTo(9_000_000);
    }

    @Test
    void entriesThatWereRemovedDoNotCount() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);
        step(clock, append(7, 1, entries(2, 5_000)), entries(2, 5_000));

        clock.onStep(
                append(8, 1, entries(8, 2, 5)),
                List.of(new Persist(2, null, 2, entries(8, 2, 5), List.of())),
                Words.view(Role.FOLLOWER, N2, 9));

        assertThat(clock.now()).isEqualTo(5_000);
    }

    @Test
    void commandThatThisMemberTookSettlesTheTime() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);
        long taken = clock.now();
        step(clock, new Proposed(List.of(), taken), entries(2, 2));

        step(clock, append(7, 1, entries(3, 5)), entries(3, 5));

        assertThat(clock.now()).isEqualTo(taken);
    }

    @Test
    void clockThatIsFarOffIsToldOnce() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);

        step(clock, append(7, 4, entries(2, 5)), entries(2, 5));
        step(clock, append(7, 5, entries(6, 9)), entries(6, 9));
        clock.now();

        assertThat(lines.list).hasSize(1);
        assertThat(lines.list.get(0).getFormattedMessage())
                .contains("node=n1 the log's time is 3595 s behind this machine's wall clock")
                .contains("check the clocks of all members");
    }

    @Test
    void entriesThatComeLateSayNothingAboutClocks() {
        EntryTimestamps clock = new EntryTimestamps(bench.group(), EntryId.NONE, 1_000);

        step(clock, append(7, 9, entries(2, 5)), entries(2, 5));

        assertThat(lines.list).isEmpty();
    }
}
