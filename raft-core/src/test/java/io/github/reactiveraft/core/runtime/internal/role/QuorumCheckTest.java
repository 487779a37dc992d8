package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.HEARTBEAT;
import static io.github.reactiveraft.core.runtime.Words.MAX;
import static io.github.reactiveraft.core.runtime.Words.MIN;
import static io.github.reactiveraft.core.runtime.Words.N1;
import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.Event.QuorumLost;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.protocol.ViewBuilder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

@DisplayName("Thesis §6.2: a leader without a majority steps down")
class QuorumCheckTest {

    private final Bench bench = new Bench();
    private RaftView view = leader(1);
    private final QuorumCheck watch = new QuorumCheck(bench.group(), () -> view);
    private final List<Event> lost = new ArrayList<>();

    @Test
    void silenceOfAllFromTheStartEndsTheLeadershipOnce() {
        bench.script(() -> watch.watch(leader(1)))
                .expectNoEvent(MAX.minusNanos(1))
                .thenAwait(MIN)
                .expectNext(new QuorumLost(4))
                .expectComplete()
                .verify(Bench.TIMEOUT);
    }

    @Test
    void oneOfTwoPeersIsEnough() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);

        for (int i = 0; i < 600; i++) {
            bench.pass(HEARTBEAT);
            watch.heard(N3);
        }

        assertThat(lost).isEmpty();
        watching.dispose();
    }

    @Test
    void isLostOnceTheLastAnswerIsALongestTimeoutOld() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);
        bench.passMillis(900);
        watch.heard(N2);

        bench.passMillis(999);
        List<Event> whileFresh = List.copyOf(lost);
        bench.passMillis(252);

        assertThat(whileFresh).isEmpty();
        assertThat(lost).containsExactly(new QuorumLost(4));
        watching.dispose();
    }

    @Test
    void afterAStallTheOthersGetAsMuchTimeAgain() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);

        bench.standStill(5_000);
        bench.passMillis(1_149);
        List<Event> excused = List.copyOf(lost);
        bench.passMillis(1);

        assertThat(excused).isEmpty();
        assertThat(lost).containsExactly(new QuorumLost(4));
        watching.dispose();
    }

    @Test
    void leaderThatIsLateAllTheTimeStepsDownAllTheSame() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);

        for (int i = 0; i < 100; i++) {
            bench.standStill(60);
            bench.passMillis(50);
        }

        assertThat(lost).containsExactly(new QuorumLost(4));
        watching.dispose();
    }

    @Test
    void answersBetweenStallsKeepALeader() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);

        for (int i = 0; i < 100; i++) {
            bench.standStill(1_100);
            bench.passMillis(500);
            watch.heard(N2);
            bench.passMillis(500);
        }

        assertThat(lost).isEmpty();
        watching.dispose();
    }

    @Test
    void withoutTheNewVotersItTriesTheWayBackOnce() {
        Membership old = view.membership();
        Membership target = Words.members(N1, N2);
        Membership joint = new Membership(target.voters(), old.voters(), old.members(), target);
        view = ViewBuilder.from(view).membership(joint).build();
        Disposable watching = watch.watch(view).subscribe(lost::add);

        for (int i = 0; i < 40; i++) {
            bench.pass(HEARTBEAT);
            watch.heard(N3);
        }

        assertThat(lost).containsExactly(new MembershipProposed(4, old.towards(target)), new QuorumLost(4));
        watching.dispose();
    }

    @Test
    void strangersDoNotCount() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);

        for (int i = 0; i < 20; i++) {
            bench.pass(HEARTBEAT);
            watch.heard(NodeId.of("stranger"));
        }

        assertThat(lost).hasSize(1);
        watching.dispose();
    }

    @Test
    void onlyMemberNeverLosesItself() {
        view = ViewBuilder.from(leader(1)).membership(Words.members(N1)).build();
        Disposable watching = watch.watch(view).subscribe(lost::add);

        bench.pass(Duration.ofSeconds(60));

        assertThat(lost).isEmpty();
        watching.dispose();
    }

    @Test
    void cancelLeavesNothingBehind() {
        Disposable watching = watch.watch(leader(1)).subscribe(lost::add);

        watching.dispose();
        bench.pass(Duration.ofSeconds(10));

        assertThat(lost).isEmpty();
        assertThat(bench.loop.runCount()).isZero();
    }
}
