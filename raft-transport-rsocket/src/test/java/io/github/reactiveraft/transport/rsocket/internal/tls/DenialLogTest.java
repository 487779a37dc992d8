package io.github.reactiveraft.transport.rsocket.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DenialLogTest {

    private final Quiet quiet = Quiet.about(DenialLog.class);
    private final AtomicLong nanos = new AtomicLong();
    private final DenialLog denials = new DenialLog("n1", nanos::get);
    private final Denied forbidden = new Denied(Reason.FORBIDDEN, "no");

    @AfterEach
    void unmute() {
        quiet.close();
    }

    @Test
    void allAreCountedButLoggedOncePerPeerAndInterval() {
        assertThat(denials.add("a", forbidden)).isTrue();
        nanos.set(DenialLog.INTERVAL.toNanos() - 1);
        assertThat(denials.add("a", forbidden)).isFalse();
        assertThat(denials.add("b", forbidden)).isTrue();
        nanos.incrementAndGet();
        assertThat(denials.add("a", forbidden)).isTrue();
        assertThat(denials.add("b", forbidden)).isFalse();
        assertThat(denials.count(Reason.FORBIDDEN)).isEqualTo(5);
    }

    @Test
    void strangersNeitherFillNorForgeTheLog() {
        assertThat(IntStream.range(0, 1_000).filter(peer -> denials.add("p" + peer, forbidden)))
                .hasSize(DenialLog.MAX_LOGGED);
        assertThat(DenialLog.printable("a\nb")).isEqualTo("a\\nb");
    }

    @Test
    void clientsThatDoNotKnowAReasonSeeARejection() {
        assertThat(ClientErrors.text(forbidden)).isEqualTo("REJECTED DENIED FORBIDDEN no");
        assertThat(ClientErrors.decode("n1", "REJECTED DENIED NEWER no", null))
                .isExactlyInstanceOf(RaftException.Rejected.class);
    }
}
