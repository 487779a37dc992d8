package io.github.reactiveraft.core.runtime.internal.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.runtime.Words;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerContactHistoryTest implements NodeTime {

    private static final RaftRequest REQUEST = new GetStatus();

    private Duration now = Duration.ZERO;
    private final RaftTiming timing = RaftTiming.defaults();
    private final PeerContactHistory contact = new PeerContactHistory(this, timing, () -> 1);

    @Override
    public long nanos() {
        return now.toNanos();
    }

    @Override
    public long wallMillis() {
        return now.toMillis();
    }

    @Test
    void failureIsForgottenOnceRequestsOnlyTimeOut() {
        contact.asked(REQUEST);
        contact.failed(new IllegalStateException("expired certificate"));

        for (int i = 0; i < 4; i++) {
            now = now.plus(timing.electionTimeoutMax());
            contact.asked(REQUEST);
        }

        assertThat(contact.facts().silence()).isEqualTo(now);
        assertThat(contact.facts().failure()).isNull();
    }

    @Test
    void requestThatWasCancelledAtOnceProvesNothing() {
        contact.cancelled(contact.asked(REQUEST));
        now = timing.electionTimeoutMax();

        assertThat(contact.facts().silence()).isNull();
    }

    @Test
    void timeoutOfAnOldRequestDoesNotHideThatThePeerIsSilentAgain() {
        long lost = contact.asked(REQUEST);
        now = timing.electionTimeoutMax();
        contact.asked(REQUEST);
        contact.answered(
                REQUEST, new PeerReply(Words.sender(Words.N2), new Refused(Refused.Reason.GONE, "gone")), false);
        contact.asked(REQUEST);

        contact.cancelled(lost);
        now = now.plus(timing.electionTimeoutMax());

        assertThat(contact.facts().silence()).isEqualTo(timing.electionTimeoutMax());
    }
}
