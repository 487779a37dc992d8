package io.github.reactiveraft.transport.rsocket.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.internal.wire.PositionCodec;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

class OlderMembersTest {

    private static final Bytes VALUE = Bytes.of(new byte[] {7});
    private static final WatchPosition SECOND_OF_THREE = new WatchPosition(300, 2, 3, 7, 1_767_225_600_000L);

    @Test
    void changeHasAPositionOrOnlyAnIndex() {
        assertThat(OlderMembers.anyChange(PositionCodec.encode(SECOND_OF_THREE), VALUE)
                        .position())
                .isEqualTo(SECOND_OF_THREE);
        assertThat(withIndexOnly(300).position()).isEqualTo(new WatchPosition(300, 0, 0, 0, 0));
    }

    @Test
    void changesThatAreSentAgainWithOnlyTheirIndexAreSkipped() {
        Flux<Change<Bytes>> sent = Flux.just(300, 300, 300, 301).map(OlderMembersTest::withIndexOnly);

        StepVerifier.create(OlderMembers.withoutRepeats(sent, SECOND_OF_THREE).map(Change::index))
                .expectNext(300L, 301L)
                .verifyComplete();
    }

    private static Change<Bytes> withIndexOnly(long index) {
        return OlderMembers.anyChange(
                Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(index).array()), VALUE);
    }
}
