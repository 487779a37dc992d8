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

    /** A commit faster than this is not worth a handover, and mostly shows the load on the leader's processor. */
    public static final long FLOOR = Duration.ofMillis(50).toNanos();

    /** The floor if a link is full: followers keep its queue short, so a round trip shows only part of their wait. */
    public static final long FULL_LINK_FLOOR = FLOOR / 4;

    /** A disk that writes for less of each second keeps up with its load. */
    public static final long MOSTLY_WRITING = Duration.ofMillis(800).toNanos();

    private static final double SECOND = 1e9;

    /**
     * The share of callers that is presumed to be beside any leader. With it, a handover costs the callers that are in
     * fact there at most a fifth more.
     */
    private static final double SHARE_BESIDE_ANY_LEADER = 0.4;

    /** Where the callers are. Members cannot see that, so it follows from how the leader was chosen. */
    public enum Callers {
        /** The leader has won an election, so its place says little about the callers. */
        ANYWHERE,
        /**
         * A transfer or the hosts' balancing has chosen the leader for its place. A link that has become slow does not
         * count as distance to the callers.
         */
        NEAR_LEADER,
        /** An operator prefers the leader, so the callers count as beside it, whatever its links do. */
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
     * @param worst the figures by which the others are judged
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

    /**
     * Estimates how long a commit would take with this member as the leader; negative if that is not known.
     *
     * @param byteCount what its links would carry beyond their present data, because any link is slow under load
     */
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
                : Math.max(untilStored(write, figures), majority) + waitAsLeader(figures);
    }

    /** The round trip without the member's longest pause, which a ping may have met and must not count twice. */
    private static long withoutPause(long roundTrip, Figures member) {
        return Math.max(Math.min(roundTrip, member.bestRoundTrip()), roundTrip - Math.max(0, member.longestPause()));
    }

    /** How long storing an entry takes. On a busy disk, it first waits for half a write on average. */
    private static long untilStored(long write, Figures member) {
        double busy = Math.max(0, Math.min(1, (double) member.writing() / SECOND));
        return (long) ((double) Math.max(0, write) * (1 + busy / 2));
    }

    /** How long pauses delay a command: half of the longest one on average, because many short pauses do not add up. */
    private static long wait(Figures member) {
        return Math.max(0, Math.min(member.pauses(), member.longestPause())) / 2;
    }

    /** A command meets the leader twice, before and after its replication. If it mostly pauses, both times wait. */
    private static long waitAsLeader(Figures member) {
        double paused = Math.max(0, Math.min(1, (double) member.pauses() / SECOND));
        return Math.max(wait(member), (long) (paused * (double) member.longestPause()));
    }

    /**
     * How long the other member's write would take if it led. A leader may write in one piece what its followers get in
     * many, so the leader's write is scaled by how busy the two disks are.
     */
    private static long writeInPlaceOf(Figures leader, Figures other) {
        if (leader.writing() <= 0 || leader.writing() >= MOSTLY_WRITING) {
            return other.write();
        }
        return Math.max(other.write(), (long) ((double) leader.write() * other.writing() / leader.writing()));
    }

    private double way(SpeedTable table, NodeId successor) {
        double roundTrip = (double) withoutPause(table.roundTrip(leader, successor, 0), table.of(leader));
        double distance = Math.min(roundTrip, (double) table.of(leader).bestRoundTrip());
        return switch (callers) {
            case ANYWHERE -> SHARE_BESIDE_ANY_LEADER * distance;
            case NEAR_LEADER -> distance;
            case WITH_LEADER -> roundTrip;
        };
    }
}
