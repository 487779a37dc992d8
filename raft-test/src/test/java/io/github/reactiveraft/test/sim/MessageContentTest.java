package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import org.junit.jupiter.api.Test;

class MessageContentTest {

    private static SnapshotPiece chunk(long offset, byte... bytes) {
        return new SnapshotPiece(new EntryId(2, 9), offset, Bytes.of(bytes));
    }

    @Test
    void chunkOfASnapshotCountsWithItsBytes() {
        int none = MessageContent.byteCount(chunk(0));

        assertThat(none).isEqualTo(MessageContent.byteCount(new SnapshotWanted(1)));
        assertThat(MessageContent.byteCount(chunk(0, new byte[1_000]))).isEqualTo(none + 1_000);
    }

    @Test
    void chunksOfOtherContentHaveOtherFingerprints() {
        long fingerprint = MessageContent.fingerprint(chunk(0, (byte) 1, (byte) 2));

        assertThat(MessageContent.fingerprint(chunk(0, (byte) 1, (byte) 2))).isEqualTo(fingerprint);
        assertThat(MessageContent.fingerprint(chunk(0, (byte) 1, (byte) 3))).isNotEqualTo(fingerprint);
        assertThat(MessageContent.fingerprint(chunk(1, (byte) 1, (byte) 2))).isNotEqualTo(fingerprint);
    }
}
