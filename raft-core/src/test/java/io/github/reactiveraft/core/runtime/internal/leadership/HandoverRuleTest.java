package io.github.reactiveraft.core.runtime.internal.leadership;

import static io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers.ANYWHERE;
import static io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers.NEAR_LEADER;
import static io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers.WITH_LEADER;
import static io.github.reactiveraft.core.runtime.internal.leadership.Tables.id;
import static io.github.reactiveraft.core.runtime.internal.leadership.Tables.nanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The leader is n1. */
class HandoverRuleTest {

    static Stream<Arguments> disksAndPauses() {
        return Stream.of(
                arguments("all are fast", three(), ANYWHERE, ""),
                arguments("a slow disk", three().write(1, 200), WITH_LEADER, "n2 n3"),
                arguments("a disk at the floor", three().write(1, 50, 0), ANYWHERE, ""),
                arguments("a disk above the floor", three().write(1, 51, 0), ANYWHERE, "n2 n3"),
                arguments("two of three disks", three().write(1, 200).write(2, 200), ANYWHERE, ""),
                arguments("two of five disks", five().write(1, 200).write(2, 200), ANYWHERE, "n3 n4 n5"),
                arguments("a follower's disk", three().write(2, 200), ANYWHERE, ""),
                arguments("not quite half", three().write(1, 200).write(2, 100).write(3, 100), ANYWHERE, ""),
                arguments("half", three().write(1, 200).write(2, 98).write(3, 98), ANYWHERE, "n2 n3"),
                arguments(
                        "only larger writes",
                        three().write(1, 200, 200).write(2, 20, 200).write(3, 20, 200),
                        ANYWHERE,
                        ""),
                arguments(
                        "small writes that keep the followers busy",
                        three().write(1, 200).write(2, 1, 1000).write(3, 1, 1000),
                        ANYWHERE,
                        "n2 n3"),
                arguments("pauses", three().pauses(1, 300), WITH_LEADER, "n2 n3"),
                arguments("a long pause", three().allLinks(70).pauses(1, 1, 300), ANYWHERE, "n2 n3"),
                arguments("short pauses", three().allLinks(70).pauses(1, 3, 100), ANYWHERE, ""),
                arguments(
                        "a pause that has delayed the pings",
                        three().allLinks(70).links(1, 170).wasNear(1, 70).pauses(1, 3, 100),
                        ANYWHERE,
                        ""),
                arguments("a disk that is seldom busy", three().allLinks(40).write(1, 100, 100), ANYWHERE, ""),
                arguments("a disk that is always busy", three().allLinks(40).write(1, 100, 1000), ANYWHERE, "n2 n3"),
                arguments("all pause", three().pauses(1, 400).pauses(2, 300).pauses(3, 300), ANYWHERE, ""),
                arguments("cut off from n3", three().write(1, 200).cut(1, 3), ANYWHERE, "n2 n3"),
                arguments("n3 is down", three().write(1, 200).cut(1, 3).cut(2, 3), ANYWHERE, ""));
    }

    static Stream<Arguments> links() {
        return Stream.of(
                arguments("a disk that the way hides", three().allLinks(140).write(1, 130), ANYWHERE, ""),
                arguments("a disk that outweighs the way", three().allLinks(140).write(1, 300), ANYWHERE, "n2 n3"),
                arguments("but not the callers' way too", three().allLinks(140).write(1, 300), WITH_LEADER, ""),
                arguments("a disk that outweighs both", three().allLinks(140).write(1, 600), WITH_LEADER, "n2 n3"),
                arguments("far, and elected", three().links(1, 160), ANYWHERE, "n2 n3"),
                arguments("far, and chosen", three().links(1, 160), NEAR_LEADER, ""),
                arguments("become slow, and chosen", three().links(1, 160).wasNear(1), NEAR_LEADER, "n2 n3"),
                arguments("become slow, and preferred", three().links(1, 160).wasNear(1), WITH_LEADER, ""),
                arguments(
                        "the callers here would lose",
                        three().link(1, 2, 100).link(1, 3, 140).link(2, 3, 40),
                        ANYWHERE,
                        ""),
                arguments("a narrow link", three().links(1, 300).wasNear(1).load(30, 1), NEAR_LEADER, "n2 n3"),
                arguments(
                        "all links are narrow", three().links(1, 300).wasNear(1).load(30, 10), ANYWHERE, ""),
                arguments(
                        "the others' bandwidth is unknown",
                        three().links(1, 300).wasNear(1).load(30, -1),
                        ANYWHERE,
                        ""),
                arguments("a short queue", three().links(1, 30).wasNear(1), ANYWHERE, ""),
                arguments(
                        "with commands waiting for it",
                        three().links(1, 30).wasNear(1).withFullLink(),
                        ANYWHERE,
                        "n2 n3"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"disksAndPauses", "links"})
    void namesTheVotersThatWouldHalveACommit(String situation, Tables speeds, Callers callers, String faster) {
        assertThat(faster(speeds, speeds, callers, 0)).as(situation).isEqualTo(faster);
    }

    @Test
    void commitTakesTheLongerOfTheOwnWriteAndTheMajorityAndThenThePauses() {
        Tables speeds = three().link(1, 2, 10)
                .write(2, 300)
                .link(1, 3, 100)
                .write(3, 20, 0)
                .pauses(1, 40);
        HandoverRule rule = new HandoverRule(id(1), speeds.members(), ANYWHERE);

        assertThat(rule.judge(speeds.table(), speeds.table(), 0).own()).isEqualTo(nanos(100 - 40 + 20 + 20));
        assertThat(rule.judge(speeds.write(1, 200).table(), speeds.table(), 0).own())
                .isEqualTo(nanos(100 + 200 + 20));
    }

    @Test
    void backlogOutweighsTheWayOfAPreferredLeadersCallers() {
        Tables speeds = three().links(1, 300).load(30, 1);

        assertThat(faster(speeds, speeds, WITH_LEADER, 600)).isEmpty();
        assertThat(faster(speeds, speeds, WITH_LEADER, 1_200)).isEqualTo("n2 n3");
    }

    @Test
    void othersAreJudgedByTheirWorstFigures() {
        assertThat(faster(three().write(1, 200), three().write(1, 200).write(2, 150), ANYWHERE, 0))
                .isEmpty();
    }

    @Test
    void leaderWithoutFiguresStays() {
        Tables speeds = three().write(1, 200);

        assertThat(new HandoverRule(id(1), speeds.members(), ANYWHERE)
                        .judge(SpeedTable.EMPTY, speeds.table(), 0)
                        .isSlow())
                .isFalse();
    }

    private static String faster(Tables now, Tables worst, Callers callers, long backlogMillis) {
        return new HandoverRule(id(1), now.members(), callers)
                .judge(now.table(), worst.table(), nanos(backlogMillis)).faster().keySet().stream()
                        .map(NodeId::value)
                        .collect(Collectors.joining(" "));
    }

    private static Tables three() {
        return new Tables(3);
    }

    private static Tables five() {
        return new Tables(5);
    }
}
