package io.github.reactiveraft.tables.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredRowTest {

    @ParameterizedTest
    @ValueSource(ints = {0, ValueChunks.CHUNK_BYTES, ValueChunks.CHUNK_BYTES + 1, 2 * ValueChunks.CHUNK_BYTES, 1 << 20})
    void valueIsKeptInSmallArrays(int length) {
        byte[] value = new byte[length];
        new SplittableRandom(length).nextBytes(value);
        CRC32C crc = new CRC32C();
        crc.update(value);

        StoredRow row = new StoredRow(new byte[0], value, 0, new byte[0][]);

        assertThat(List.of(row.valueChunks())).allMatch(chunk -> chunk.length < 64 << 10);
        assertThat(row.value()).isEqualTo(value);
        assertThat(row.hash()).as("the digest does not depend on the chunks").isEqualTo(StoredRow.mix(crc.getValue()));
    }

    @Test
    void numbersAreReadAcrossTheEndOfAChunk() {
        byte[] whole =
                ByteBuffer.allocate(13).putLong(-2).put((byte) 7).putInt(300).array();
        for (int end = 0; end <= whole.length; end++) {
            var in = new ValueChunks.Reader(
                    Arrays.copyOf(whole, end), new byte[][] {Arrays.copyOfRange(whole, end, whole.length)});

            assertThat(new long[] {in.readLong(), in.readByte(), in.readInt()}).containsExactly(-2, 7, 300);
        }
    }

    @Test
    void lowerHalfOfALongHasNoSign() {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(0x1_8000_0000L).array();

        assertThat(new ValueChunks.Reader(bytes, new byte[0][]).readLong()).isEqualTo(0x1_8000_0000L);
    }

    @Test
    void textsAndArraysAreReadAcrossTheEndOfAChunk() {
        byte[] whole = "Zoëabcd".getBytes(StandardCharsets.UTF_8);
        for (int end = 0; end <= whole.length; end++) {
            var in = new ValueChunks.Reader(
                    Arrays.copyOf(whole, end), new byte[][] {{}, Arrays.copyOfRange(whole, end, whole.length)});

            assertThat(in.readText(4)).isEqualTo("Zoë");
            assertThat(in.read(3)).containsExactly('a', 'b', 'c');
            assertThat(in.readText(1)).isEqualTo("d");
        }
    }
}
