package io.github.reactiveraft.core.runtime.internal.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import org.junit.jupiter.api.Test;

/** A member of release 0.1 takes no more at a time than its own limits allow, and says so only by refusing. */
class SmallerLimitsTest extends PipelineFixture {

    private static final int MOST = 2_000;
    private static final int LAST = 1_000;

    private int answeredCount;

    @Test
    void leaderLearnsFromRefusalsHowMuchThePeerTakes() {
        log(1, LAST);
        follow(4_096);

        int heartbeats = 0;
        while (!peer.last().append().entries().isEmpty() || heartbeats == 0) {
            answerAll();
            bench.pass(Words.HEARTBEAT);
            assertThat(++heartbeats)
                    .as("heartbeats until the peer has everything")
                    .isLessThan(30);
        }

        assertThat(peer.appends().stream().map(ScriptedPeer.Call::append).anyMatch(this::isAccepted))
                .isTrue();
        assertThat(peer.last().append().previous().index()).isEqualTo(LAST);
    }

    private void answerAll() {
        for (; answeredCount < peer.calls().size(); answeredCount++) {
            ScriptedPeer.Call call = peer.calls().get(answeredCount);
            if (call.append().previous().index() > 0 && answeredCount == 0) {
                call.reject(0);
            } else if (isAccepted(call.append())) {
                call.accept();
            } else {
                call.answer(new Refused(Refused.Reason.MALFORMED, "entries of together too many bytes"));
            }
        }
    }

    private boolean isAccepted(AppendEntries append) {
        return append.entries().count() <= 1 || append.entries().byteCount() <= MOST;
    }
}
