package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.MemberStep.Kind;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import reactor.core.publisher.Flux;

/**
 * A change of the members that a client follows, on one member after the other if it must. It tells each step once,
 * also those that were taken while no member was connected. Used by one thread at a time.
 */
final class TrackedMembershipChange {

    private static final int ALL = 100;

    private final ClientGateway cluster;
    private final Members wanted;
    private final long firstVersion;
    private final SortedSet<NodeId> voters;
    private final SortedSet<NodeId> all;
    private boolean isAskedAgain;

    /** @param now the members before the change */
    TrackedMembershipChange(ClientGateway cluster, Members now, Members wanted) {
        this.cluster = cluster;
        this.wanted = wanted;
        this.firstVersion = now.version();
        this.voters = new TreeSet<>(now.voters());
        this.all = everybody(now);
    }

    private static SortedSet<NodeId> everybody(Members members) {
        SortedSet<NodeId> all = new TreeSet<>(members.voters());
        all.addAll(members.learners());
        return all;
    }

    /** The steps from now on; may be subscribed to again after a failure. */
    Flux<MemberStep> remaining() {
        return Flux.defer(this::ask).filter(this::isNews).concatWith(Flux.defer(() -> Flux.fromIterable(missed())));
    }

    /**
     * A repeated request must not undo another change that has replaced this one. So it names the version that this one
     * began with: a cluster on the way to the wanted members takes it with any version.
     */
    private Flux<MemberStep> ask() {
        if (!isAskedAgain) {
            isAskedAgain = true;
            return cluster.members(wanted);
        }
        long version = wanted.version() == 0 ? firstVersion : wanted.version();
        Members bound =
                new Members(wanted.voters(), wanted.learners(), wanted.preferred(), wanted.addresses(), version);
        return cluster.members(bound).onErrorMap(UnfinishedChange::markEvenRefusal);
    }

    private boolean isNews(MemberStep step) {
        NodeId member = step.member();
        return switch (step.kind()) {
            case ADDED -> all.add(member);
            case CATCHING_UP -> true;
            case PROMOTED -> voters.add(member);
            case DEMOTED -> voters.remove(member);
            case REMOVED -> all.remove(member);
        };
    }

    /** What must have happened before the members were the wanted ones. */
    private List<MemberStep> missed() {
        SortedSet<NodeId> involved = everybody(wanted);
        involved.addAll(all);
        involved.addAll(voters);
        List<MemberStep> steps = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (NodeId member : involved) {
                if (isDue(kind, member)) {
                    steps.add(new MemberStep(member, kind, isDue(Kind.ADDED, member) ? ALL : 0));
                }
            }
        }
        return steps.stream().filter(this::isNews).toList();
    }

    private boolean isDue(Kind kind, NodeId member) {
        boolean isVoter = wanted.voters().contains(member);
        boolean isMember = isVoter || wanted.learners().contains(member);
        return switch (kind) {
            case ADDED -> isMember;
            case CATCHING_UP -> false;
            case PROMOTED -> isVoter;
            case DEMOTED -> !isVoter;
            case REMOVED -> !isMember;
        };
    }
}
