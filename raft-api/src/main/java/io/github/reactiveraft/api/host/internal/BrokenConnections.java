package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Subject;
import io.github.reactiveraft.api.session.ProblemCode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Each end of a broken connection blames the other, or takes it for dead. This makes both name the same member. */
final class BrokenConnections {

    private BrokenConnections() {}

    /**
     * Makes each problem with a connection name the same one of its two ends: the member that has more broken
     * connections, or else the one that is not ready. If a member gives no report, it may be dead, so the problems
     * about it keep naming it.
     *
     * @param told the problems as the members have reported them
     * @param runs whether a member's replica of a group has given a report
     */
    static List<Problem> blamed(List<Problem> told, BiPredicate<NodeId, String> runs) {
        Set<NodeId> unready = reporters(told, Problem::affectsProbes);
        Set<NodeId> atFault = reporters(
                told, problem -> problem.code().isFault() && !problem.subject().isHearsay());
        List<Problem> all = told.stream()
                .map(problem -> problem.code().isSilence()
                                && runs.test(problem.member(), problem.group())
                                && !atFault.contains(problem.member())
                        ? asConnection(problem)
                        : problem)
                .toList();
        Map<NodeId, Set<NodeId>> cutFrom = new HashMap<>();
        all.stream().filter(BrokenConnections::isBetweenTwo).forEach(problem -> {
            NodeId reporter = problem.subject().reporter();
            cutFrom.computeIfAbsent(problem.member(), first -> new HashSet<>()).add(reporter);
            cutFrom.computeIfAbsent(reporter, first -> new HashSet<>()).add(problem.member());
        });
        Comparator<NodeId> blame = Comparator.comparingInt(
                        (NodeId end) -> cutFrom.getOrDefault(end, Set.of()).size())
                .thenComparing(unready::contains)
                .thenComparing(Comparator.naturalOrder());
        return all.stream()
                .map(problem -> {
                    if (problem.code() == ProblemCode.ON_PROBATION) {
                        // Suspect the members that it is cut off from, as the broken link may be blamed on them.
                        return problem.suspecting(cutFrom.getOrDefault(problem.member(), Set.of()).stream()
                                .sorted()
                                .toList());
                    }
                    NodeId reporter = problem.subject().reporter();
                    boolean isReporterToBlame = isBetweenTwo(problem)
                            && runs.test(problem.member(), problem.group())
                            && blame.compare(reporter, problem.member()) > 0;
                    return isReporterToBlame ? problem.with(new Subject(problem.group(), reporter, reporter)) : problem;
                })
                .toList();
    }

    private static Set<NodeId> reporters(List<Problem> told, Predicate<Problem> filter) {
        return told.stream()
                .filter(filter)
                .map(problem -> problem.subject().reporter())
                .collect(Collectors.toSet());
    }

    private static boolean isBetweenTwo(Problem problem) {
        return problem.code() == ProblemCode.ONE_WAY && problem.subject().isHearsay();
    }

    private static Problem asConnection(Problem silence) {
        return silence.as(
                ProblemCode.ONE_WAY,
                silence.member() + " runs, but does not answer "
                        + silence.subject().reporter() + ": check the network between them, and their addresses");
    }
}
