package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Codec;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What changes the first bytes of a snapshot must recognise them exactly. */
class SnapshotHeadTest {

    private static final int FIRST_LENGTH_AT = Long.BYTES;
    private static final int FIRST_BLOCK_AT = FIRST_LENGTH_AT + Integer.BYTES;

    private static ByteBuffer head(long magic, int firstLength) {
        return ByteBuffer.allocate(200)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(magic)
                .putInt(firstLength)
                .clear();
    }

    @ParameterizedTest
    @CsvSource({"0, 8, 24, true", "1, 8, 24, false", "0, 0, 24, false", "0, 8, 36, false"})
    void bytesThatOnlyLookLikeADigestAreNotVoided(long wrongBits, int firstLength, int secondLength, boolean isDigest) {
        ByteBuffer head = head(SessionSnapshotFormat.MAGIC ^ wrongBits, firstLength);
        head.put(
                FIRST_BLOCK_AT + firstLength,
                new SnapshotDigest(9, SnapshotDigest.Check.REQUIRED).block().array());
        head.putInt(FIRST_BLOCK_AT + firstLength, secondLength);
        ByteBuffer before =
                ByteBuffer.allocate(head.capacity()).put(head.duplicate()).flip();

        assertThat(SnapshotDigest.voidIn(head)).isEqualTo(isDigest);
        assertThat(head.equals(before)).isEqualTo(!isDigest);
    }

    @Test
    void voidDigestDoesNotBecomeValidInABackup() {
        SessionSnapshotFormat<Long> format = new SessionSnapshotFormat<>(Codec.int64());
        ByteBuffer snapshot = ByteBuffer.wrap(Replicas.joined(format.chunks(new SessionTable<>(), 1, null, 9)));
        assertThat(SnapshotDigest.voidIn(snapshot)).isTrue();
        ByteBuffer output = ByteBuffer.allocate(snapshot.remaining());

        new SessionRemover(output::put, output::put, true).accept(snapshot);

        assertThat(output.flip())
                .isEqualTo(ByteBuffer.wrap(Replicas.joined(format.chunks(new SessionTable<>(), 1, null))));
    }

    @Test
    void firstBlockHasOneOfFourLengths() {
        ClusterIdentity identity = ClusterIdentity.of(ClusterId.of(1, 2));
        List<Integer> accepted = new ArrayList<>();
        List<Integer> refused = new ArrayList<>();
        for (int length = 0; length < 100; length++) {
            SnapshotHeaderCollector collector = new SnapshotHeaderCollector();
            collector.take(head(SessionSnapshotFormat.MAGIC, length));
            try {
                collector.with(identity, 1);
                accepted.add(length);
            } catch (IllegalArgumentException invalid) {
                refused.add(length);
            }
        }

        assertThat(accepted).containsExactly(0, 8, 12, SessionSnapshotFormat.FULL_START_BYTES);
        assertThat(refused).hasSize(96);
    }
}
