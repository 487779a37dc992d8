package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.fuzz.HostileInputs;
import io.github.reactiveraft.api.fuzz.Mutator;
import io.github.reactiveraft.api.fuzz.Trials;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.BatchTest;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Randomly damaged batches of client requests, and answers to them. */
class HostileBatchesTest {

    @Test
    void hostileItemsAndAnswersAreReadOrRefused() {
        byte[] items = BatchTest.bytes(Batch.encode(BatchTest.ITEMS));
        byte[] answers = BatchTest.answers();

        Trials.ofInputs(HostileBatchesTest.class, HostileInputs.COUNT).run(seed -> {
            Mutator mutator = new Mutator(new SplittableRandom(seed));
            try {
                assertThat(Batch.decode(Bytes.of(mutator.mutated(items, answers))))
                        .isNotEmpty();
            } catch (Rejected refused) {
                assertThat(refused).hasMessageNotContaining("null");
            }
            Batch.decodeAnswers(Bytes.of(mutator.mutated(answers, items)), BatchTest.OUTCOMES.size());
        });
    }
}
