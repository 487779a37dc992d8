package io.github.reactiveraft.api.session;

import static io.github.reactiveraft.api.session.Fields.escape;
import static io.github.reactiveraft.api.session.Fields.unescape;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Health.Readiness;
import io.github.reactiveraft.api.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One thing that is wrong. The parts of a node or a host report these, and {@link Problems} lists them under their
 * causes. See docs/internals/adr/0066-problems-are-records.md.
 *
 * @param readiness what it makes of the readiness of its reporter; {@code READY} if it has no effect on that
 * @param isLive false if it fails the liveness probe of its reporter
 * @param suspects the members whose problems may be its cause, beside the member that it is about
 */
public record Problem(
        ProblemCode code,
        Subject subject,
        Severity severity,
        Readiness readiness,
        boolean isLive,
        List<NodeId> suspects,
        Wording wording) {

    /** The first field of a problem's line in a report or a placement. */
    public static final String LINE = "problem";

    /** The worst comes first. */
    public enum Severity {
        /** A group does not serve. */
        OUTAGE,
        ERROR,
        /** It is worth a look, and fails no command. */
        WARNING
    }

    /**
     * What a problem is about.
     *
     * @param group null for a whole host or cluster
     * @param member null for a whole group or cluster
     * @param reporter the member whose replica or host has found it; null if it follows from the placement
     */
    public record Subject(
            @Nullable String group,
            @Nullable NodeId member,
            @Nullable NodeId reporter) {

        /** Whether others say this of the member, which knows its own state better. */
        public boolean isHearsay() {
            return member != null && !member.equals(reporter);
        }
    }

    /**
     * The parts of a sentence, which a diagnosis joins with those of other members.
     *
     * @param who null for the reporter itself; empty if the predicate is the whole sentence
     * @param predicate begins with a verb in the singular, or with {@link #HAS}
     * @param remedy may be empty; {@code %s} stands for the names of the members
     */
    public record Wording(@Nullable String who, String predicate, String remedy) {

        /** Stands for "has" or "have" at the start of a predicate that several members can share in one clause. */
        public static final String HAS = "%has";

        public static Wording whole(String sentence) {
            return new Wording("", sentence, "");
        }

        public boolean isWhole() {
            return "".equals(who);
        }

        /** Whether the predicate can also be said of several members. */
        public boolean hasPlural() {
            return predicate.startsWith(HAS);
        }

        public String predicateFor(int memberCount) {
            return hasPlural() ? (memberCount == 1 ? "has" : "have") + predicate.substring(HAS.length()) : predicate;
        }

        /** The end of the sentence. */
        public String remedyFor(String members) {
            return remedy.isEmpty() ? "" : ": " + remedy.replace("%s", members);
        }
    }

    /** One with the usual severity of its code, and without an effect on the probes. */
    public static Problem of(ProblemCode code, Subject subject, Wording wording) {
        return new Problem(code, subject, code.severity, Readiness.READY, true, List.of(), wording);
    }

    /** A problem without a reporter, with the usual severity of its code. */
    public static Problem of(ProblemCode code, @Nullable String group, @Nullable NodeId member, String sentence) {
        return of(code, new Subject(group, member, null), Wording.whole(sentence));
    }

    /** One for each member that the diagnosis names, or else for its reporter; none if it is healthy. */
    public static List<Problem> of(Diagnosis diagnosis, String group, @Nullable NodeId reporter) {
        Stream<@Nullable NodeId> members =
                diagnosis.members().isEmpty() ? Stream.of(reporter) : diagnosis.members().stream();
        return members.filter(member -> !diagnosis.isHealthy())
                .map(member -> of(
                        ProblemCode.named(diagnosis.cause().name()),
                        new Subject(group, member, reporter),
                        Wording.whole(diagnosis.sentence())))
                .toList();
    }

    public @Nullable String group() {
        return subject.group();
    }

    public @Nullable NodeId member() {
        return subject.member();
    }

    public boolean affectsProbes() {
        return readiness != Readiness.READY || !isLive;
    }

    public Problem with(Severity other) {
        return new Problem(code, subject, other, readiness, isLive, suspects, wording);
    }

    /** The same problem about another subject. Its sentence does not change. */
    public Problem with(Subject other) {
        return new Problem(code, other, severity, readiness, isLive, suspects, Wording.whole(sentence()));
    }

    /** The same problem with another code and sentence, for a caller that knows more than its reporter did. */
    public Problem as(ProblemCode other, String sentence) {
        return new Problem(other, subject, severity, readiness, isLive, suspects, Wording.whole(sentence));
    }

    public Problem withProbes(Readiness ofReadiness, boolean ofLiveness) {
        return new Problem(code, subject, severity, ofReadiness, ofLiveness, suspects, wording);
    }

    public Problem suspecting(Collection<NodeId> members) {
        return new Problem(code, subject, severity, readiness, isLive, List.copyOf(members), wording);
    }

    /** What is wrong, and what to do. */
    public String sentence() {
        if (wording.isWhole()) {
            return wording.predicate();
        }
        return subject.reporter() + (wording.who() == null ? "" : " reports that " + wording.who()) + " "
                + wording.predicateFor(1) + wording.remedyFor(String.valueOf(member()));
    }

    /** The sentence for somebody who looks at many groups. */
    public String sentenceWithGroup() {
        return group() == null || subject.reporter() == null
                ? sentence()
                : "Group " + group() + " on " + subject.reporter() + ": " + sentence();
    }

    public String encode() {
        return Fields.line(
                LINE,
                code,
                Optional.ofNullable(group()).map(Fields::escape),
                Optional.ofNullable(member()),
                Optional.ofNullable(subject.reporter()),
                severity,
                readiness,
                isLive,
                suspects,
                escape(sentence()));
    }

    /** Reads what follows {@link #LINE}. Throws {@link IllegalArgumentException}. */
    public static Problem decode(Fields in) {
        return new Problem(
                ProblemCode.named(in.text()),
                new Subject(
                        in.optional().map(Fields::unescape).orElse(null),
                        in.optional().map(NodeId::of).orElse(null),
                        in.optional().map(NodeId::of).orElse(null)),
                Severity.valueOf(in.text()),
                Readiness.valueOf(in.text()),
                in.flag(),
                List.copyOf(in.hosts()),
                Wording.whole(unescape(in.text())));
    }
}
