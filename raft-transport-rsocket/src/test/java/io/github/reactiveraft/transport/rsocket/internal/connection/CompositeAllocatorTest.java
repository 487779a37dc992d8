package io.github.reactiveraft.transport.rsocket.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompositeAllocatorTest {

    private final ByteBufAllocator allocator = new CompositeAllocator(ByteBufAllocator.DEFAULT);

    @Test
    void componentsAreNotMerged() {
        for (CompositeByteBuf composite : List.of(
                allocator.compositeBuffer(), allocator.compositeHeapBuffer(2), allocator.compositeDirectBuffer(2))) {
            byte[] component = {7};
            for (int count = 0; count < 100; count++) {
                composite.addComponent(true, Unpooled.wrappedBuffer(component));
            }

            assertThat(composite.numComponents()).isEqualTo(100);
            assertThat(WireFormat.copyOf(composite).length()).isEqualTo(100);
            assertThat(composite.component(99).array()).isSameAs(component);
            composite.release();
        }
    }

    @Test
    void otherBuffersComeFromTheGivenAllocator() {
        ByteBuf direct = allocator.buffer(10, 20);
        ByteBuf heap = allocator.heapBuffer(10, 20);

        assertThat(direct.isDirect()).isTrue();
        assertThat(direct.maxCapacity()).isEqualTo(20);
        assertThat(heap.hasArray()).isTrue();
        assertThat(heap.maxCapacity()).isEqualTo(20);
        assertThat(allocator.isDirectBufferPooled()).isEqualTo(ByteBufAllocator.DEFAULT.isDirectBufferPooled());
        direct.release();
        heap.release();
    }
}
