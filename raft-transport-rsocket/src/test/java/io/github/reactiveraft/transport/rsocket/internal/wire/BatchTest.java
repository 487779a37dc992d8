package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch.Answer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

public class BatchTest {

    public static final List<BatchItem> ITEMS =
            List.of(submit(new Ticket(7, 1, 0), 3), read(0), submit(new Ticket(70_001, 400, 399), 40), read(5));

    public static final List<BatchOutcome> OUTCOMES = List.of(
            new BatchOutcome.Done(Bytes.of(new byte[] {1, 2, 3})),
            new BatchOutcome.Failed(new IllegalStateException("UNAVAILABLE not now")),
            new BatchOutcome.Done(Bytes.of(new byte[Batch.MAX_ANSWER_BYTES])),
            new BatchOutcome.Done(Bytes.empty()));

    private static final Answer[] ANSWERS = {
        new Answer.Done(Bytes.of(new byte[] {1, 2, 3})),
        new Answer.Failed("UNAVAILABLE not now"),
        new Answer.TooLarge(),
        new Answer.Done(Bytes.empty())
    };

    private static BatchItem submit(Ticket ticket, int length) {
        return new BatchItem(ticket, Bytes.of(new byte[length]));
    }

    private static BatchItem read(int length) {
        return new BatchItem(null, Bytes.of(new byte[length]));
    }

    public static byte[] answers() {
        return bytes(Batch.encodeAnswers(OUTCOMES, failure -> String.valueOf(failure.getMessage())));
    }

    public static byte[] bytes(ByteBuf buffer) {
        try {
            return ByteBufUtil.getBytes(buffer);
        } finally {
            buffer.release();
        }
    }

    @Test
    void itemsRoundTrip() {
        assertThat(Batch.decode(Bytes.of(bytes(Batch.encode(ITEMS))))).isEqualTo(ITEMS);
    }

    @Test
    void answersRoundTrip() {
        assertThat(Batch.decodeAnswers(Bytes.of(answers()), ANSWERS.length)).containsExactly(ANSWERS);
    }

    @Test
    void onlySmallItemsAreBatchable() {
        assertThat(Batch.isBatchable(submit(new Ticket(7, 1, 0), 10_000))).isTrue();
        assertThat(Batch.isBatchable(read(10_000))).isTrue();
        assertThat(Batch.isBatchable(submit(new Ticket(7, 1, 0), 100_000))).isFalse();
    }

    @Test
    void onlyTheFirstResultMayExceedTheLimit() {
        Bytes large = Bytes.of(new byte[Batch.MAX_ANSWER_BYTES]);
        List<BatchOutcome> outcomes = Stream.of(large, Bytes.of(new byte[10]), large)
                .<BatchOutcome>map(BatchOutcome.Done::new)
                .toList();
        byte[] encoded = bytes(Batch.encodeAnswers(outcomes, String::valueOf));

        assertThat(Batch.decodeAnswers(Bytes.of(encoded), 3))
                .containsExactly(new Answer.Done(large), new Answer.TooLarge(), new Answer.TooLarge());
    }

    @Test
    void emptyAndOversizedBatchesAreRefused() {
        byte[] many = bytes(Batch.encode(Collections.nCopies(Batch.MAX_COUNT + 1, read(0))));

        assertThatThrownBy(() -> Batch.decode(Bytes.of(many)))
                .isInstanceOf(Rejected.class)
                .hasMessageContaining("at most 1024");
        assertThatThrownBy(() -> Batch.decode(Bytes.empty())).isInstanceOf(Rejected.class);
    }

    @Test
    void lengthIsCheckedBeforeAllocation() {
        Bytes endless = Bytes.of(bytes(Unpooled.buffer().writeByte(2).writeInt(Integer.MAX_VALUE)));

        assertThatThrownBy(() -> Batch.decode(endless))
                .isInstanceOf(Rejected.class)
                .hasMessageContaining("2147483647 bytes announced, but only 0 left");
    }

    @Test
    void answersMustMatchTheNumberOfItems() {
        byte[] encoded = answers();

        assertThat(Batch.decodeAnswers(Bytes.of(encoded), 3)).isNull();
        assertThat(Batch.decodeAnswers(Bytes.of(encoded), 5)).isNull();
    }
}
