package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.transport.rsocket.compat.OlderMembers;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ErasureCodecTest {

    @Test
    void answerOfAHostKeepsAllItsParts() {
        Erasure erasure = Erasure.of(7, List.of("a file"))
                .withStoredResults(2, Instant.ofEpochMilli(1_000))
                .withMembers(Set.of(NodeId.of("h1"), NodeId.of("h2")));

        assertThat(ErasureCodec.decode(ErasureCodec.encode(erasure)))
                .usingRecursiveComparison()
                .isEqualTo(erasure);
    }

    @Test
    void onlyTheAnswerOfAnEarlierReleaseGetsALeftover() {
        assertThat(OlderMembers.anyErasure(ErasureCodec.encode(Erasure.of(7, List.of())))
                        .leftovers())
                .isEmpty();
        assertThat(OlderMembers.anyErasure("7 0 0").isComplete()).isFalse();
        assertThat(OlderMembers.anyErasure("7 0 0\nleftover a+file").leftovers())
                .hasSize(2)
                .startsWith("a file");
    }
}
