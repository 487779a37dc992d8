package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.leadership.Figures.UNKNOWN;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.runtime.internal.leadership.Evidence;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule;
import io.github.reactiveraft.core.runtime.internal.leadership.Link;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness.Kind;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedHistory;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedTable;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members are reported as slow: those with a figure that is above a floor, and four times that of the
 * others. Whether a leader hands over is another question, which the {@link HandoverRule} answers.
 *
 * @param speeds up to the round that is judged
 * @param leader who has timed the links to all others
 * @param catchingUp the followers that get more entries than all others, and so are blamed only for pauses
 */
record SlownessRules(SpeedHistory speeds, NodeId leader, Set<NodeId> voters, Set<NodeId> catchingUp) {

    private static final int RATIO = 4;

    /** A disk whose writes take twice as long is slow too, if it is busy for so many times as long. */
    private static final int BUSIER_RATIO = 3;

    private static final long PAUSES_FLOOR = Duration.ofMillis(120).toNanos();
    private static final long ROUND_TRIP_FLOOR = Duration.ofMillis(100).toNanos();

    /** A member's figure beside that of the others, which is negative if it is unknown. */
    private record Comparison(Kind kind, long own, long others, boolean isSlow) {

        static Comparison of(Kind kind, long own, long floor, long others) {
            return new Comparison(kind, own, others, own > floor && others >= 0 && own / RATIO > others);
        }
    }

    /** Adds the latest round to the evidence, and returns the members that are slow or under suspicion. */
    SortedMap<NodeId, Slowness> judge(SortedMap<NodeId, Slowness> before) {
        SortedMap<NodeId, Slowness> after = new TreeMap<>();
        for (NodeId member : speeds.latest().rows().keySet()) {
            Slowness next = next(member, before.get(member));
            if (next != null && next.evidence().score() > 0) {
                after.put(member, next);
            }
        }
        return after;
    }

    /** A member's slowness after this round. Pauses come first, as they also lengthen writes and round trips. */
    private @Nullable Slowness next(NodeId member, @Nullable Slowness known) {
        Figures figures = speeds.latest().of(member);
        List<Comparison> all = List.of(pauses(member), disk(member), link(member, known));
        Comparison slow = all.stream().filter(Comparison::isSlow).findFirst().orElse(null);
        if (slow != null) {
            return new Slowness(
                    slow.kind(),
                    Duration.ofNanos(slow.own()),
                    Duration.ofNanos(slow.others()),
                    (known == null ? Evidence.NONE : known.evidence())
                            .afterSlowRound(slow.kind() == Kind.DISK ? slow.own() : 0),
                    figures.hasLed() || (known != null && known.hasLed()));
        }
        if (known == null) {
            return null;
        }
        boolean wasMeasured = known.kind() == Kind.DISK ? figures.write() >= 0 : figures.isMeasured();
        Evidence less = known.evidence().afterOtherRound(wasMeasured);
        return new Slowness(known.kind(), known.own(), known.others(), less, known.hasLed());
    }

    private Comparison pauses(NodeId member) {
        long others = ofOthers(member, other -> speeds.worst().of(other).pauses());
        return Comparison.of(Kind.PAUSES, speeds.latest().of(member).pauses(), PAUSES_FLOOR, others);
    }

    /**
     * Compares a member's writes with those of the others, and also how busy the disks are. The time of a write alone
     * misleads: a leader may write in one piece what its followers get in many, and a slow leader that sends one batch
     * at a time makes their writes larger.
     */
    private Comparison disk(NodeId member) {
        Figures own = speeds.latest().of(member);
        long others = ofOthers(member, other -> speeds.worst().of(other).write());
        double busy = meanWriting(member);
        boolean isSlow = own.write() / RATIO > others
                ? own.writing() >= HandoverRule.MOSTLY_WRITING
                        || othersThan(member)
                                .map(other -> speeds.worst().of(other).writing())
                                .anyMatch(writing -> writing > 0 && 2.0 * writing < busy)
                : own.write() / 2 > others
                        && othersThan(member).allMatch(other -> busy > BUSIER_RATIO * meanWriting(other));
        return new Comparison(
                Kind.DISK, own.write(), others, isSlow && others >= 0 && own.write() > HandoverRule.FLOOR);
    }

    /** How busy a member's disk was, as the mean of the kept rounds, because one write may span several rounds. */
    private double meanWriting(NodeId member) {
        return speeds.rounds().stream()
                .mapToLong(round -> round.of(member).writing())
                .filter(writing -> writing >= 0)
                .average()
                .orElse(0);
    }

    /**
     * Compares the leader's round trip to a majority with that of the others, or a follower's round trip to the leader
     * with the leader's to a majority. The other side is estimated without this member, and with as many bytes ahead.
     */
    private Comparison link(NodeId member, @Nullable Slowness known) {
        Figures figures = speeds.latest().of(member);
        Link seen = speeds.latest().of(leader).links().get(member);
        long own = member.equals(leader) ? figures.roundTrip() : seen == null ? UNKNOWN : seen.roundTrip();
        long others = member.equals(leader)
                ? ofOthers(member, other -> majorityWithout(member, other, figures.bytesAhead()))
                : majorityWithout(member, leader, seen == null ? 0 : seen.bytesAhead());
        // A confirmed slow link stays one, because a restart makes a member forget how fast its link once was.
        boolean wasFast = own / RATIO > figures.bestRoundTrip()
                || (known != null
                        && known.kind() == Kind.LINK
                        && known.evidence().isConfirmed());
        boolean isJudged = figures.isMeasured() && !catchingUp.contains(member) && voters.size() > 1;
        return Comparison.of(wasFast ? Kind.LINK : Kind.DISTANCE, isJudged ? own : UNKNOWN, linkFloor(member), others);
    }

    private long majorityWithout(NodeId member, NodeId other, long byteCount) {
        return SpeedTable.untilMajority(
                other,
                voters,
                voter -> voter.equals(member) ? UNKNOWN : speeds.worst().roundTrip(other, voter, byteCount));
    }

    /**
     * The round trip below which no link is slow. It is higher if the others pause too, because a round trip may then
     * include a pause at each end, which says nothing of the link.
     */
    private long linkFloor(NodeId member) {
        boolean isFull = member.equals(leader)
                && speeds.latest().rows().values().stream().anyMatch(Figures::hasFullLink);
        long pauses = pauses(member).others();
        return (isFull ? HandoverRule.FULL_LINK_FLOOR : ROUND_TRIP_FLOOR) + (pauses > PAUSES_FLOOR ? 2 * pauses : 0);
    }

    /** The lower median of the other members that have this figure; else negative. */
    private long ofOthers(NodeId member, ToLongFunction<NodeId> figure) {
        long[] ascending = othersThan(member)
                .mapToLong(figure)
                .filter(nanos -> nanos >= 0)
                .sorted()
                .toArray();
        return ascending.length == 0 ? UNKNOWN : ascending[(ascending.length - 1) / 2];
    }

    private Stream<NodeId> othersThan(NodeId member) {
        return speeds.latest().rows().keySet().stream().filter(other -> !other.equals(member));
    }
}
