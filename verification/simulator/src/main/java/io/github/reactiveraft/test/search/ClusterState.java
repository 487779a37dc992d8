package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.test.search.MemberGraph.Transition;
import io.github.reactiveraft.test.search.MemberGraph.Vertex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One state of the search. Immutable.
 *
 * @param network the messages in flight, which may arrive in any order
 * @param left what is left of the bounds
 */
record ClusterState(List<Vertex> members, List<Hashed<Message>> network, Hashed<History> history, Bounds left) {

    /** Every step that the bounds allow, always in the same order. */
    List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (Hashed<Message> message : network) {
            members.get(Names.indexOf(message.value().to()))
                    .receive(message)
                    .filter(arrival -> allows(arrival, network.size() - 1))
                    .ifPresent(arrival -> steps.add(new Step(arrival, message)));
            steps.add(new Step(null, message));
        }

        for (Vertex member : members) {
            for (Transition transition : member.own()) {
                if (allows(transition, network.size())) {
                    steps.add(new Step(transition, null));
                }
            }
        }
        return steps;
    }

    private boolean allows(Transition transition, int inFlight) {
        Limit cost = transition.action().cost();
        return inFlight + transition.sent().size() <= left.count(Limit.MESSAGES)
                && (cost == null || left.count(cost) > 0);
    }

    /**
     * @param histories the histories that were hashed so far
     * @throws Violation if the step violates a property
     */
    ClusterState after(Step step, Map<History, Hashed<History>> histories) {
        List<Hashed<Message>> inFlight = new ArrayList<>(network);
        inFlight.remove(step.message());
        Transition transition = step.transition();
        if (transition == null) {
            return new ClusterState(members, List.copyOf(inFlight), history, left);
        }
        if (transition.violation() != null) {
            throw transition.violation();
        }
        inFlight.addAll(transition.sent());
        MemberState member = transition.target().state();
        List<Vertex> changed = new ArrayList<>(members);
        changed.set(Names.indexOf(member.name()), transition.target());
        Hashed<History> longer = history;
        for (Effect effect : transition.observed()) {
            int committedCount = longer.value().committed().size();
            longer = histories.computeIfAbsent(longer.value().after(member, effect), Hashed::new);
            Function<NodeId, Disk> disks =
                    name -> changed.get(Names.indexOf(name)).state().disk();
            if (effect instanceof Effect.EnterRole) {
                SafetyChecks.checkElection(member, disks);
            } else if (longer.value().committed().size() > committedCount) {
                SafetyChecks.checkCommit(member, longer.value().committed(), disks);
            }
        }
        Limit cost = transition.action().cost();
        return new ClusterState(
                changed, List.copyOf(inFlight), longer, cost == null ? left : left.with(cost, left.count(cost) - 1));
    }

    /** @throws Violation if this state violates a property */
    void check() {
        for (int i = 0; i < members.size(); i++) {
            MemberState member = members.get(i).state();
            SafetyChecks.checkLogMatching(
                    member, members.get((i + 1) % members.size()).state());
            if (member.isLeader()) {
                history.value().checkCompleteness(member);
            }
        }
    }

    /** The least fingerprint under all renamings, so that states which differ only in names are searched once. */
    long fingerprint() {
        long[] sums = new long[Fingerprint.RENAMINGS];
        members.forEach(member -> member.hashed().addTo(sums));
        network.forEach(message -> message.addTo(sums));
        history.addTo(sums);
        long least = Long.MAX_VALUE;
        for (long sum : sums) {
            least = Math.min(least, sum);
        }
        return least + Fingerprint.mix(left.packed());
    }
}
