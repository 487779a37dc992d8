package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

class SnapshotHeaderCollectorTest {

    private static final ClusterIdentity OLD = ClusterIdentity.of(ClusterId.of(1, 2));
    private static final ClusterIdentity NEW = ClusterIdentity.restored(ClusterId.of(3, 4), OLD.id());

    private static byte[] payload(int commandVersion, @Nullable ClusterIdentity cluster, byte[] state) {
        Flux<ByteBuffer> sessions =
                new SessionSnapshotFormat<>(Codec.utf8()).chunks(new SessionTable<>(), commandVersion, cluster);
        return bytes(Chunks.join(sessions.concatWithValues(ByteBuffer.wrap(state)))
                .blockOptional()
                .orElseThrow());
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** Feeds the payload byte by byte. */
    private static byte[] replaced(byte[] payload, @Nullable ClusterIdentity expected) {
        SnapshotHeaderCollector start = new SnapshotHeaderCollector();
        int at = 0;
        while (at < payload.length && !start.isFull()) {
            start.take(ByteBuffer.wrap(payload, at++, 1));
        }
        assertThat(start.cluster()).isEqualTo(expected);
        return bytes(ByteBuffer.allocate(1024)
                .put(start.with(NEW, 1))
                .put(payload, at, payload.length - at)
                .flip());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 8, 57, 200})
    void onlyTheIdentityChangesInPayloadsOfEveryRelease(int stateBytes) {
        byte[] state = new byte[stateBytes];
        new SplittableRandom(stateBytes).nextBytes(state);

        assertThat(replaced(state, null)).isEqualTo(payload(1, NEW, state));
        assertThat(replaced(payload(1, null, state), null)).isEqualTo(payload(1, NEW, state));
        assertThat(replaced(payload(7, null, state), null)).isEqualTo(payload(7, NEW, state));
        assertThat(replaced(payload(7, OLD, state), OLD)).isEqualTo(payload(7, NEW, state));
    }

    @Test
    void firstBlockThatIsCutOffIsRefused() {
        byte[] whole = payload(1, OLD, new byte[0]);

        for (int length = Long.BYTES; length < whole.length - Integer.BYTES; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatIllegalArgumentException().isThrownBy(() -> replaced(cut, null));
        }
    }
}
