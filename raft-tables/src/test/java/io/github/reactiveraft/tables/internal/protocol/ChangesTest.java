package io.github.reactiveraft.tables.internal.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.store.ValueChunks;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangesTest {

    @Test
    void numberOfEveryLengthIsWrittenWhole() {
        for (long power = 1; power <= Long.MAX_VALUE / 10; power *= 10) {
            for (long number : new long[] {power, 10 * power - 1, Long.MAX_VALUE}) {
                assertThat(Changes.removal("table/ë", number, Json.utf8("1"), null, true)
                                .json())
                        .isEqualTo("{\"topic\":\"table/ë\",\"number\":" + number + ",\"key\":1,\"expired\":true}");
                assertThat(Changes.event("event/E", number, new byte[][] {{'1'}})
                                .json())
                        .isEqualTo("{\"topic\":\"event/E\",\"number\":" + number + ",\"value\":1}");
            }
        }
    }

    @Test
    void aChangeThatSharesItsValueIsLikeOneFromTheWire() {
        Codec<ServiceMessage> codec = ServiceMessage.codecs().resultCodec();
        JsonMessage change =
                Changes.put("table/seats", 7, Json.utf8("12"), null, ValueChunks.split(Json.utf8("\"Zoë\"")));
        byte[] encoded = codec.encode(change);
        ServiceMessage received = codec.decode(ByteBuffer.wrap(encoded));

        assertThat(received.json()).isEqualTo("{\"topic\":\"table/seats\",\"number\":7,\"key\":12,\"value\":\"Zoë\"}");
        assertThat(change).isEqualTo(received).hasSameHashCodeAs(received).hasToString(received.json());
        assertThat(List.of(change, received)).allSatisfy(message -> {
            assertThat(codec.encodedLength(message)).isEqualTo(encoded.length);
            assertThat(ServiceMessage.codecs().topicOf(message)).isEqualTo("table/seats");
            Arrays.fill(codec.encode(message), (byte) 0);
            assertThat(codec.encode(message)).isEqualTo(encoded);
        });
    }
}
