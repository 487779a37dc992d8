package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Erasure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ErasureCodecTest {

    @Test
    void answerOfAHostKeepsAllItsParts() {
        Erasure erasure = Erasure.of(7, List.of("a file"))
                .withStoredResults(2, Instant.ofEpochMilli(1_000))
                .withDroppedChanges()
                .withHost(List.of("a journal"), Map.of("", List.of("one, stray", "two"), "shop", List.of()));

        assertThat(ErasureCodec.decode(ErasureCodec.encode(erasure)))
                .usingRecursiveComparison()
                .isEqualTo(erasure);
    }

    @Test
    void shorterAnswerClaimsNoDroppedChanges() {
        Erasure erasure = ErasureCodec.decode("7 0 0\nleftover a+file");

        assertThat(erasure.hasDroppedChanges()).isFalse();
        assertThat(erasure.leftovers()).containsExactly("a file");
    }
}
