package io.github.reactiveraft.core.runtime.internal.client;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.Overloaded;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

/** Commands and reads that come while there is no leader. */
class AwaitedLeaderTest extends FrontendFixture {

    @Test
    void commandAndReadWaitForALeader() {
        sessions = SessionPolicy.unsafeNone();
        ClientFrontend<Long, Long, Long> frontend = frontend();
        hear(frontend.submit(4L));
        read(frontend, 4);
        bench.pass(Duration.ofSeconds(5));
        List<Object> early = List.copyOf(heard);

        lab.lead();
        publisher.stepped(lab.view());
        lab.commitAll();
        lab.hear(1);

        assertThat(early).isEmpty();
        assertThat(heard).containsExactlyInAnyOrder(40L, 4L);
    }

    @Test
    void commandAndReadWaitForAsLongAsTimeoutSays() {
        sessions = SessionPolicy.unsafeNone().withRequestTimeout(Duration.ofSeconds(3));
        ClientFrontend<Long, Long, Long> frontend = frontend();
        hear(frontend.submit(4L));
        read(frontend, 4);

        for (int i = 0; i < 30; i++) {
            bench.passMillis(100);
            lab.scheduler.runAll();
        }

        assertThat(heard).hasSize(2).allSatisfy(answer -> assertThat(answer).isInstanceOf(Unavailable.class));
    }

    @Test
    void whoWaitsForALeaderIsToldThatTheNodeIsClosed() {
        sessions = SessionPolicy.unsafeNone();
        ClientFrontend<Long, Long, Long> frontend = frontend();
        hear(frontend.submit(4L));
        read(frontend, 4);

        frontend.close(new Closed(Words.N1));

        assertThat(heard).hasSize(2).allSatisfy(answer -> assertThat(answer).isInstanceOf(Closed.class));
    }

    @Test
    void whoWaitsForALeaderCountsAgainstTheLimits() {
        sessions = SessionPolicy.unsafeNone();
        bench.limits = bench.limits.withPending(1, 16 * 1024 * 1024);
        ClientFrontend<Long, Long, Long> frontend = frontend();
        Disposable command = frontend.submit(4L).subscribe();
        Disposable read = frontend.reads().read(4L, ReadMode.LINEARIZABLE).subscribe();
        lab.scheduler.runAll();

        hear(frontend.submit(4L));
        read(frontend, 4);
        assertThat(heard).hasSize(2).allSatisfy(answer -> assertThat(answer).isInstanceOf(Overloaded.class));
        read.dispose();
        read(frontend, 4);

        assertThat(heard).as("there is room again").hasSize(2);
        command.dispose();
    }

    /** A command that was refused is nobody's yet. */
    @Test
    void commandThatWaitsAgainMayBeWithdrawn() {
        sessions = SessionPolicy.unsafeNone();
        ClientFrontend<Long, Long, Long> frontend = following();
        Disposable command = frontend.submit(4L).subscribe();
        bench.n2.last().answer(ForwardedAnswers.failed(new NotLeader(N2, null)));
        bench.n2.last().answer(ForwardedAnswers.failed(new NotLeader(N2, null)));

        command.dispose();
        bench.pass(Duration.ofSeconds(20));

        assertThat(bench.n2.calls()).as("at once, and not once more").hasSize(2);
    }
}
