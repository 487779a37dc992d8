package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.spi.NodeTime;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The members that should not be given the leadership: those that are slow, and those that have failed lately (ADR
 * 0068). Every member has a copy, so it survives a change of the leader. A mistake can only cost time, so nothing is
 * stored. All groups of a host share one. For any thread.
 */
public final class Probations {

    /** Each time this has passed after the end of a probation, one doubling is forgotten. */
    private static final Duration FADE = Duration.ofMinutes(30);

    /** The groups of a host notice one failure at slightly different times. */
    private static final Duration SAME_FAILURE = Duration.ofSeconds(10);

    /** Longer than an election. A judgement that no leader has renewed for so long says nothing of the present. */
    private static final Duration JUDGEMENT_LIFE = Duration.ofSeconds(15);

    private final NodeTime time;
    private final LeaderPolicy policy;

    /** Has only names that were members within the last hours. */
    private final ConcurrentSkipListMap<NodeId, Failure> failures = new ConcurrentSkipListMap<>();

    private volatile Consumer<String> listener = sentence -> {};
    private volatile Judgement judgement = new Judgement(Collections.emptySortedMap(), 0);

    private record Judgement(SortedMap<NodeId, Slowness> slow, long at) {}

    /**
     * A member's latest failure.
     *
     * @param number counts its failures, so that copies need not compare clocks to find the latest
     * @param level 1 for a first failure
     */
    private record Failure(long number, int level, long at, Duration probation) {

        int levelAt(long now) {
            return (int) Math.max(0, level - Math.max(0, now - at - probation.toNanos()) / FADE.toNanos());
        }
    }

    public Probations(NodeTime time, LeaderPolicy policy) {
        this.time = time;
        this.policy = policy;
    }

    /** Begins a probation, which is twice as long as the last one unless that has faded. */
    public void failed(NodeId member, String how) {
        long now = time.nanos();
        Failure last = failures.get(member);
        if (policy.firstProbation().isZero() || (last != null && now - last.at() < SAME_FAILURE.toNanos())) {
            return;
        }
        Failure next = last == null ? failure(1, 1, now) : failure(last.number() + 1, last.levelAt(now) + 1, now);
        failures.put(member, next);
        listener.accept(
                "puts " + member + " on probation for " + next.probation().toSeconds() + " s, because it " + how
                        + ": until then, other members lead if they can");
    }

    private Failure failure(long number, long level, long at) {
        int bounded = (int) Math.max(1, Math.min(policy.maxLevel(), level));
        return new Failure(number, bounded, at, policy.probation(bounded));
    }

    /** A member's slowness has ended. That counts as a failure, unless slowness is only reported. */
    public void recovered(NodeId member) {
        if (policy.handsOverWhenSlow()) {
            failed(member, "has been slow");
        }
    }

    /** Sets who hears of each probation that begins on this member. */
    public void tell(Consumer<String> ofBeginnings) {
        listener = ofBeginnings;
    }

    public boolean isOnProbation(NodeId member) {
        return !timeLeft(member).isZero();
    }

    /** Zero unless the member is on probation. */
    public Duration timeLeft(NodeId member) {
        Failure last = failures.get(member);
        return Duration.ofNanos(
                last == null ? 0 : Math.max(0, last.probation().toNanos() - (time.nanos() - last.at())));
    }

    /** Empty unless the member has been slow for more than a moment. */
    public Optional<Slowness> slowness(NodeId member) {
        return Optional.ofNullable(slowMembers().get(member)).filter(Slowness::isLikely);
    }

    /** A member's {@link #slowness}, if that may decide who leads; empty if slowness is only reported. */
    public Optional<Slowness> slownessAsLeader(NodeId member) {
        return policy.handsOverWhenSlow() ? slowness(member) : Optional.empty();
    }

    /** Whether a member is on probation, or slow for another reason than its distance. */
    public boolean isAvoided(NodeId member) {
        return isOnProbation(member) || isSlow(member);
    }

    private boolean isSlow(NodeId member) {
        return slownessAsLeader(member).filter(Slowness::isFault).isPresent();
    }

    /** Lower for a better successor. */
    public int rank(NodeId member) {
        if (isSlow(member)) {
            return 3;
        }
        return isOnProbation(member) ? 2 : slownessAsLeader(member).isPresent() ? 1 : 0;
    }

    public SortedSet<NodeId> avoided() {
        SortedSet<NodeId> all = new TreeSet<>(failures.keySet());
        all.addAll(slowMembers().keySet());
        all.removeIf(member -> !isAvoided(member));
        return all;
    }

    /** Those that are not worth waiting for: all but the members in a first probation. */
    public SortedSet<NodeId> avoidedForLong() {
        SortedSet<NodeId> all = avoided();
        all.removeIf(member -> !isSlow(member)
                && Optional.ofNullable(failures.get(member))
                        .filter(last -> last.level() > 1)
                        .isEmpty());
        return all;
    }

    /** As the leader has last judged them. */
    public SortedMap<NodeId, Slowness> slowMembers() {
        Judgement last = judgement;
        return time.nanos() - last.at() < JUDGEMENT_LIFE.toNanos() ? last.slow() : Collections.emptySortedMap();
    }

    public void slowMembers(SortedMap<NodeId, Slowness> judged) {
        judgement = new Judgement(Collections.unmodifiableSortedMap(new TreeMap<>(judged)), time.nanos());
    }

    /** One line for each failure that has not faded, for {@link #learn} on another member. */
    public List<String> encode() {
        long now = time.nanos();
        failures.values().removeIf(last -> last.levelAt(now) == 0);
        return failures.entrySet().stream()
                .map(one -> Fields.line(
                        one.getKey(),
                        one.getValue().number(),
                        one.getValue().level(),
                        now - one.getValue().at()))
                .toList();
    }

    /**
     * Adopts a failure that is later than the known one. Throws {@link IllegalArgumentException} if it is malformed.
     */
    public void learn(Fields in, Predicate<NodeId> isMember) {
        NodeId member = in.host();
        Failure told = failure(in.number(), in.number(), time.nanos() - Math.max(0, in.number()));
        if (isMember.test(member)) {
            failures.merge(member, told, (known, other) -> other.number() > known.number() ? other : known);
        }
    }
}
