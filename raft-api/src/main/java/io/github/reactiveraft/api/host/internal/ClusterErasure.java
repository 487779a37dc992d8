package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.host.HostAdmin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One erasure of some groups, on all their members and then on all hosts (ADR 0088). The removed data is gone if no
 * step {@link Step#hasFailed has failed}.
 */
public final class ClusterErasure {

    /** How often a group is erased at most while its leader, its members or its hosts keep changing. */
    private static final int MAX_ROUNDS = 3;

    private static final String CATALOG = HostAdmin.CATALOG_GROUP;

    private final Function<String, RaftAdmin> admins;
    private final List<String> groups;
    private final Scope scope;

    /** The members that have erased, of each group for which all of them have. */
    private final Map<String, Set<NodeId>> erased = new TreeMap<>();

    /** The groups that a host has a replica of, although that has not erased. */
    private final SortedSet<String> missed = new TreeSet<>();

    /** How often the hosts were asked. */
    private int round;

    /** What is erased beside the members of the groups. */
    public enum Scope {
        /** Nothing, because these are single nodes. */
        MEMBERS,
        /** What the hosts have of these groups. */
        HOSTS,
        /** What the hosts have of any group, also of one that was deleted. */
        CLUSTER
    }

    /** Something that has happened to a group. The steps of the catalog's group stand for the hosts. */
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
    }

    private ClusterErasure(Function<String, RaftAdmin> admins, List<String> groups, Scope scope) {
        this.admins = admins;
        this.groups = groups;
        this.scope = scope;
    }

    /**
     * Erases one member after the other, and goes on after failures, which are steps too.
     *
     * @param admins by the name of a group; on hosts, also for the catalog
     */
    public static Flux<Step> of(Function<String, RaftAdmin> admins, List<String> groups, Scope scope) {
        return Flux.defer(() -> new ClusterErasure(admins, groups, scope).eraseAll(groups));
    }

    /** The members of a group, with the leader first. It waits for a leader. */
    public static Mono<List<MemberStatus>> members(RaftAdmin admin) {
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

    /** The hosts come last, because a replica may leave one at any time before it has erased. */
    private Flux<Step> eraseAll(List<String> some) {
        round++;
        Flux<Step> ofMembers = Flux.fromIterable(some).concatMap(this::erase, 0);
        return scope == Scope.MEMBERS
                ? ofMembers
                : ofMembers.concatWith(erase(CATALOG)).concatWith(Flux.defer(this::eraseMissed));
    }

    private Flux<Step> eraseMissed() {
        List<String> again = List.copyOf(missed);
        missed.clear();
        if (round == MAX_ROUNDS || again.isEmpty()) {
            return Flux.fromIterable(again).map(group -> new Aborted(group, keepsChanging()));
        }
        return Flux.fromIterable(again).<Step>map(Repeated::new).concatWith(eraseAll(again));
    }

    private Flux<Step> erase(String group) {
        return Flux.defer(() -> {
                    erased.remove(group);
                    return members(admins.apply(group)).flatMapMany(members -> erase(group, members, 1));
                })
                .onErrorResume(RaftException.class, failure -> Mono.just(new Aborted(group, failure)));
    }

    /**
     * A leader sends its files to members that are behind. So it erases first, and all erase again if another member
     * has led meanwhile.
     */
    private Flux<Step> erase(String group, List<MemberStatus> members, int attempt) {
        List<Answered> answers = new ArrayList<>();
        return Flux.fromIterable(members)
                .concatMap(
                        member -> Flux.<Step>just(new Begun(group, member.node()))
                                .filter(begun -> member.isReachable())
                                .concatWith(ask(group, member).doOnNext(answers::add)),
                        0)
                .concatWith(members(admins.apply(group)).flatMapMany(after -> {
                    Lineup before = Lineup.of(members);
                    if (answers.stream().anyMatch(Step::hasFailed)) {
                        return ended(group, answers);
                    } else if (before.term() > 0 && Lineup.of(after).equals(before)) {
                        erased.put(group, new TreeSet<>(before.members()));
                        return ended(group, answers);
                    }
                    return attempt == MAX_ROUNDS
                            ? Mono.error(keepsChanging())
                            : erase(group, after, attempt + 1).startWith(new Repeated(group));
                }));
    }

    private static Mono<Step> ended(String group, List<Answered> answers) {
        return Flux.fromIterable(answers)
                .mapNotNull(Answered::erasure)
                .collectList()
                .map(erasures -> new Ended(group, erasures));
    }

    private static RaftException keepsChanging() {
        return new RaftException.Rejected("The leader or the members keep changing: wait until that has ended", null);
    }

    private Mono<Answered> ask(String group, MemberStatus member) {
        Mono<Erasure> answer = member.isReachable()
                ? admins.apply(group).erase(member.node())
                : Mono.error(new RaftException.Unavailable(
                        "It does not answer: start it, or remove it and delete its directory"));
        return answer.doOnNext(erasure -> noteMissed(member.node(), erasure))
                .map(erasure ->
                        new Answered(group, member.node(), erasure, null, withRisk(group, member, problemsOf(erasure))))
                .onErrorResume(
                        RaftException.class,
                        failure -> failure instanceof RaftException.Denied
                                ? Mono.error(failure)
                                : Mono.just(new Answered(
                                        group,
                                        member.node(),
                                        null,
                                        failure,
                                        withRisk(group, member, List.of(String.valueOf(failure.getMessage()))))));
    }

    /** A replica that has left its group runs on until the catalog says so, and one that joins may be an old one. */
    private void noteMissed(NodeId host, Erasure erasure) {
        erasure.hostGroups().forEach((group, strays) -> {
            Set<NodeId> members = erased.get(group);
            // The list of all groups may have come from a host that was behind.
            boolean isMissed = scope == Scope.CLUSTER && round == 1 && !groups.contains(group);
            if (strays.isEmpty() && (members == null ? isMissed : !members.contains(host))) {
                missed.add(group);
            }
        });
    }

    private List<String> problemsOf(Erasure erasure) {
        List<String> problems = new ArrayList<>(erasure.leftovers());
        erasure.hostGroups().forEach((group, directories) -> {
            if (scope == Scope.CLUSTER || group.isEmpty() || groups.contains(group)) {
                problems.addAll(directories);
            }
        });
        if (!erasure.hasDroppedChanges()) {
            problems.add("Its release keeps removed data for watches, and in the journal of a host: upgrade it");
        }
        return problems;
    }

    private static List<String> withRisk(String group, MemberStatus member, List<String> problems) {
        List<String> all = new ArrayList<>(problems);
        if (!problems.isEmpty() && ledTerm(member) > 0 && !group.equals(CATALOG)) {
            all.add("It leads, so it may send its files to members that have erased theirs");
        }
        return List.copyOf(all);
    }
}
