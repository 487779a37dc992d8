package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.session.Problem.Severity;
import io.github.reactiveraft.api.session.ProblemCode.Depth;
import io.github.reactiveraft.api.session.ProblemCode.Unit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists problems under their causes, and sorts them. Health, diagnoses, exit codes and the page show the result. */
public final class Problems {

    private static final List<Readiness> WORST_FIRST =
            List.of(Readiness.STOPPED, Readiness.DEGRADED, Readiness.STARTING, Readiness.CATCHING_UP, Readiness.READY);

    private static final Comparator<Problem> CAUSES_FIRST = Comparator.comparing((Problem one) -> one.code().depth)
            .thenComparing(one -> one.subject().isHearsay());

    /** The one order of precedence. */
    private static final Comparator<Tree> PRECEDENCE = Comparator.comparing(Tree::severity)
            .thenComparing(tree -> tree.all().noneMatch(Problem::affectsProbes))
            .thenComparing(tree -> tree.cause().code());

    /** With more problems of one code, they are all listed as one, so that they push no other cause out of sight. */
    private static final int MAX_ALIKE = 5;

    private final Set<ProblemCode> frequent = new HashSet<>();
    private final Map<List<?>, Tree> trees = new LinkedHashMap<>();
    private final Set<List<?>> seen = new HashSet<>();

    /** By member and group, or by member and null for all groups. */
    private final Map<List<?>, Obstacle> obstacles = new HashMap<>();

    /**
     * A problem that no other one explains.
     *
     * @param consequences what it explains, and its repetitions in other groups or on other members; the worst first
     */
    public record Tree(Problem cause, List<Problem> consequences) {

        public Stream<Problem> all() {
            return Stream.concat(Stream.of(cause), consequences.stream());
        }

        public Severity severity() {
            return consequences.isEmpty()
                            || cause.severity().compareTo(consequences.get(0).severity()) < 0
                    ? cause.severity()
                    : consequences.get(0).severity();
        }
    }

    private record Obstacle(Problem problem, Tree tree) {}

    private Problems() {}

    /** Among problems that say the same, the first one is kept. Takes linear time, apart from sorting. */
    public static List<Tree> arrange(Collection<Problem> found) {
        Problems problems = new Problems();
        found.stream()
                .filter(one -> one.code().unit == Unit.GROUP || one.code().unit == Unit.TASK)
                .collect(Collectors.groupingBy(Problem::code, Collectors.mapping(Problems::unitOf, Collectors.toSet())))
                .forEach((code, units) -> {
                    if (units.size() > MAX_ALIKE) {
                        problems.frequent.add(code);
                    }
                });
        found.stream().sorted(CAUSES_FIRST.thenComparing(Problem::code)).forEach(problems::add);
        Comparator<Problem> worstFirst = Comparator.comparing(Problem::severity).thenComparing(Problem::code);
        return problems.trees.values().stream()
                .map(tree -> new Tree(
                        tree.cause(),
                        tree.consequences().stream().sorted(worstFirst).toList()))
                .sorted(PRECEDENCE)
                .toList();
    }

    /**
     * The health of the member that has these problems.
     *
     * @param reason gets the problem that decides it, or else the first one, if there is any
     */
    public static Health health(List<Problem> sorted, Function<Optional<Problem>, String> reason) {
        Comparator<Problem> leastReady = Comparator.comparingInt(one -> WORST_FIRST.indexOf(one.readiness()));
        return new Health(
                sorted.stream().min(leastReady).map(Problem::readiness).orElse(Readiness.READY),
                sorted.stream().allMatch(Problem::isLive),
                reason.apply(sorted.stream()
                        .min(Comparator.comparing(Problem::isLive).thenComparing(leastReady))));
    }

    private void add(Problem problem) {
        ProblemCode code = problem.code();
        if (!seen.add(key(code, problem.group(), problem.member(), code.unit == Unit.TASK ? problem.sentence() : ""))) {
            return;
        }
        List<Obstacle> causes = Stream.concat(Stream.ofNullable(problem.member()), problem.suspects().stream())
                .flatMap(member -> causeOf(problem, member).stream())
                .toList();
        if (causes.isEmpty()) {
            addAsCause(problem);
        } else if (!code.isSilence()) {
            // A silence with a known cause is left out, because its advice to start the member would be wrong.
            Set<Problem> listedUnder = new HashSet<>();
            boolean hasRealCause =
                    causes.stream().anyMatch(cause -> cause.problem().severity() != Severity.WARNING);
            causes.stream()
                    .filter(cause -> !hasRealCause || cause.problem().severity() != Severity.WARNING)
                    .map(Obstacle::tree)
                    .filter(tree -> listedUnder.add(tree.cause()))
                    .forEach(tree -> tree.consequences().add(problem));
        }
    }

    private Optional<Obstacle> causeOf(Problem problem, NodeId member) {
        return Stream.of(obstacles.get(key(member, problem.group())), obstacles.get(key(member, null)))
                .filter(Objects::nonNull)
                .filter(known -> problem.code().depth != Depth.ALONE
                        && (CAUSES_FIRST.compare(known.problem(), problem) < 0
                                || (known.problem().group() == null
                                        && known.problem().code().isSilence()
                                        && problem.code().isSilence())))
                .min(Comparator.comparing(Obstacle::problem, CAUSES_FIRST));
    }

    private void addAsCause(Problem problem) {
        ProblemCode code = problem.code();
        String unit = frequent.contains(code) ? "" : unitOf(problem);
        Tree tree = trees.computeIfAbsent(key(code, unit), first -> new Tree(problem, new ArrayList<>()));
        if (!tree.cause().equals(problem)) {
            tree.consequences().add(problem);
        }
        if (code.isObstacle()) {
            obstacles.putIfAbsent(
                    key(problem.member(), code.unit == Unit.MACHINE ? null : problem.group()),
                    new Obstacle(problem, tree));
        }
    }

    private static String unitOf(Problem problem) {
        return switch (problem.code().unit) {
            case MACHINE, MEMBER -> String.valueOf(problem.member());
            case GROUP -> String.valueOf(problem.group()).replaceFirst("[.].*", "");
            case CLUSTER -> "";
            case TASK -> problem.sentence();
        };
    }

    private static List<?> key(@Nullable Object... parts) {
        return Arrays.asList(parts);
    }
}
