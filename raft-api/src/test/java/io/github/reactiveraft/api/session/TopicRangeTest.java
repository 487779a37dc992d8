package io.github.reactiveraft.api.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicRangeTest {

    @ParameterizedTest
    @ValueSource(strings = {"orders", "orders\0keys:", "orders\0keys:0-", "orders\0keys:zz-", "\0keys:00-01"})
    void nameWithoutAWellFormedRangeIsThatOfAWholeTopic(String name) {
        assertThat(TopicRange.parse(name)).isNull();
        assertThat(TopicRange.topicOf(name)).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({"400, false", "401, true"})
    void boundsThatAreTooLongOnlyWidenTheRange(int length, boolean isWidened) {
        byte[] from = key(length, 1);
        byte[] before = key(length, 3);

        TopicRange sent = requireNonNull(TopicRange.parse(new TopicRange("orders", from, before).name()));

        assertThat(sent.topic()).isEqualTo("orders");
        assertThat(sent.contains(from)).isTrue();
        assertThat(sent.contains(key(length, 2))).isTrue();
        assertThat(sent.contains(before)).isEqualTo(isWidened);
        assertThat(sent.contains(key(length, 0))).isEqualTo(isWidened);
    }

    private static byte[] key(int length, int last) {
        byte[] key = new byte[length];
        key[length - 1] = (byte) last;
        return key;
    }
}
