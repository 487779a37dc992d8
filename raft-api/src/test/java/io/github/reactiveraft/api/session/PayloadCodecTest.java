package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PayloadCodecTest {

    private final PayloadCodec payloads = new PayloadCodec(100);

    private static final class DecodesNull implements Codec<String> {

        @Override
        public byte[] encode(String value) {
            return new byte[0];
        }

        @Override
        @SuppressWarnings("NullAway") // The mistake of an application.
        public String decode(ByteBuffer bytes) {
            return null;
        }
    }

    @Test
    void answerThatIsDecodedAsNullIsRejected() {
        assertThatThrownBy(() -> payloads.decodeResult(DecodesNull::new, Bytes.empty()))
                .isInstanceOf(RaftException.Rejected.class)
                .matches(FailureReason.UNDECODABLE::isReasonOf)
                .hasMessage("Cannot be decoded: the codec returned null");
    }

    @Test
    void resultThatIsDecodedAsNullIsLostButDone() {
        assertThatThrownBy(() -> payloads.decodeDone(DecodesNull::new, Bytes.empty()))
                .isInstanceOf(RaftException.ResultLost.class);
    }
}
