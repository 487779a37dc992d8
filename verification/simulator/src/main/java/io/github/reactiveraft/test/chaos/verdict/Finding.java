package io.github.reactiveraft.test.chaos.verdict;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A rule that a run has broken.
 *
 * <p>Whatever else a run throws counts as a finding on safety. So does whatever fails its simulation, because nothing
 * can be judged after that. Code that runs inside the simulation therefore hands a finding on progress or wording to
 * {@link Findings#add}, and does not throw it.
 */
public final class Finding extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final @Nullable KnownLimit limit;

    /** The kinds of rules, the gravest first. */
    public enum Kind {
        /** Data or an answer is wrong, or a member stops without a reason. No such rule has a bound in time. */
        SAFETY,
        /** Something does not happen in time, or a cluster does not come to rest. */
        PROGRESS,
        /** A report, a diagnosis or a member's readiness is wrong. */
        WORDING
    }

    private Finding(Kind kind, String what, @Nullable KnownLimit limit) {
        super(what);
        this.limit = limit;
        this.kind = kind;
    }

    /** Creates a finding on safety. */
    public static Finding safety(String what) {
        return new Finding(Kind.SAFETY, what, null);
    }

    /** Creates a finding on progress. */
    public static Finding progress(String what) {
        return new Finding(Kind.PROGRESS, what, null);
    }

    /** Creates a finding on wording. */
    public static Finding wording(String what) {
        return new Finding(Kind.WORDING, what, null);
    }

    /** Throws a finding on safety unless a rule holds. */
    public static void requireSafety(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw safety(otherwise.get());
        }
    }

    /** Throws a finding on progress unless a rule holds. */
    public static void requireProgress(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw progress(otherwise.get());
        }
    }

    /** Throws a finding on wording unless a rule holds. */
    public static void requireWording(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw wording(otherwise.get());
        }
    }

    /**
     * The same finding as one that a known limit explains, so that it does not fail the run. The caller has tested the
     * limit's condition. A finding on safety is never expected, and stays as it is.
     */
    public Finding expectedAs(KnownLimit known) {
        return kind == Kind.SAFETY ? this : new Finding(kind, String.valueOf(getMessage()), known);
    }

    /** The known limit that explains this finding; empty if it is a violation. */
    public Optional<KnownLimit> limit() {
        return Optional.ofNullable(limit);
    }

    /** The kind of rule that is broken. */
    public Kind kind() {
        return kind;
    }
}
