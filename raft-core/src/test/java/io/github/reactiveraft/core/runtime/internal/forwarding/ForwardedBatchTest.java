package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchOutcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.util.context.Context;

class ForwardedBatchTest {

    private static Bytes batchOf(int count) {
        ForwardedCommand command =
                new ForwardedCommand(N2, new Ticket(7, 1, 0), Bytes.empty(), () -> true, Context.empty());
        return ForwardedBatch.encode(Collections.nCopies(count, command));
    }

    private static Throwable afterTheTrip(Throwable cause) {
        Bytes answer = ForwardedBatch.encodeOutcomes(List.of(new BatchOutcome.Failed(cause)), 1_000);
        return ((BatchOutcome.Failed)
                        ForwardedBatch.decodeOutcomes(N2, answer, 1).get(0))
                .cause();
    }

    @Test
    void batchWithTooManyCommandsIsRejectedAsAWhole() {
        assertThat(ForwardedBatch.decode(batchOf(ForwardedBatch.MAX_COUNT))).hasSize(ForwardedBatch.MAX_COUNT);
        assertThatThrownBy(() -> ForwardedBatch.decode(batchOf(ForwardedBatch.MAX_COUNT + 1)))
                .isInstanceOf(RaftException.Rejected.class);
    }

    @Test
    void resultThatTheLeaderHadNoRoomForIsToBeFetched() {
        assertThat(afterTheTrip(BatchOutcome.TOO_LARGE)).isSameAs(BatchOutcome.TOO_LARGE);
    }

    @Test
    void unexpectedFailureOfTheLeaderLeavesTheOutcomeOpen() {
        assertThat(afterTheTrip(new IllegalStateException("of the test")))
                .isInstanceOf(RaftException.OutcomeUnknown.class)
                .hasMessageContaining("of the test");
    }

    @ParameterizedTest
    @CsvSource({"3, 0, unknown outcome", "1, 8, has 1 lines", "0, -1, bytes announced", "0, 9, bytes announced"})
    void malformedAnswerLeavesTheOutcomeOpen(byte kind, int length, String why) {
        Bytes answer = Bytes.of(ByteBuffer.allocate(13)
                .put(kind)
                .putInt(length)
                .put("REJECTED".getBytes(StandardCharsets.UTF_8))
                .array());

        assertThatThrownBy(() -> ForwardedBatch.decodeOutcomes(N2, answer, 1))
                .isInstanceOf(RaftException.OutcomeUnknown.class)
                .cause()
                .hasMessageContaining(why);
    }
}
