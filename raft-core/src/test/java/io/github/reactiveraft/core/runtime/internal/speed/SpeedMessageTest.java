package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.leadership.Tables.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.internal.leadership.Evidence;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import io.github.reactiveraft.core.runtime.internal.leadership.Link;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedTable;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.leadership.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Release 0.6 reads the leading fields of each line that it knows, and ignores the rest. */
class SpeedMessageTest {

    private final Succession known = new Bench().succession;

    @Test
    void questionCarriesTheRoundInLinesThatTheLastReleaseReads() {
        SpeedTable table = new Tables(2).write(2, 200).load(3, 2).table();
        Slowness slow = new Slowness(
                Slowness.Kind.DISK, Duration.ofNanos(200), Duration.ofNanos(1), new Evidence(12, true, 1, false), true);
        known.onRound(table, new TreeMap<>(Map.of(id(2), slow)));
        known.probations().onRecovered(id(1));

        SpeedMessage read =
                SpeedMessage.decode(SpeedMessage.question(new SpeedRounds.Question(4_096, -1).encode(), known)
                        .encode());

        assertThat(read.lines()).startsWith("4096 false -1", "failed n1 1 1 0", "slow n2 DISK 200 1 12 1 1 true false");
        assertThat(read.slowMembers()).containsExactly(Map.entry(id(2), slow));
        assertThat(read.table().of(id(2))).isEqualTo(table.of(id(2)));
        assertThat(read.table().of(id(1)).bytesAhead()).isEqualTo(3 * Link.KIB);
    }

    @Test
    void answerBeginsWithTheFieldsOfTheLastRelease() {
        Figures figures = new Tables(2).table().of(id(2));

        assertThat(SpeedMessage.answer(figures, known.probations()).lines())
                .containsExactly("0 1000000 10000000 1000000 1000000 false false 0 n1 1000 0 -1");
    }

    @Test
    void answerOfTheLastReleaseHasNoLinks() {
        assertThat(Figures.decode(new SpeedMessage(List.of("0 1 2 3 4 true false")).first()))
                .isEqualTo(new Figures(0, 0, 1, 2, 3, 4, true, false, new TreeMap<>()));
    }
}
