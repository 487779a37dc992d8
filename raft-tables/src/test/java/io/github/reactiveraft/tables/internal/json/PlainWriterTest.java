package io.github.reactiveraft.tables.internal.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A thread writes all its values through one buffer, which no value may notice. */
class PlainWriterTest {

    record Note(String text) {}

    record Measured(String before, long length) {
        @Override
        public long length() {
            return encode(new Note("written in between")).length;
        }
    }

    record Broken(String before, long number) {
        @Override
        public long number() {
            throw new IllegalStateException("broken");
        }
    }

    @Test
    void laterValuesChangeNoEarlierOne() {
        List<byte[]> written = IntStream.range(0, 5_000)
                .mapToObj(length -> encode(new Note(letters(length))))
                .toList();

        for (int length = 0; length < written.size(); length++) {
            assertThat(Json.text(written.get(length))).isEqualTo("{\"text\":\"" + letters(length) + "\"}");
        }
    }

    @Test
    void accessorMayEncodeAnotherValue() {
        encode(new Note("leaves a buffer"));

        assertThat(Json.text(encode(new Measured("kept", 0)))).isEqualTo("{\"before\":\"kept\",\"length\":29}");
    }

    @Test
    void failedValueLeavesNothingInTheNextOne() {
        assertThatThrownBy(() -> encode(new Broken("half written", 0))).hasStackTraceContaining("broken");

        assertThat(Json.text(encode(new Note("a")))).isEqualTo("{\"text\":\"a\"}");
    }

    private static String letters(int length) {
        return Character.toString('a' + length % 26).repeat(length);
    }

    private static byte[] encode(Record value) {
        return TypeMapper.of(value.getClass()).encode(value, Scope.LENIENT);
    }
}
