package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The erasure of a group on all its members (ADR 0088). The removed data is gone if no step {@link Step#hasFailed has
 * failed}.
 */
public final class ClusterErasure {

    /** How often a group is erased at most while its leader or its members keep changing. */
    private static final int MAX_ROUNDS = 3;

    private final String group;
    private final RaftAdmin admin;

    /** Something that has happened to a group. */
    public sealed interface Step {

        default boolean hasFailed() {
            return false;
        }
    }

    /** A member begins to erase. */
    public record Begun(String group, NodeId member) implements Step {}

    /**
     * A member has answered, or has failed to.
     *
     * @param erasure null if it has failed to
     * @param problems why it has not erased everything, and what to do
     */
    public record Answered(
            String group,
            NodeId member,
            @Nullable Erasure erasure,
            @Nullable RaftException failure,
            List<String> problems)
            implements Step {

        @Override
        public boolean hasFailed() {
            return !problems.isEmpty();
        }
    }

    /** The group is erased again, because its leader or its members have changed. */
    public record Repeated(String group) implements Step {}

    /** All members were asked. These have answered, in this order. */
    public record Ended(String group, List<Erasure> erasures) implements Step {}

    /** The erasure of this group was given up. */
    public record Aborted(String group, RaftException failure) implements Step {

        @Override
        public boolean hasFailed() {
            return true;
        }
    }

    /** The members with the leader first, and the leader's term. */
    private record Lineup(List<NodeId> members, long term) {

        static Lineup of(List<MemberStatus> members) {
            return new Lineup(members.stream().map(MemberStatus::node).toList(), ledTerm(members.get(0)));
        }

        /** False if an answer is missing, or names another member. One that came and went was not asked. */
        boolean includesAllNamedIn(List<Answered> answers) {
            return answers.stream()
                    .map(Answered::erasure)
                    .allMatch(erasure -> erasure != null && members.containsAll(erasure.members()));
        }
    }

    private ClusterErasure(String group, RaftAdmin admin) {
        this.group = group;
        this.admin = admin;
    }

    /**
     * Erases one member after the other, and goes on after failures, which are steps too. The erasure of the catalog
     * covers the groups that were deleted before it.
     */
    public static Flux<Step> of(String group, RaftAdmin admin) {
        return members(admin)
                .flatMapMany(members -> new ClusterErasure(group, admin).erase(members, 1))
                .onErrorResume(RaftException.class, failure -> Mono.just(new Aborted(group, failure)));
    }

    /** A placement with all groups that were created before. {@link HostAdmin#placement} may give an outdated one. */
    public static Mono<Placement> latestPlacement(HostAdmin hosts) {
        return hosts.awaitBalance().next();
    }

    /** The members of a group, with the leader first. It waits for a leader. */
    private static Mono<List<MemberStatus>> members(RaftAdmin admin) {
        return admin.members()
                .then(admin.memberStatuses())
                .map(all -> all.stream()
                        .sorted(Comparator.comparingLong(ClusterErasure::ledTerm)
                                .reversed()
                                .thenComparing(MemberStatus::node))
                        .toList());
    }

    /** 0 unless it leads. */
    private static long ledTerm(MemberStatus member) {
        return member.status()
                .filter(status -> status.role() == Role.LEADER)
                .map(RaftStatus::term)
                .orElse(0L);
    }

    /**
     * A leader sends its files to members that are behind. So it erases first, and all erase again if another member
     * has led meanwhile.
     */
    private Flux<Step> erase(List<MemberStatus> members, int round) {
        List<Answered> answers = new ArrayList<>();
        return Flux.fromIterable(members)
                .concatMap(
                        member -> Flux.<Step>just(new Begun(group, member.node()))
                                .filter(begun -> member.isReachable())
                                .concatWith(ask(member).doOnNext(answers::add)),
                        0)
                .concatWith(members(admin).flatMapMany(after -> {
                    Lineup before = Lineup.of(members);
                    boolean isStable =
                            before.term() > 0 && Lineup.of(after).equals(before) && before.includesAllNamedIn(answers);
                    if (isStable || answers.stream().anyMatch(Step::hasFailed)) {
                        return ended(answers);
                    }
                    return round == MAX_ROUNDS
                            ? Mono.error(new RaftException.Rejected(
                                    "The leader or the members keep changing: wait until that has ended", null))
                            : erase(after, round + 1).startWith(new Repeated(group));
                }));
    }

    private Mono<Step> ended(List<Answered> answers) {
        return Flux.fromIterable(answers)
                .mapNotNull(Answered::erasure)
                .collectList()
                .map(erasures -> new Ended(group, erasures));
    }

    private Mono<Answered> ask(MemberStatus member) {
        Mono<Erasure> answer = member.isReachable()
                ? admin.erase(member.node())
                : Mono.error(new RaftException.Unavailable(
                        "It does not answer: start it, or remove it and delete its directory"));
        return answer.map(erasure -> new Answered(group, member.node(), erasure, null, erasure.leftovers()))
                .onErrorResume(
                        RaftException.class,
                        failure -> failure instanceof RaftException.Denied
                                ? Mono.error(failure)
                                : Mono.just(failed(member, failure)));
    }

    private Answered failed(MemberStatus member, RaftException failure) {
        String why = String.valueOf(failure.getMessage());
        List<String> problems = ledTerm(member) > 0 && !group.equals(HostAdmin.CATALOG_GROUP)
                ? List.of(why, "It leads, so it may send its files to members that have erased theirs")
                : List.of(why);
        return new Answered(group, member.node(), null, failure, problems);
    }
}
