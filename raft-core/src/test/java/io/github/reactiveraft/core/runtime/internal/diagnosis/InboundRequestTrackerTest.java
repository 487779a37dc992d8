package io.github.reactiveraft.core.runtime.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.PreVoteReceived;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a follower still has the leader that it knows. */
class InboundRequestTrackerTest {

    private static final Event HEARTBEAT = new AppendReceived(
            1, Words.sender(Words.N2), new AppendEntries(7, Words.N2, EntryId.NONE, 0, EntryBatch.empty()));
    private static final Event PRE_VOTE =
            new PreVoteReceived(1, Words.sender(Words.N2), new PreVote(8, Words.N2, EntryId.NONE));

    private final Bench bench = new Bench();
    private final RaftView view = Words.view(Role.FOLLOWER, Words.N2, 3);
    private final InboundRequestTracker contacts =
            new InboundRequestTracker(bench.group(), bench.clients(() -> view), StepObserver.NONE);

    private void hear(Event event, Duration interval, int count) {
        for (int i = 0; i < count; i++) {
            bench.pass(interval);
            contacts.onStep(event, List.of(), view);
        }
    }

    @Test
    void leaderThatAsksForVotesLeadsNoMore() {
        hear(HEARTBEAT, Words.HEARTBEAT, 5);
        assertThat(contacts.hasLeader(view)).isTrue();

        hear(PRE_VOTE, Words.MIN.plusMillis(10), 5);

        assertThat(contacts.hasLeader(view)).isFalse();
        assertThat(contacts.lateInterval()).isNull();
    }

    @Test
    void lateHeartbeatsAreForgottenWithinTenSeconds() {
        hear(HEARTBEAT, Duration.ofMinutes(1), 3);
        assertThat(contacts.lateInterval()).isNotNull();

        bench.pass(Duration.ofSeconds(10));

        assertThat(contacts.lateInterval()).isNull();
    }

    @Test
    void heartbeatsAreLateIfAllAre() {
        hear(HEARTBEAT, Words.HEARTBEAT, 5);
        hear(HEARTBEAT, Words.MIN.plusMillis(10), 1);
        assertThat(contacts.lateInterval()).isNull();

        hear(HEARTBEAT, Words.MIN.plusMillis(10), 1);

        assertThat(contacts.lateInterval()).isEqualTo(Words.MIN.plusMillis(10));
    }
}
