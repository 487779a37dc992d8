package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.transport.rsocket.internal.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.rsocket.frame.CancelFrameCodec;
import io.rsocket.frame.KeepAliveFrameCodec;
import io.rsocket.frame.RequestResponseFrameCodec;
import org.junit.jupiter.api.Test;

final class FragmentLimitTest {

    private static final ByteBufAllocator ALLOCATOR = ByteBufAllocator.DEFAULT;

    private final FragmentLimit payloads = new FragmentLimit(10_000);

    private void receive(int stream, int length, boolean hasMore) {
        receive(RequestResponseFrameCodec.encode(
                ALLOCATOR, stream, hasMore, null, ALLOCATOR.buffer(length).writeZero(length)));
    }

    private void receive(ByteBuf frame) {
        try {
            payloads.received(frame);
        } finally {
            frame.release();
        }
    }

    @Test
    void unfragmentedPayloadsAreNotCounted() {
        for (int stream = 1; stream < 101; stream += 2) {
            receive(stream, 5000, false);
        }
    }

    @Test
    void unfinishedPayloadsAreBoundedTogether() {
        receive(1, 3000, true);
        receive(3, 3000, true);
        receive(5, 3000, true);

        assertThatThrownBy(() -> receive(7, 3000, true))
                .isInstanceOf(MalformedFrameException.class)
                .hasMessageContaining("10000 bytes of unfinished");
    }

    @Test
    void finishedAndCancelledPayloadsMakeRoom() {
        for (int i = 0; i < 100; i++) {
            receive(1, 4000, true);
            receive(1, 10, false);
            receive(3, 4000, true);
            receive(CancelFrameCodec.encode(ALLOCATOR, 3));
        }
    }

    @Test
    void tinyFragmentsAreNotFree() {
        assertThatThrownBy(() -> {
                    for (int stream = 1; stream < 101; stream += 2) {
                        receive(stream, 1, true);
                    }
                })
                .isInstanceOf(MalformedFrameException.class);
    }

    /** In a KEEPALIVE frame, the flag for further fragments asks for an answer. */
    @Test
    void keepAliveIsNoFragment() {
        assertThatCode(() -> {
                    for (int i = 0; i < 100; i++) {
                        receive(KeepAliveFrameCodec.encode(ALLOCATOR, true, 0, ALLOCATOR.buffer(0)));
                    }
                })
                .doesNotThrowAnyException();
    }
}
