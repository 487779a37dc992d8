package io.github.reactiveraft.api.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BytesTest {

    private final Bytes middle =
            Bytes.of(new byte[] {1, 2, 3, 4, 5}).slice(1, 4).slice(1, 2);

    @Test
    void sliceIsEqualToACopy() {
        assertThat(middle).isEqualTo(Bytes.of(new byte[] {3, 4})).hasSameHashCodeAs(Bytes.of(new byte[] {3, 4}));
    }

    @Test
    void sliceShowsNothingOfItsNeighbours() {
        assertThat(middle.buffer().clear()).isEqualTo(ByteBuffer.wrap(new byte[] {3, 4}));
        assertThatThrownBy(() -> middle.slice(1, 2)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void sliceCopiesItsOwnBytes() {
        byte[] target = new byte[5];

        middle.copyTo(target, 3);
        middle.copyTo(ByteBuffer.wrap(target));

        assertThat(target).containsExactly(3, 4, 0, 3, 4);
    }
}
