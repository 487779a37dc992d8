package io.github.reactiveraft.transport.rsocket.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Where requests go while the other members name a leader that the client cannot connect to. */
class LeaderDetourTest {

    private static final Endpoint LEADER = new Endpoint("one", 1);
    private static final Endpoint TWO = new Endpoint("two", 1);
    private static final Endpoint THREE = new Endpoint("three", 1);

    private final VirtualTimeScheduler timers = VirtualTimeScheduler.create();
    private final LeaderTracker tracker =
            new LeaderTracker(List.of(LEADER, TWO, THREE), this::reports, this::isConnected, timers);
    private boolean isBlocked = true;

    @BeforeEach
    void listen() {
        tracker.listen().subscribe();
        timers.advanceTimeBy(Duration.ofSeconds(2));
    }

    @Test
    void requestsStayWithAnotherMemberUntilTheLeaderAnswers() {
        assertThat(targetsOfTenSeconds()).containsExactly(TWO);

        isBlocked = false;
        timers.advanceTimeBy(Duration.ofSeconds(4));

        assertThat(targetsOfTenSeconds()).containsExactly(LEADER);
    }

    @Test
    void memberThatPassesOnARejectionIsKept() {
        tracker.reportIfMemberFailure(TWO, new RaftException.Rejected("No such seat", null));

        assertThat(targetsOfTenSeconds()).containsExactly(TWO);
    }

    @Test
    void memberThatCannotForwardIsLeft() {
        tracker.reportFailure(TWO);
        assertThat(targetsOfTenSeconds()).containsExactly(THREE);

        tracker.reportFailure(THREE);
        assertThat(targetsOfTenSeconds()).containsExactly(TWO);
    }

    private List<Endpoint> targetsOfTenSeconds() {
        Set<Endpoint> targets = new LinkedHashSet<>();
        for (int step = 0; step < 1_000; step++) {
            targets.add(tracker.target().endpoint());
            timers.advanceTimeBy(Duration.ofMillis(10));
        }
        return List.copyOf(targets);
    }

    private boolean isConnected(Endpoint member) {
        return !(isBlocked && member.equals(LEADER));
    }

    private Flux<LeaderTracker.LeaderReport> reports(Endpoint member) {
        Flux<LeaderTracker.LeaderReport> silence = Flux.never();
        return isConnected(member)
                ? silence.startWith(new LeaderTracker.LeaderReport(
                        new LeaderChange(1, Optional.of(NodeId.of("one"))), LEADER, null))
                : silence.timeout(Duration.ofSeconds(1), timers);
    }
}
