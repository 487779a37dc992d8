package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.transport.rsocket.compat.OlderMembers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ErasureCodecTest {

    @Test
    void answerOfAHostKeepsAllItsParts() {
        Erasure erasure = Erasure.of(7, List.of("a file"))
                .withStoredResults(2, Instant.ofEpochMilli(1_000))
                .withMembers(Set.of(NodeId.of("h1"), NodeId.of("h2")))
                .withFigures(Map.of("backlog a=b, c", 3L, "failed", 0L));

        assertThat(ErasureCodec.decode(ErasureCodec.encode(erasure)))
                .usingRecursiveComparison()
                .isEqualTo(erasure);
    }

    @Test
    void figuresThatAreUnknownDifferFromNone() {
        Erasure erasure = Erasure.of(7, List.of());

        assertThat(ErasureCodec.decode(ErasureCodec.encode(erasure)).figures()).isEmpty();
        assertThat(ErasureCodec.decode(ErasureCodec.encode(erasure.withFigures(Map.of())))
                        .figures())
                .contains(new TreeMap<>());
    }

    @Test
    void onlyTheAnswerOfAnEarlierReleaseGetsALeftover() {
        assertThat(OlderMembers.anyErasure(ErasureCodec.encode(Erasure.of(7, List.of())))
                        .leftovers())
                .isEmpty();
        assertThat(OlderMembers.anyErasure("7 0 0").isComplete())
                .as("the erasure of a member that keeps its changes is complete")
                .isFalse();
        assertThat(OlderMembers.anyErasure("7 0 0\nleftover a+file").leftovers())
                .hasSize(2)
                .startsWith("a file");
    }
}
