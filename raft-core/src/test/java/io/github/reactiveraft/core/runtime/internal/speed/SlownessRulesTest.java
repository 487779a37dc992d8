package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.leadership.Tables.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedHistory;
import io.github.reactiveraft.core.runtime.internal.leadership.Tables;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The leader is n1. */
class SlownessRulesTest {

    private SpeedHistory speeds = SpeedHistory.NONE;
    private SortedMap<NodeId, Slowness> slow = new TreeMap<>();
    private Set<NodeId> catchingUp = Set.of();

    static Stream<Arguments> situations() {
        return Stream.of(
                arguments("all are fast", new Tables(3), ""),
                arguments("a disk", new Tables(3).write(2, 60), "n2 DISK"),
                arguments("a disk at the floor", new Tables(3).write(2, 50), ""),
                arguments("all disks", new Tables(3).write(1, 90).write(2, 70).write(3, 60), ""),
                arguments(
                        "only larger writes",
                        new Tables(3).write(1, 200, 200).write(2, 20, 200).write(3, 20, 200),
                        ""),
                arguments(
                        "a much busier disk",
                        new Tables(3).write(1, 90, 900).write(2, 30, 100).write(3, 30, 100),
                        "n1 DISK"),
                arguments(
                        "pauses before their effects",
                        new Tables(3).pauses(3, 300).write(3, 300),
                        "n3 PAUSES"),
                arguments("a far follower", new Tables(3).links(2, 160), "n2 DISTANCE"),
                arguments("a follower's link", new Tables(3).links(2, 160).wasNear(2), "n2 LINK"),
                arguments("the leader's link", new Tables(5).links(1, 160).wasNear(1), "n1 LINK"),
                arguments("all links", new Tables(3).allLinks(160).wasNear(1), ""),
                arguments(
                        "a narrow link", new Tables(3).links(1, 300).wasNear(1).load(30, 1), "n1 LINK"),
                arguments(
                        "a load that fills any link",
                        new Tables(3).links(1, 300).wasNear(1).load(30, 10),
                        ""),
                arguments("nobody to compare with", new Tables(2).links(2, 300).wasNear(2), ""));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("situations")
    void namesTheMemberAndWhatIsSlow(String situation, Tables table, String reported) {
        assertThat(after(5, table)).as(situation).isEqualTo(reported);
    }

    @Test
    void takesFiveRoundsToBeginAndTwelveToEnd() {
        assertThat(after(4, new Tables(3).write(2, 200))).isEmpty();
        assertThat(after(10, new Tables(3).write(2, 200))).isEqualTo("n2 DISK");
        assertThat(after(11, new Tables(3))).isEqualTo("n2 DISK");
        assertThat(after(1, new Tables(3))).isEmpty();
    }

    @Test
    void hangsThatRecurAddUp() {
        for (int hang = 0; hang < 4; hang++) {
            after(1, new Tables(3).write(2, 1_000));
            assertThat(after(14, new Tables(3))).isEmpty();
        }

        assertThat(after(1, new Tables(3).write(2, 1_000))).isEqualTo("n2 DISK");
    }

    @Test
    void followerThatCatchesUpIsNotBlamedForItsLink() {
        catchingUp = Set.of(id(2));

        assertThat(after(5, new Tables(3).links(2, 300).wasNear(2))).isEmpty();
    }

    private String after(int roundCount, Tables table) {
        for (int round = 0; round < roundCount; round++) {
            speeds = speeds.after(table.table());
            slow = new SlownessRules(speeds, id(1), table.members(), catchingUp).judge(slow);
        }
        return slow.entrySet().stream()
                .filter(one -> one.getValue().evidence().isConfirmed())
                .map(one -> one.getKey() + " " + one.getValue().kind())
                .collect(Collectors.joining(", "));
    }
}
