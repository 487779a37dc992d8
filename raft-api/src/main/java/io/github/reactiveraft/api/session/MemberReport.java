package io.github.reactiveraft.api.session;

import static io.github.reactiveraft.api.session.Fields.escape;
import static io.github.reactiveraft.api.session.Fields.unescape;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.internal.compat.UnmarkedServices;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What one node or host says of itself and of its replicas; {@code docs/reference/protocol.md} has its form as text. A
 * number is -1 if it is not known.
 *
 * @param maxLevel the highest feature level that its release and its settings allow
 * @param problems those of a host that are not of one of its running replicas
 * @param hasCodes false if the member, or the one that has passed its report on, runs 0.5. Then the problems are only
 *     those of the diagnoses
 */
public record MemberReport(
        NodeId node,
        String release,
        int maxLevel,
        long freeBytes,
        long totalBytes,
        List<Replica> replicas,
        List<Problem> problems,
        boolean hasCodes) {

    public static final String RELEASE = LibraryFeature.RELEASES.get(LibraryFeature.RELEASES.size() - 1);

    /** The last release that lacks the latest feature level. */
    public static final String PREVIOUS_RELEASE = LibraryFeature.lastReleaseBelowLatestLevel();

    /** The highest feature level of this release. */
    public static final int LATEST_LEVEL = LibraryFeature.LATEST_LEVEL;

    /** Stands for the release of a member that gives no report. */
    public static final String WITHOUT_REPORTS = "before 0.5";

    /** A gateway or an admin that can ask for reports. */
    public interface Source {

        /**
         * The reports of all members that answer. If the group is the catalog, they have all replicas of their hosts.
         *
         * @param through the member that asks the others; null for any
         */
        Mono<List<MemberReport>> reports(@Nullable NodeId through);
    }

    /**
     * One replica.
     *
     * @param level the lowest feature level that has all which is in force
     * @param diagnosis for readers of 0.5; without the failing tasks
     * @param failingTasks for those readers too
     * @param figures see {@link io.github.reactiveraft.api.StateMachine#figures}
     */
    public record Replica(
            String group,
            Role role,
            long commitIndex,
            long lastApplied,
            long diskBytes,
            int level,
            int versionInForce,
            int understoodVersion,
            Diagnosis diagnosis,
            List<String> failingTasks,
            SortedMap<String, Long> figures,
            List<Problem> problems,
            boolean runsService) {

        /** Whether it is ready, and so has a recent state, and has told all of its figures. */
        public boolean isCurrent() {
            return problems.isEmpty()
                    ? diagnosis.isHealthy() || role == Role.LEADER
                    : problems.stream().noneMatch(one -> one.affectsProbes() || one.code() == ProblemCode.NO_REPORT);
        }
    }

    /** Asks a {@link Source}. Anything else, such as a host without a replica of the group, is unavailable. */
    public static Mono<List<MemberReport>> from(Object source, @Nullable NodeId through) {
        return source instanceof Source known
                ? known.reports(through)
                : Mono.error(new RaftException.Unavailable("This node gives no report of that group: ask another one"));
    }

    /** Of a member that answers, but does not know the question. */
    public static MemberReport ofOlderRelease(NodeId node) {
        return new MemberReport(node, WITHOUT_REPORTS, -1, -1, -1, List.of(), List.of(), false);
    }

    /** Those of the member and of its replicas. */
    public Stream<Problem> allProblems() {
        return Stream.concat(
                problems.stream(),
                replicas.stream().flatMap(replica -> hasCodes ? replica.problems().stream() : withoutCodes(replica)));
    }

    private Stream<Problem> withoutCodes(Replica replica) {
        Problem.Subject subject = new Problem.Subject(replica.group(), node, node);
        return Stream.concat(
                Problem.of(replica.diagnosis(), replica.group(), node).stream(),
                replica.failingTasks().stream()
                        .map(task ->
                                Problem.of(ProblemCode.TASK_FAILING, subject, new Problem.Wording(null, task, ""))));
    }

    public static String encode(List<MemberReport> reports) {
        StringJoiner lines = new StringJoiner("\n");
        for (MemberReport member : reports) {
            for (Replica one : member.replicas()) {
                one.problems().forEach(problem -> lines.add(problem.encode()));
                lines.add(Fields.line(
                        "replica",
                        escape(one.group()),
                        one.role(),
                        one.commitIndex(),
                        one.lastApplied(),
                        one.diskBytes(),
                        one.level(),
                        one.versionInForce(),
                        one.understoodVersion(),
                        one.diagnosis().cause(),
                        one.diagnosis().members(),
                        escape(one.diagnosis().sentence()),
                        one.failingTasks().stream().map(Fields::escape).toList(),
                        one.figures().entrySet().stream()
                                .map(figure -> escape(figure.getKey()) + "=" + figure.getValue())
                                .toList(),
                        one.runsService()));
            }
            member.problems().forEach(problem -> lines.add(problem.encode()));
            lines.add(Fields.line(
                    "member",
                    member.node(),
                    escape(member.release()),
                    member.maxLevel(),
                    member.freeBytes(),
                    member.totalBytes(),
                    member.hasCodes()));
        }
        return lines.toString();
    }

    /** Ignores the lines and trailing fields of later releases. Throws {@link IllegalArgumentException}. */
    public static List<MemberReport> decode(String text) {
        List<MemberReport> reports = new ArrayList<>();
        List<Replica> replicas = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        text.lines().map(Fields::new).forEach(in -> {
            String type = in.text();
            if (type.equals(Problem.LINE)) {
                problems.add(Problem.decode(in));
            } else if (type.equals("replica")) {
                replicas.add(replica(in, List.copyOf(problems)));
                problems.clear();
            } else if (type.equals("member")) {
                reports.add(new MemberReport(
                        in.host(),
                        unescape(in.text()),
                        (int) in.number(),
                        in.number(),
                        in.number(),
                        List.copyOf(replicas),
                        List.copyOf(problems),
                        in.hasMore() && in.flag()));
                problems.clear();
                replicas.clear();
            }
        });
        return reports;
    }

    private static Replica replica(Fields in, List<Problem> problems) {
        SortedMap<String, Long> figures = new TreeMap<>();
        return new Replica(
                unescape(in.text()),
                Role.valueOf(in.text()),
                in.number(),
                in.number(),
                in.number(),
                (int) in.number(),
                (int) in.number(),
                (int) in.number(),
                new Diagnosis(Diagnosis.Cause.valueOf(in.text()), List.copyOf(in.hosts()), unescape(in.text())),
                List.copyOf(in.set(Fields::unescape)),
                readFigures(in, figures),
                problems,
                in.hasMore() ? in.flag() : UnmarkedServices.isService(figures));
    }

    private static SortedMap<String, Long> readFigures(Fields in, SortedMap<String, Long> figures) {
        for (String pair : in.<String>set(text -> text)) {
            Fields figure = new Fields(pair.replace('=', ' '));
            figures.put(unescape(figure.text()), figure.number());
        }
        return Collections.unmodifiableSortedMap(figures);
    }
}
