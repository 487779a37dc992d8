package io.github.reactiveraft.transport.rsocket.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionCodecTest {

    private static final Bytes VALUE = Bytes.of(new byte[] {7});

    @Test
    void positionStartsWithTheIndexAndRoundTrips() {
        WatchPosition position = new WatchPosition(300, 2, 3, 7, 1_767_225_600_000L);

        Bytes encoded = PositionCodec.encode(position);

        assertThat(encoded.buffer().getLong()).isEqualTo(300);
        assertThat(PositionCodec.decode(encoded)).isEqualTo(position);
        assertThat(PositionCodec.change(encoded, VALUE).position()).isEqualTo(position);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 31, 32, 33})
    void malformedPositionIsRefused(int length) {
        assertThatExceptionOfType(Rejected.class).isThrownBy(() -> PositionCodec.decode(Bytes.of(new byte[length])));
    }
}
