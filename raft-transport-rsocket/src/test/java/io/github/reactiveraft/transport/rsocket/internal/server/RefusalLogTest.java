package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.transport.rsocket.Quiet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RefusalLogTest {

    private final Quiet quiet = Quiet.about(RefusalLog.class);
    private final RefusalLog log = new RefusalLog("n1");

    @AfterEach
    void unmute() {
        quiet.close();
    }

    @Test
    void sameReasonOfSameSenderIsLoggedOnce() {
        assertThat(log.log(refusal(Refused.Reason.TARGET), "n2")).isTrue();
        assertThat(log.log(refusal(Refused.Reason.TARGET), "n2")).isFalse();
        assertThat(log.log(refusal(Refused.Reason.TARGET), "n3")).isTrue();
        assertThat(log.log(refusal(Refused.Reason.GROUP), "n2")).isTrue();
    }

    @Test
    void portOfTheSenderIsIgnored() {
        assertThat(log.log(refusal(Refused.Reason.CLUSTER), "n2 at /10.0.0.2:50001"))
                .isTrue();
        assertThat(log.log(refusal(Refused.Reason.CLUSTER), "n2 at /10.0.0.2:50002"))
                .isFalse();
        assertThat(log.log(refusal(Refused.Reason.CLUSTER), "n2 at /10.0.0.3:50001"))
                .isTrue();
    }

    @Test
    void madeUpSendersDoNotFillTheMemory() {
        int loggedCount = 0;
        for (int i = 0; i < 10_000; i++) {
            loggedCount += log.log(refusal(Refused.Reason.TARGET), "n" + i) ? 1 : 0;
        }

        assertThat(loggedCount).isEqualTo(RefusalLog.MAX_LOGGED);
    }

    private static Refused refusal(Refused.Reason reason) {
        return new Refused(reason, "expected this, got that");
    }
}
