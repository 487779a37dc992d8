package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule.Callers;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers "may this member lead, and who is next?" for preferences, the hosts' balancing, transfers, shutdowns, leaders
 * that give way, and the pausing of idle groups. All groups of a host share one. For any thread.
 */
public final class Succession {

    /** The latest round counts for this long, which outlasts an election. An older one says nothing of the present. */
    private static final Duration ROUND_LIFE = Duration.ofSeconds(15);

    private final NodeTime time;
    private final LeaderPolicy policy;
    private final Probations probations;

    private volatile Round latest;

    private record Round(SpeedHistory speeds, SortedMap<NodeId, Slowness> slow, long at) {}

    /** How good a leader a member would make, the best first. */
    enum Rank {
        PREFERRED,
        FIT,
        /** The member is far away. It would hand over after winning an election, but stays if it is chosen. */
        FAR,
        ON_PROBATION,
        /** The member is so slow that it would hand over again. */
        SLOW
    }

    public Succession(NodeTime time, LeaderPolicy policy) {
        this.time = time;
        this.policy = policy;
        this.probations = new Probations(time, policy);
        this.latest = new Round(SpeedHistory.NONE, Collections.emptySortedMap(), time.nanos());
    }

    /** Whether a member may be given the leadership although the present leader could go on. */
    public boolean mayLead(NodeId member, Membership members) {
        return rank(member, members).compareTo(Rank.FAR) <= 0;
    }

    /** The voters that this leader has to hand over to, because an operator prefers them and they may lead. */
    public List<NodeId> preferredTo(NodeId leader, Membership members) {
        if (members.isPreferred(leader)) {
            return List.of();
        }
        return members.voters().stream()
                .filter(voter -> members.isPreferred(voter) && mayLead(voter, members))
                .toList();
    }

    /** The order in which a leader that has to go asks the others. */
    public Comparator<NodeId> order(Membership members) {
        Map<NodeId, Rank> ranks = new TreeMap<>();
        return Comparator.comparing(member -> ranks.computeIfAbsent(member, first -> rank(member, members)));
    }

    Rank rank(NodeId member, Membership members) {
        Optional<Slowness> fault = fault(member);
        boolean isPreferred = members.isPreferred(member);
        Callers callers = isPreferred ? Callers.WITH_LEADER : Callers.NEAR_LEADER;
        // A member that has left with its fault looks faster without the load, so it must pass the strictest test.
        if (wouldHandOver(member, members, fault.filter(Slowness::hasLed).isPresent() ? Callers.ANYWHERE : callers)) {
            return Rank.SLOW;
        }
        // A slowness that has just ended counts too: its probation begins only when its report ends, some rounds later.
        if (probations.has(member)
                || fault.filter(slow -> !slow.evidence().isOngoing()).isPresent()) {
            return Rank.ON_PROBATION;
        }
        if (isPreferred) {
            return Rank.PREFERRED;
        }
        return wouldHandOver(member, members, Callers.ANYWHERE) ? Rank.FAR : Rank.FIT;
    }

    boolean wouldHandOver(NodeId member, Membership members, Callers callers) {
        SpeedTable worst = speeds().worst();
        return policy.handsOverWhenSlow()
                && !worst.rows().isEmpty()
                && new HandoverRule(member, members.voters(), callers)
                        .judge(worst, worst, 0)
                        .isSlow();
    }

    private Optional<Slowness> fault(NodeId member) {
        return Optional.ofNullable(slowMembers().get(member))
                .filter(slow -> policy.handsOverWhenSlow()
                        && slow.isFault()
                        && slow.evidence().isLikely());
    }

    /** The hosts for which the balancing plans no leaders in any group: those that are slow or on probation. */
    public SortedSet<NodeId> avoided() {
        return avoided(1);
    }

    /** Like {@link #avoided()}, but without the hosts in a first probation, which is short enough to wait for. */
    public SortedSet<NodeId> avoidedForLong() {
        return avoided(2);
    }

    private SortedSet<NodeId> avoided(int leastProbation) {
        return Stream.concat(
                        probations.from(leastProbation),
                        slowMembers().keySet().stream()
                                .filter(host -> fault(host).isPresent()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Creates the cooldown of one group, with a clock that goes on while that group is idle. */
    public HandoverCooldown newCooldown() {
        return new HandoverCooldown(time, this);
    }

    public LeaderPolicy policy() {
        return policy;
    }

    public Probations probations() {
        return probations;
    }

    public SpeedHistory speeds() {
        Round last = latest;
        return isCurrent(last) ? last.speeds() : SpeedHistory.NONE;
    }

    /** The slow members as the leader has last reported them, including those that are only under suspicion. */
    public SortedMap<NodeId, Slowness> slowMembers() {
        Round last = latest;
        return isCurrent(last) ? last.slow() : Collections.emptySortedMap();
    }

    private boolean isCurrent(Round round) {
        return time.nanos() - round.at() < ROUND_LIFE.toNanos();
    }

    /** Takes the result of a round; for one thread. */
    public void onRound(SpeedTable table, SortedMap<NodeId, Slowness> slow) {
        latest = new Round(speeds().after(table), Collections.unmodifiableSortedMap(new TreeMap<>(slow)), time.nanos());
    }
}
