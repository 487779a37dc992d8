package io.github.reactiveraft.core.runtime.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.spi.TopicEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The hundreds of a change are its topic; below 100 it has none. */
class TopicWatchTest extends WatchFixture {

    private static final long ALL = Long.MAX_VALUE;
    private static final long BROKEN = -1;
    private static final long OVERLONG = -2;

    TopicWatchTest() {
        keep(100);
    }

    @Override
    String topicOf(long change) {
        if (change == BROKEN) {
            throw new StackOverflowError("of the test");
        }
        if (change == OVERLONG) {
            return "x".repeat(2_049);
        }
        return change < 100 ? "" : String.valueOf(change / 100);
    }

    private void emit(long... values) {
        long index = ring.lastIndex() + 1;
        watches.applied(index, changes(index, values));
        runAll();
    }

    private void emitOthers(int count) {
        for (int i = 0; i < count; i++) {
            emit(900);
        }
    }

    private Client watch(String topic, long fromIndex, long demand) {
        return watching(watches.watch(topic, WatchPosition.before(fromIndex)), demand);
    }

    private List<TopicEvent<Long>> remote(String topic) {
        List<TopicEvent<Long>> events = new ArrayList<>();
        watches.watchWithBookmarks(topic, WatchPosition.before(1)).subscribe(events::add);
        runAll();
        return events;
    }

    @Test
    void pastAndNewChangesOfTheTopicFollowDemand() {
        emit(100);
        emit(101, 200, 1, 102);
        Client client = watch("1", 2, 1);
        Client later = watch("1", 4, ALL);
        emit(103);
        assertThat(client.seen).containsExactly(101L);

        client.request(10);
        emit(201, 104);

        assertThat(client.seen).containsExactly(101L, 102L, 103L, 104L);
        assertThat(later.seen).containsExactly(104L);
    }

    @Test
    void goesOnAfterAnyChangeOfACommand() {
        emit(100, 200, 101, 102);

        assertThat(changes(1, 100, 200, 101, 102))
                .map(change -> watching(watches.watch("1", change.position()), ALL).seen)
                .containsExactly(range(101, 102), range(101, 102), List.of(102L), List.of());
    }

    @Test
    void positionIsJudgedWhenTheReplicaHasCaughtUp() {
        Client own = watching(watches.watch("1", new WatchPosition(1, 1, 2, 7, 1_000)), ALL);
        Client foreign = watching(watches.watch("1", new WatchPosition(1, 1, 2, 8, 1_000)), ALL);
        emit(100, 101);
        isCaughtUp.tryEmitEmpty().orThrow();
        runAll();

        assertThat(own.seen).containsExactly(101L);
        assertThat(foreign.end()).isEqualTo("ForeignPosition");
    }

    @Test
    void largeCommandIsEmittedInSlices() {
        Client client = watch("1", 1, ALL);
        watches.applied(1, changes(1, LongStream.range(100, 200).toArray()));
        assertThat(client.seen).hasSize(Tuning.PRODUCTION.intOf(Limit.WATCH_SLICE_CHANGES));

        runAll();

        assertThat(client.seen).isEqualTo(range(100, 199));
    }

    @Test
    void onlyWhoMissesAChangeOfTheirTopicIsCompacted() {
        Client slow = watch("1", 1, 1);
        Client caughtUpWithoutDemand = watch("1", 1, 2);
        emit(100, 101, 200);
        emitOthers(200);
        caughtUpWithoutDemand.request(1);
        emit(102);

        assertThat(slow.end()).isEqualTo("Compacted from 2");
        assertThat(caughtUpWithoutDemand.seen).containsExactly(100L, 101L, 102L);
        assertThat(watch("1", 1, ALL).end()).startsWith("Compacted");
    }

    @Test
    void snapshotEndsTheWatchersThatItPasses() {
        emit(100);
        Client passed = watch("2", 10, ALL);
        Client later = watch("1", 11, ALL);
        watches.jump(10);
        emit(101);

        assertThat(passed.end()).isEqualTo("Compacted from 11");
        assertThat(later.seen).containsExactly(101L);
    }

    @Test
    void failureOfTopicOfEndsTheTopicWatchesThatReachIt() {
        Client plain = watching(watches.watch(1), ALL);
        Client live = watch("1", 1, ALL);
        Client other = watch("2", 1, ALL);
        Client slow = watch("2", 1, 0);
        emit(OVERLONG, 100, BROKEN, 101);
        emit(102);

        assertThat(live.seen).containsExactly(100L);
        assertThat(List.of(live, other, watch("1", 1, ALL))).map(Client::end).containsOnly("Rejected");
        assertThat(watch("1", 2, ALL).seen).containsExactly(102L);
        assertThat(plain.seen).hasSize(5);
        emitOthers(200);
        assertThat(slow.end()).startsWith("Compacted");
    }

    @Test
    void invalidTopicsAreRefused() {
        assertThat(List.of("", "x".repeat(2_049), "\ud800"))
                .map(topic -> watch(topic, 1, ALL).end())
                .containsOnly("IllegalArgumentException");
    }

    @Test
    void topicsCountAgainstTheLimit() {
        emit(1, 100);

        assertThat(ring.bytes()).isEqualTo(2 * SIZE + TopicIndex.OVERHEAD + 1);
    }

    @Test
    void watchersAndTheirTimersEndWithCancelOrClose() {
        Client local = watch("1", 1, ALL);
        Client remote = watching(
                watches.watchWithBookmarks("1", WatchPosition.before(1)).mapNotNull(TopicEvent::change), ALL);
        assertThat(watches.count()).isEqualTo(2);

        remote.cancel();
        watches.close(new RaftException.Closed("closed"));
        runAll();
        timers.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(tasks).isEmpty();
        assertThat(watches.count()).isZero();
        assertThat(List.of(local, watch("1", 1, ALL))).map(Client::end).containsOnly("Closed");
    }

    @Test
    void bookmarksStayWithinTheRing() {
        List<List<TopicEvent<Long>>> watchers = List.of(remote("1"), remote("2"), remote("3"));

        for (int i = 0; i < 200; i++) {
            emitOthers(1);
            assertThat(watchers)
                    .allMatch(events -> events.get(events.size() - 1).position().nextIndex() >= ring.availableFrom());
        }
    }

    @Test
    void erasureLeavesABookmarkFromWhichAWatchCanResume() {
        List<TopicEvent<Long>> events = remote("1");
        emit(200);

        watches.dropUpTo(1);

        assertThat(events.get(events.size() - 1).position().nextIndex()).isEqualTo(ring.availableFrom());
    }

    @Test
    void bookmarksComeAtTheStartAndByTimeIfThereIsNews() {
        List<TopicEvent<Long>> events = remote("1");
        emit(200);
        timers.advanceTimeBy(Duration.ofSeconds(3 * TopicWatchers.BOOKMARK_SECONDS));
        runAll();

        assertThat(events)
                .containsExactly(
                        TopicEvent.bookmark(WatchPosition.before(1)),
                        TopicEvent.bookmark(changes(1, 200).get(0).position()));
    }

    @Test
    void thousandIdleWatchersCostLessThanOneEventForEachChange() {
        List<List<TopicEvent<Long>>> idle =
                range(1, 1_000).stream().map(number -> remote("idle " + number)).toList();
        idle.forEach(List::clear);
        taskCount = 0;

        emitOthers(500);

        assertThat(taskCount + idle.stream().mapToInt(List::size).sum()).isLessThan(500);
    }
}
