package io.github.reactiveraft.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.examples.members.Peers;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionValuesTest {

    @ParameterizedTest
    @CsvSource({"1h, PT1H", "500ms, PT0.5S", "1h30m, PT90M", "1.5 H, PT90M", "2d, P2D", "5min, PT5M", "pt1h, PT1H"})
    void durationIsRead(String text, Duration expected) {
        assertThat(new DurationConverter().convert(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "60", "1h30", "1 month", "-1h", "1,5h", "99999999999999999999d"})
    void unclearDurationIsRefused(String text) {
        assertThatThrownBy(() -> new DurationConverter().convert(text)).hasMessageContaining("with a unit");
    }

    @ParameterizedTest
    @CsvSource({"1024, 1024", "64MiB, 67108864", "64Mi, 67108864", "64 mb, 67108864", "0.5g, 536870912"})
    void sizeIsRead(String text, long expected) {
        assertThat(new SizeConverter().convert(text)).isEqualTo(expected);
    }

    @Test
    void listMayHaveSpacesAndLineBreaks() {
        assertThat(Peers.parse(" n1 = a:1,\n n2=b:2 n3=c:3\n")).isEqualTo(Peers.parse("n1=a:1,n2=b:2,n3=c:3"));
    }
}
