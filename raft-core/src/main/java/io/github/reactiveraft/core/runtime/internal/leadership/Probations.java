package io.github.reactiveraft.core.runtime.internal.leadership;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.spi.NodeTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The members that have failed lately. Every member has a copy, so it survives a change of the leader. For any thread.
 */
public final class Probations {

    /** Failures within this time count as one, because a host's groups notice a failure at different times. */
    private static final Duration SAME_FAILURE = Duration.ofSeconds(10);

    private final NodeTime time;
    private final LeaderPolicy policy;

    /** The latest failure of each member. It stays small, because a failure fades within hours. */
    private final ConcurrentSkipListMap<NodeId, Failure> failures = new ConcurrentSkipListMap<>();

    private volatile Consumer<String> listener = sentence -> {};

    /** @param number counts a member's failures, so that copies need not compare clocks to find the latest */
    private record Failure(long number, Penalty probation) {}

    Probations(NodeTime time, LeaderPolicy policy) {
        this.time = time;
        this.policy = policy;
    }

    /** A leader was lost without a handover. */
    public void onLost(NodeId member) {
        onFailed(member, policy.forgivesFirstLoss() ? 0 : 1, "was lost as the leader");
    }

    /** A member's slowness has ended. That counts as a failure, unless slowness is only reported. */
    public void onRecovered(NodeId member) {
        if (policy.handsOverWhenSlow()) {
            onFailed(member, 1, "has been slow");
        }
    }

    private void onFailed(NodeId member, int leastLevel, String how) {
        long now = time.nanos();
        Failure last = failures.get(member);
        boolean isSame = last != null
                && now - last.probation().at() < SAME_FAILURE.toNanos()
                && last.probation().level() >= leastLevel;
        if (isSame || policy.firstProbation().isZero()) {
            return;
        }
        long level = last == null
                ? leastLevel
                : Math.max(leastLevel, last.probation().levelAt(now) + 1);
        Penalty next = Penalty.of(policy.firstProbation(), level, now);
        failures.put(member, new Failure(last == null ? 1 : last.number() + 1, next));
        if (next.level() > 0) {
            listener.accept(
                    "puts " + member + " on probation for " + next.length().toSeconds() + " s, because it " + how
                            + ": until then, other members lead if they can");
        }
    }

    /** Sets who hears of each probation that begins on this member. */
    public void tell(Consumer<String> ofBeginnings) {
        listener = ofBeginnings;
    }

    boolean has(NodeId member) {
        return !timeLeft(member).isZero();
    }

    boolean hasBegunAfter(NodeId member, long nanos) {
        Failure last = failures.get(member);
        return last != null && last.probation().level() > 0 && last.probation().at() - nanos > 0;
    }

    /** How long the member's probation still lasts; zero if it has none. */
    public Duration timeLeft(NodeId member) {
        Failure last = failures.get(member);
        return last == null ? Duration.ZERO : last.probation().timeLeft(time.nanos());
    }

    /** The members in a probation of at least this level. */
    Stream<NodeId> from(int level) {
        return failures.entrySet().stream()
                .filter(one -> one.getValue().probation().level() >= level && has(one.getKey()))
                .map(Map.Entry::getKey);
    }

    /** One line for each failure that has not faded, for {@link #learn} on another member. */
    public List<String> encode() {
        long now = time.nanos();
        failures.values().removeIf(last -> last.probation().levelAt(now) < 0);
        return failures.entrySet().stream()
                .map(one -> {
                    Penalty probation = one.getValue().probation();
                    return Fields.line(one.getKey(), one.getValue().number(), probation.level(), now - probation.at());
                })
                .toList();
    }

    /**
     * Adopts a failure that is later than the known one. Throws {@link IllegalArgumentException} if it is malformed.
     */
    public void learn(Fields in, Predicate<NodeId> isMember) {
        NodeId member = in.host();
        Failure told = new Failure(
                in.number(), Penalty.of(policy.firstProbation(), in.number(), time.nanos() - Math.max(0, in.number())));
        if (isMember.test(member)) {
            failures.merge(member, told, (known, other) -> other.number() > known.number() ? other : known);
        }
    }
}
