package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Helps to write and restore snapshots of a small state, one that fits into memory twice. */
public final class Chunks {

    private Chunks() {}

    /**
     * Wraps an encoded state as a stream of one chunk, which {@link StateMachine#snapshot} can return.
     *
     * @param encoded the whole state; the array is not copied, so do not modify it afterwards
     */
    public static Publisher<ByteBuffer> of(byte[] encoded) {
        return Mono.just(ByteBuffer.wrap(encoded).asReadOnlyBuffer());
    }

    /**
     * Joins the chunks that {@link StateMachine#restore} receives into one buffer, which is empty if there are no
     * chunks.
     */
    public static Mono<ByteBuffer> join(Flux<ByteBuffer> chunks) {
        return chunks.reduceWith(Growing::new, Growing::append).map(Growing::whole);
    }

    private static final class Growing {

        private ByteBuffer bytes = ByteBuffer.allocate(0);

        Growing append(ByteBuffer chunk) {
            if (bytes.remaining() < chunk.remaining()) {
                int needed = Math.addExact(bytes.position(), chunk.remaining());
                int doubled = (int) Math.min(Integer.MAX_VALUE - 8L, 2L * bytes.capacity());
                bytes = ByteBuffer.allocate(Math.max(needed, doubled)).put(bytes.flip());
            }
            bytes.put(chunk);
            return this;
        }

        ByteBuffer whole() {
            return bytes.flip().asReadOnlyBuffer();
        }
    }
}
