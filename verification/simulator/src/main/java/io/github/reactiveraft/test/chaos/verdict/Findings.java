package io.github.reactiveraft.test.chaos.verdict;

import io.github.reactiveraft.test.history.Verdict;
import io.github.reactiveraft.test.sim.Simulation;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects what one run finds. A finding on safety ends the run. One on progress or wording ends only its phase, so
 * that safety is still judged. Only the simulation's thread may use it.
 */
public final class Findings {

    private final Simulation simulation;
    private final SortedMap<Finding.Kind, Noted> firsts = new TreeMap<>();
    private final SortedSet<KnownLimit> expected = new TreeSet<>();
    private Optional<String> doubt = Optional.empty();

    private record Noted(String what, String logLines) {}

    /** Starts with nothing. */
    public Findings(Simulation simulation) {
        this.simulation = simulation;
    }

    /**
     * Runs a whole run, and returns its verdicts.
     *
     * @param reproduction how to repeat it, for people: best the command line
     */
    public Verdicts judge(String reproduction, Runnable run) {
        try {
            check(run);
        } catch (RuntimeException | AssertionError failure) {
            simulation.fail(failure);
        } finally {
            simulation.endPoolTasks();
        }
        SortedMap<Finding.Kind, String> violations = new TreeMap<>();
        firsts.forEach((kind, first) ->
                violations.put(kind, first.what() + "; to repeat: " + reproduction + first.logLines()));
        simulation
                .failure()
                .ifPresent(failure -> violations.put(Finding.Kind.SAFETY, String.valueOf(failure.getMessage())));
        return new Verdicts(violations, expected, doubt);
    }

    /**
     * Runs a phase, and notes the finding on progress or wording that it throws. Anything else is thrown on.
     *
     * @return whether the phase has run to its end
     */
    public boolean check(Runnable phase) {
        try {
            phase.run();
            return true;
        } catch (Finding finding) {
            if (finding.kind() == Finding.Kind.SAFETY) {
                throw finding;
            }
            add(finding);
            return false;
        }
    }

    /** Notes a finding, also from inside the simulation. One on safety fails the simulation. */
    public void add(Finding finding) {
        if (finding.kind() == Finding.Kind.SAFETY) {
            simulation.fail(finding);
        } else if (finding.limit().isPresent()) {
            if (expected.add(finding.limit().get())) {
                simulation.note("The known limit " + finding.limit().get() + ": " + finding.getMessage());
            }
        } else if (!firsts.containsKey(finding.kind())) {
            simulation.note("A finding on " + finding.kind() + ": " + finding.getMessage());
            String what = "Seed " + simulation.seed() + " at " + simulation.elapsed() + ": " + finding.getMessage();
            firsts.put(finding.kind(), new Noted(what, simulation.lastLogLines()));
        }
    }

    /** Notes a finding that a known limit explains, see {@link Finding#expectedAs}. */
    public void expect(KnownLimit limit, Finding finding) {
        add(finding.expectedAs(limit));
    }

    /** Whether the run has met this known limit so far. */
    public boolean hasMet(KnownLimit limit) {
        return expected.contains(limit);
    }

    /** Notes that safety could not be judged completely, which fails a sweep too. */
    public void doubt(String why) {
        doubt = doubt.or(() -> Optional.of(why));
    }

    /** Throws a finding on safety if a history is not linearizable, and notes a doubt if the checker has given up. */
    public void requireLinearizable(String whose, Verdict verdict) {
        Finding.requireSafety(
                !(verdict instanceof Verdict.Violated), () -> "Not linearizable: " + whose + ": " + verdict);
        if (!verdict.isLinearizable()) {
            doubt(whose + ": " + verdict);
        }
    }
}
