package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.Problem.Wording;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.Problems;
import io.github.reactiveraft.api.session.Problems.Tree;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The problems of a node at one moment, and the diagnosis and the health that follow from them. Immutable. */
public final class NodeProblems {

    private static final Set<ProblemCode> TASKS =
            EnumSet.of(ProblemCode.TASK_FAILING, ProblemCode.NO_SPACE, ProblemCode.HEAP_FULL);

    /** Restarts may repair these, and a rolling restart waits for healthy diagnoses. So only the sentence has them. */
    private static final Set<ProblemCode> MENTIONED = EnumSet.of(
            ProblemCode.QUOTA_FULL, ProblemCode.HANDLER_DISABLED, ProblemCode.SLOW_MEMBER, ProblemCode.LONG_WAIT);

    private final NodeFacts facts;
    private final List<Problem> all;
    private final Supplier<Stream<Problem>> earlyWarnings;

    NodeProblems(NodeFacts facts, List<Problem> all) {
        this(facts, all, Stream::empty);
    }

    /** @param earlyWarnings those of the whole process, which only the sentence of a healthy diagnosis has */
    NodeProblems(NodeFacts facts, List<Problem> all, Supplier<Stream<Problem>> earlyWarnings) {
        this.earlyWarnings = earlyWarnings;
        this.facts = facts;
        this.all = List.copyOf(all);
    }

    public List<Problem> all() {
        return all;
    }

    /** The first cause, with all members that have it, and with the failing tasks. */
    public Diagnosis diagnosis() {
        return diagnosis(first(any -> true));
    }

    /** For a report, which lists the tasks beside it. */
    public Diagnosis diagnosisWithoutTasks() {
        return named(first(code -> !TASKS.contains(code)));
    }

    public Health health() {
        Optional<Tree> first = first(any -> true);
        List<Problem> sorted =
                Stream.concat(first.stream().flatMap(Tree::all), all.stream()).toList();
        return Problems.health(
                sorted,
                decisive -> decisive.filter(Problem::affectsProbes)
                        .filter(problem -> !problem.code().isLackOfLeader()
                                && !first.map(Tree::cause).equals(Optional.of(problem)))
                        .map(Problem::sentence)
                        .orElseGet(() -> diagnosis(first).sentence()));
    }

    private Optional<Tree> first(Predicate<ProblemCode> isWanted) {
        return Problems.arrange(all.stream()
                        .filter(problem -> problem.code().cause() != Cause.HEALTHY
                                && !MENTIONED.contains(problem.code())
                                && isWanted.test(problem.code()))
                        .toList())
                .stream()
                .findFirst();
    }

    private Diagnosis diagnosis(Optional<Tree> first) {
        Diagnosis named = named(first);
        String besides = all.stream()
                .filter(problem -> TASKS.contains(problem.code())
                        && !problem.equals(first.orElseThrow().cause()))
                .map(task -> ". Besides, " + task.sentence())
                .collect(Collectors.joining());
        return new Diagnosis(named.cause(), named.members(), named.sentence() + besides);
    }

    private Diagnosis named(Optional<Tree> first) {
        if (first.isEmpty()) {
            List<Problem> mentioned = all.stream()
                    .filter(problem -> MENTIONED.contains(problem.code()))
                    .toList();
            Stream<Problem> own = mentioned.stream()
                    .filter(problem -> problem.equals(mentioned.get(0)) || problem.code() == ProblemCode.LONG_WAIT);
            String rest = Stream.concat(own, earlyWarnings.get())
                    .map(problem -> ". " + problem.sentence())
                    .reduce(String::concat)
                    .orElse(", and nothing is wrong");
            return new Diagnosis(Cause.HEALTHY, List.of(), facts.situation() + rest);
        }
        Problem cause = first.get().cause();
        ProblemCode code = cause.code();
        if (cause.wording().isWhole() || code.isLackOfLeader()) {
            Stream<Problem> same =
                    all.stream().filter(problem -> problem.wording().equals(cause.wording()));
            return new Diagnosis(
                    code.cause(),
                    code == ProblemCode.ELECTION ? List.of() : DiagnosisRules.membersOf(same),
                    cause.sentence());
        }
        if (code == ProblemCode.CHANGING_MEMBERS) {
            return new Diagnosis(code.cause(), cause.suspects(), facts.situation() + ", and " + clause(List.of(cause)));
        }
        return joined(first.get());
    }

    /** Names a cause with all who have it, and who else has to be seen to for a majority. */
    private Diagnosis joined(Tree tree) {
        Optional<Problem> result = tree.consequences().stream()
                .filter(problem -> problem.code().isLackOfLeader() || problem.code() == ProblemCode.CHANGING_MEMBERS)
                .findFirst();
        Stream<Problem> others = all.stream()
                .filter(problem -> problem.code() == tree.cause().code()
                        && !problem.wording().isWhole()
                        && !Objects.equals(problem.member(), tree.cause().member())
                        && result.map(one -> one.suspects().contains(problem.member()))
                                .orElse(true));
        List<Problem> same = Stream.concat(Stream.of(tree.cause()), others).toList();
        List<NodeId> members = DiagnosisRules.membersOf(same.stream());
        List<NodeId> rest = DiagnosisRules.membersOf(
                all.stream().filter(problem -> problem.code().isObstacle() && !members.contains(problem.member())));
        boolean isEnough =
                rest.isEmpty() || facts.hasLeader() || facts.quorum().isReached(node -> !rest.contains(node));
        return new Diagnosis(
                tree.cause().code().cause(),
                members,
                situation(result) + clause(same) + (isEnough ? "" : "; then see to " + DiagnosisPhrases.list(rest)));
    }

    private String situation(Optional<Problem> result) {
        if (!facts.hasLeader()) {
            return facts.self() + " has no leader, " + (result.isPresent() ? "because " : "and ");
        }
        return facts.situation() + ", but "
                + result.filter(problem -> problem.code() == ProblemCode.CHANGING_MEMBERS)
                        .map(change -> change.wording().who() + " waits, because ")
                        .orElse("");
    }

    /** Joins those that share a predicate with a plural, and ends with the remedy of the first for all of them. */
    private static String clause(List<Problem> problems) {
        Map<Object, List<Wording>> alike = problems.stream()
                .map(Problem::wording)
                .collect(Collectors.groupingBy(
                        one -> one.hasPlural() ? one.predicate() : one, LinkedHashMap::new, Collectors.toList()));
        String members = DiagnosisPhrases.list(DiagnosisRules.membersOf(problems.stream()));
        return alike.values().stream()
                .map(same -> DiagnosisPhrases.list(same.stream()
                                .map(one -> Objects.requireNonNullElse(one.who(), "it"))
                                .toList())
                        + " " + same.get(0).predicateFor(same.size()))
                .collect(Collectors.joining(
                        ", and ", "", problems.get(0).wording().remedyFor(members)));
    }
}
