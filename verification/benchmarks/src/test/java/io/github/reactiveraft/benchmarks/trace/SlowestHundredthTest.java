package io.github.reactiveraft.benchmarks.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.reactiveraft.benchmarks.trace.Mark.Kind;
import io.github.reactiveraft.benchmarks.trace.SlowestHundredth.Activity;
import io.github.reactiveraft.benchmarks.trace.SlowestHundredth.Delay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowestHundredthTest {
    private final List<Mark> client = new ArrayList<>();
    private final List<Mark> leader = new ArrayList<>();
    private final List<Mark> fast = new ArrayList<>();
    private final List<Mark> slow = new ArrayList<>();
    private final List<List<Mark>> all = List.of(client, slow, leader, fast);

    @Test
    void slowCommandsArePutDownToWhatTheyWaitedFor() {
        for (int index = 1; index <= 200; index++) {
            command(index, index == 7 ? 4_000 : 100, index == 9 ? 3_000 : 100);
        }
        fast.add(new Mark(Kind.FILE_PREPARATION, at(9, 2_000), 1_000_000));

        SlowestHundredth found = SlowestHundredth.of(all);

        assertThat(found.commands()).isEqualTo(200);
        assertThat(found.p50Micros()).isEqualTo(170);
        assertThat(found.p99Micros()).isEqualTo(3_070);
        assertThat(found.delays())
                .contains(new Delay("sync on follower", 100, 50), new Delay("sync on leader", 100, 50));
        assertThat(found.activities())
                .contains(new Activity("file preparation", 0.5, 50), new Activity("heartbeat", 0, 0));
    }

    @Test
    void commandsWithMissingMarksDoNotCount() {
        command(1, 100, 100);
        command(2, 100, 100);
        leader.removeIf(mark -> mark.value() == 2 && mark.kind() == Kind.ACKNOWLEDGED);

        assertThatIllegalStateException()
                .isThrownBy(() -> SlowestHundredth.of(all))
                .withMessageStartingWith("Only 1 commands");
    }

    @Test
    void marksAreReadAsTheyWereWritten(@TempDir Path directory) throws IOException {
        long from = System.nanoTime();
        new Trace(directory.resolve("n1")).mark(Kind.APPLIED, 42);

        assertThat(Trace.read(directory.resolve("n1"), from))
                .singleElement()
                .extracting(Mark::kind, Mark::value)
                .containsExactly(Kind.APPLIED, 42L);
    }

    /** Each stage but the syncs takes 10 microseconds. */
    private void command(int index, long leaderSync, long followerSync) {
        long own = write(leader, Kind.PROPOSED, index, 10, leaderSync);
        long answered = write(fast, Kind.RECEIVED, index, 20, followerSync) + 10;
        write(slow, Kind.RECEIVED, index, 20, 5_000);
        long committed = Math.max(own, answered);
        leader.add(new Mark(Kind.ACKNOWLEDGED, at(index, answered), index));
        leader.add(new Mark(Kind.APPLIED, at(index, committed + 10), index));
        client.add(new Mark(Kind.CALL, at(index, committed + 20), at(0, committed + 20)));
    }

    private static long write(List<Mark> member, Kind arrival, int index, long from, long sync) {
        member.add(new Mark(arrival, at(index, from), index));
        member.add(new Mark(Kind.SYNC_BEGUN, at(index, from + 10), index));
        member.add(new Mark(Kind.SYNC_ENDED, at(index, from + 10 + sync), index));
        member.add(new Mark(Kind.PERSISTED, at(index, from + 20 + sync), index));
        return from + 20 + sync;
    }

    private static long at(int index, long micros) {
        return (index * 10_000L + micros) * 1_000;
    }
}
