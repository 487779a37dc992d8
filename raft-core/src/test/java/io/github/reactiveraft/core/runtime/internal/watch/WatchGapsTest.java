package io.github.reactiveraft.core.runtime.internal.watch;

import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.session.TopicRange;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.log.StartPoint;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Flux;

/** A watcher gets all its changes, or is told that it cannot. */
class WatchGapsTest extends WatchFixture {

    private static final long ALL = Long.MAX_VALUE;

    @ParameterizedTest
    @CsvSource({"0, none", "1, Compacted from 2"})
    void changesOfTheNewestCommandAreDroppedOnRequestIfTheyExceedTheLimit(int excess, String end) {
        Client slow = watching(watches.watch(1), 1);
        watches.applied(1, changes(1, new long[KEPT + excess]));

        watches.dropExcess();
        runAll();

        assertThat(slow.end()).isEqualTo(end);
        assertThat(watches.keptBytes()).isEqualTo(excess == 0 ? KEPT * SIZE : 0);
    }

    @Test
    void ofTheDroppedChangesOnlyTheLatestCanShowThatAPositionIsForeign() {
        apply(1, KEPT + 2);
        assertThat(endOfWatchAfter(1, 8)).isEqualTo("Compacted from 3");
        assertThat(endOfWatchAfter(2, 8)).isEqualTo("ForeignPosition");
        assertThat(endOfWatchAfter(2, 7)).isEqualTo("none");

        watches.jump(20);
        assertThat(endOfWatchAfter(20, 8)).isEqualTo("none");
    }

    private String endOfWatchAfter(long index, long term) {
        return watching(watches.watch(new WatchPosition(index, 1, 1, term, index * 1_000)), ALL)
                .end();
    }

    @Test
    void watchFromNowEndsIfASnapshotOfUnknownAgeReplacesTheState() {
        Client client = watching(watches.watch(), ALL);

        watches.restored(3, null);

        assertThat(client.end()).isEqualTo("Compacted from 4");
    }

    @Test
    void watchFromNowIsJudgedByTheLastOfSeveralSnapshots() {
        Client client = watching(watches.watch(), ALL);

        watches.restored(3, Words.snapshot(5));
        assertThat(client.end()).isEqualTo("none");

        watches.restored(5, Words.snapshot(5));
        assertThat(client.end()).isEqualTo("Compacted from 6");
    }

    @Test
    void watcherOfARangeGetsTheChangesWithoutAKey() {
        ChangeTopics<Long> topics = new ChangeTopics<>() {
            @Override
            public String topicOf(Long change) {
                return "rows";
            }

            @Override
            public byte @Nullable [] keyOf(Long change) {
                return change == 0 ? null : new byte[] {change.byteValue()};
            }
        };
        StartPoint start = new StartPoint(clock, EntryId.NONE, 0, timers, Duration.ofSeconds(1));
        keep(100);
        watches = new WatchRegistry<>(N1, ring, tasks::add, caughtUp, topics, timers, start);
        String keys = new TopicRange("rows", new byte[] {2}, new byte[] {4}).name();
        Client client = watching(watches.watch(keys, WatchPosition.before(1)), ALL);

        watches.applied(1, changes(1, 1, 2, 0, 4));

        assertThat(client.seen).containsExactly(2L, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void watchOnAFollowerThatStaysBehindEndsIfItsStateMachineHasStalled(boolean hasStalled) {
        Bench bench = new Bench();
        MachineThreads threads = new MachineThreads() {
            @Override
            public Duration delay() {
                return hasStalled ? Duration.ofHours(1) : Duration.ZERO;
            }
        };
        StatusPublisher publisher = new StatusPublisher(Words.view(Role.FOLLOWER, N2, 5), new NOPLoggerFactory(), "n1");
        List<Object> ends = new ArrayList<>();
        new StaleWatchGuard(GroupContext.of(bench.parts(), threads), publisher, () -> 1)
                .guard(Flux.never())
                .subscribe(ends::add, failure -> ends.add(failure.getClass()));

        bench.pass(Words.MAX.multipliedBy(3));

        assertThat(ends).isEqualTo(hasStalled ? List.of(RaftException.Unavailable.class) : List.of());
    }
}
