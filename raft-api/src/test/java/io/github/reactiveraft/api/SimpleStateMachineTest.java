package io.github.reactiveraft.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

class SimpleStateMachineTest {

    private static final class Buffer extends SimpleStateMachine<StringBuilder, String, String, String> {

        Buffer(String text) {
            super(
                    new StringBuilder(text),
                    Codec.of(
                            state -> Codec.utf8().encode(state.toString()),
                            bytes -> new StringBuilder(Codec.utf8().decode(bytes))),
                    Codecs.of(Codec.utf8(), Codec.utf8(), Codec.utf8()));
        }

        String append(String text) {
            return state().append(text).toString();
        }

        @Override
        public String apply(String text, ApplyContext<String> context) {
            return append(text);
        }

        @Override
        public String query(String query) {
            return state().toString();
        }
    }

    @Test
    void snapshotOfAMutableStateIsCapturedAtOnce() {
        Buffer first = new Buffer("ab");
        Buffer second = new Buffer("other");
        long digest = first.digest();

        Flux<ByteBuffer> snapshot = first.snapshot();
        first.append("c");
        StepVerifier.create(second.restore(snapshot)).verifyComplete();

        assertThat(second.query("")).isEqualTo("ab");
        assertThat(second.digest()).isEqualTo(digest).isNotEqualTo(first.digest());
    }

    @Test
    void emptyStateIsRestoredAndHasADigest() {
        Buffer buffer = new Buffer("other");

        StepVerifier.create(buffer.restore(Flux.empty())).verifyComplete();

        assertThat(buffer.query("")).isEmpty();
        assertThat(buffer.digest()).isNotZero();
    }

    /** Members of different releases compare it. The second half is the check value of CRC-32C. */
    @Test
    void digestNeverChanges() {
        assertThat(new Buffer("123456789").digest()).isEqualTo(0xA_E306_9283L);
    }
}
