package io.github.reactiveraft.core.runtime.internal.leadership;

import static io.github.reactiveraft.core.runtime.internal.leadership.Figures.UNKNOWN;

import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The one rule for a handover for speed: estimate what a commit would take with each voter as the leader, and hand over
 * only if that halves. A commit takes the longer of the leader's own write and its round trip to a majority with their
 * writes, plus its pauses. Callers that stay beside the present leader would also have the way to the next one.
 *
 * @param callers where they are presumed to be
 */
public record HandoverRule(NodeId leader, Set<NodeId> voters, Callers callers) {

    /** A faster commit is not worth a handover, and mostly shows the load on the leader's processor. */
    public static final long FLOOR = Duration.ofMillis(50).toNanos();

    /** Followers keep the queue on a full link short, so the leader's round trip shows only a part of their wait. */
    public static final long FULL_LINK_FLOOR = FLOOR / 4;

    /** A disk that writes for less of each second keeps up with its load. */
    public static final long MOSTLY_WRITING = Duration.ofMillis(800).toNanos();

    private static final double SECOND = 1e9;

    /** With this share, a handover costs the callers that are in fact beside the leader at most a fifth more. */
    private static final double SHARE_BESIDE_ANY_LEADER = 0.4;

    /** Where the callers are. Members cannot see that, so it follows from how the leader was chosen. */
    public enum Callers {
        /** The leader has won an election. */
        ANYWHERE,
        /** A transfer or the hosts' balancing has chosen it, where it is. A link that has become slow is no reason. */
        NEAR_LEADER,
        /** An operator prefers it, whatever its links do. */
        WITH_LEADER
    }

    /**
     * The estimates, in nanoseconds.
     *
     * @param own with the present leader; negative if it is unknown
     * @param faster with each voter that would halve that
     */
    public record Verdict(long own, SortedMap<NodeId, Long> faster) {

        public boolean isSlow() {
            return !faster.isEmpty();
        }
    }

    /**
     * Compares the leader with the others.
     *
     * @param now the figures by which the leader is judged
     * @param worst those by which the others are
     * @param backlog how long the oldest uncommitted entry has waited. A backlog multiplies the time of any leader's
     *     commits, but not the callers' way
     */
    public Verdict judge(SpeedTable now, SpeedTable worst, long backlog) {
        Figures figures = now.of(leader);
        long own = commitTime(now, leader, figures.write(), 0);
        SortedMap<NodeId, Long> faster = new TreeMap<>();
        if (own > (now.rows().values().stream().anyMatch(Figures::hasFullLink) ? FULL_LINK_FLOOR : FLOOR)) {
            Figures load = worst.of(leader);
            for (NodeId voter : voters) {
                long other = commitTime(worst, voter, writeInPlaceOf(figures, worst.of(voter)), load.bytesAhead());
                double way = way(worst, voter) / Math.max(1, (double) backlog / (double) own);
                if (!voter.equals(leader) && other >= 0 && way >= 0 && 2 * ((double) other + way) <= (double) own) {
                    faster.put(voter, other);
                }
            }
        }
        return new Verdict(own, faster);
    }

    /** @param byteCount what its links would carry beyond their present data, because any link is slow under load */
    private long commitTime(SpeedTable table, NodeId member, long write, long byteCount) {
        Figures figures = table.of(member);
        long majority = SpeedTable.untilMajority(member, voters, voter -> {
            long roundTrip = withoutPause(table.roundTrip(member, voter, byteCount), figures);
            return roundTrip < 0
                    ? UNKNOWN
                    : roundTrip + untilStored(table.of(voter).write(), table.of(voter)) + wait(table.of(voter));
        });
        return majority < 0 || !figures.isMeasured()
                ? UNKNOWN
                : Math.max(untilStored(write, figures), majority) + wait(figures);
    }

    /** A ping's answer may have met a pause, which must not count twice. */
    private static long withoutPause(long roundTrip, Figures member) {
        return Math.max(Math.min(roundTrip, member.bestRoundTrip()), roundTrip - Math.max(0, member.longestPause()));
    }

    /** An entry that finds the disk busy first waits for the write that is under way, on average for half of it. */
    private static long untilStored(long write, Figures member) {
        double busy = Math.max(0, Math.min(1, (double) member.writing() / SECOND));
        return (long) ((double) Math.max(0, write) * (1 + busy / 2));
    }

    /** A command that meets a pause waits for half of it on average, and many short pauses do not add up. */
    private static long wait(Figures member) {
        return Math.max(0, Math.min(member.pauses(), member.longestPause())) / 2;
    }

    /** A leader may write in one piece what its followers get in many. The time that each disk is busy shows that. */
    private static long writeInPlaceOf(Figures leader, Figures other) {
        if (leader.writing() <= 0 || leader.writing() >= MOSTLY_WRITING) {
            return other.write();
        }
        return Math.max(other.write(), (long) ((double) leader.write() * other.writing() / leader.writing()));
    }

    private double way(SpeedTable table, NodeId successor) {
        double roundTrip = (double) table.roundTrip(leader, successor, 0);
        double distance = Math.min(roundTrip, (double) table.of(leader).bestRoundTrip());
        return switch (callers) {
            case ANYWHERE -> SHARE_BESIDE_ANY_LEADER * distance;
            case NEAR_LEADER -> distance;
            case WITH_LEADER -> roundTrip;
        };
    }
}
