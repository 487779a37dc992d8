package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;

/**
 * Decides whether a test detects a mutant. It does if it fails with the mutant, then passes without it, and then fails
 * with it again, the last two in the same JVM. So neither a broken test, nor what an earlier mutant has left in the
 * JVM, nor a moment in which the machine was busy kills a mutant.
 */
final class TestJudge {

    /** Room for loading classes, beyond a multiple of the recorded cost. */
    private static final Cost MARGIN = new Cost(Duration.ofSeconds(4), Duration.ofSeconds(15));

    private static final int SLOWDOWN = 3;
    private static final int CONTROL_FACTOR = 5;

    private final TestRunner runner;
    private final Set<TestCase> broken;

    enum Kind {
        DETECTS,
        MISSES,
        /** It fails without the mutant too, or was ended from outside. */
        NO_VERDICT
    }

    record Judgement(Kind kind, String detail) {}

    /** The set collects the broken tests of all jobs, which do not run again. */
    TestJudge(TestRunner runner, Set<TestCase> broken) {
        this.runner = runner;
        this.broken = broken;
    }

    Judgement judge(Mutant mutant, TestCase test) throws IOException, InterruptedException {
        if (broken.contains(test)) {
            return new Judgement(Kind.NO_VERDICT, "");
        }
        Cost limit = test.cost().times(SLOWDOWN).plus(MARGIN);
        Outcome first = runner.runWith(mutant, test, limit);
        if (first.hasPassed()) {
            return new Judgement(Kind.MISSES, "");
        }
        Outcome control = runner.runWithout(test, limit.times(CONTROL_FACTOR));
        if (!control.hasPassed() && first.isAnswer()) {
            // The JVM has run mutants, which may have damaged it.
            runner.discard(test.suite().module());
            control = runner.runWithout(test, limit.times(CONTROL_FACTOR));
        }
        if (!control.hasPassed()) {
            broken.add(test);
            return new Judgement(Kind.NO_VERDICT, control.detail());
        }
        // The control shows how slow the machine is now.
        Outcome second = runner.runWith(mutant, test, limit.max(control.cost().times(SLOWDOWN)));
        if (second.kind() == Outcome.Kind.CRASHED && first.kind() != Outcome.Kind.CRASHED) {
            return new Judgement(Kind.NO_VERDICT, second.detail());
        }
        return new Judgement(second.hasPassed() ? Kind.MISSES : Kind.DETECTS, second.detail());
    }
}
