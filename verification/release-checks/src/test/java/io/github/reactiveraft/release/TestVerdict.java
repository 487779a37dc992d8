package io.github.reactiveraft.release;

import io.github.reactiveraft.release.ListedTest.Reason;
import io.github.reactiveraft.release.TestResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges a run of the released tests, and reports it. */
record TestVerdict(TestPlan plan, List<TestResult> results) {

    private static final int FAILURE_LENGTH = 600;

    /** What fails the check. */
    List<String> problems() {
        List<String> problems = new ArrayList<>();
        plan.qualification().breaks().forEach(complaint -> problems.add("No longer compiles: " + complaint));
        plan.toRun().stream()
                .filter(test -> !hasRun(test) && !test.hasSweeps())
                .forEach(test -> problems.add("Has no results: " + test.name()));
        failures()
                .filter(failure -> !isListed(failure))
                .forEach(failure -> problems.add("Fails, and is not listed: " + describe(failure)));
        for (ListedTest entry : plan.listed()) {
            if (isOutdated(entry)) {
                problems.add("Is listed, but does not fail with these words: " + entry.name() + ": " + entry.words());
            }
            if (entry.reason() == Reason.INTERNALS && !plan.usesInternals(entry.className())) {
                problems.add("Is listed for its internals, but uses only the API: " + entry.name());
            }
        }
        return problems;
    }

    List<String> report() {
        List<String> lines = new ArrayList<>();
        add(lines, "Left out, because they no longer compile:", notCompiling());
        add(lines, "Left out, because they have only sweeps:", names(this::hasOnlySweeps));
        add(lines, "Left out by " + ListedTest.PAGE + ":", names(this::isLeftOutByTheList));
        add(lines, "Skipped by their own conditions:", with(Outcome.SKIPPED).map(TestResult::name));
        add(lines, "Failures of classes that use only the API:", failureNames(false));
        add(lines, "Failures of classes that also use internals:", failureNames(true));
        lines.add(line("", "classes", "of these", "left out:", "", "", "tests", "", ""));
        lines.add(line("module", "run", "only API", "internals", "sweeps", "listed", "passed", "failed", "skipped"));
        plan.classes().stream()
                .map(TestClass::module)
                .distinct()
                .forEach(module -> lines.add(row(module, test -> test.module().equals(module))));
        lines.add(row("all", test -> true));
        return lines;
    }

    /** A test that this machine cannot run says nothing about its entry. */
    private boolean isOutdated(ListedTest entry) {
        return entry.reason() != Reason.NOT_RUN
                && failures().noneMatch(entry::explains)
                && with(Outcome.SKIPPED).noneMatch(entry::isAbout);
    }

    private boolean isListed(TestResult failure) {
        return plan.listed().stream().anyMatch(entry -> entry.explains(failure));
    }

    private boolean hasRun(TestClass test) {
        return results.stream().anyMatch(result -> result.className().equals(test.name()));
    }

    private boolean hasOnlySweeps(TestClass test) {
        return plan.compiles(test) && !plan.isListedAsNotRun(test) && test.hasSweeps() && !hasRun(test);
    }

    private boolean isLeftOutByTheList(TestClass test) {
        return plan.compiles(test) && plan.isListedAsNotRun(test);
    }

    private Stream<TestResult> failures() {
        return with(Outcome.FAILED);
    }

    private Stream<TestResult> with(Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome);
    }

    private String describe(TestResult failure) {
        String text = failure.failure();
        return failure.name()
                + (plan.usesInternals(failure.className()) ? " (its class uses internals): " : ": ")
                + text.substring(0, Math.min(text.length(), FAILURE_LENGTH));
    }

    private Stream<String> notCompiling() {
        return plan.classes().stream()
                .filter(test -> !plan.compiles(test))
                .map(test ->
                        test.name() + ": " + plan.qualification().notCompiling().get(test.file()));
    }

    private Stream<String> names(Predicate<TestClass> condition) {
        return plan.classes().stream().filter(condition).map(TestClass::name);
    }

    private Stream<String> failureNames(boolean withInternals) {
        return failures()
                .filter(failure -> plan.usesInternals(failure.className()) == withInternals)
                .map(failure -> failure.name() + (isListed(failure) ? ": listed" : ": NOT LISTED"));
    }

    private static void add(List<String> lines, String heading, Stream<String> items) {
        List<String> indented =
                items.distinct().sorted().map(item -> "  " + item).toList();
        if (!indented.isEmpty()) {
            lines.add(heading);
            lines.addAll(indented);
            lines.add("");
        }
    }

    private String row(String title, Predicate<TestClass> isInRow) {
        List<String> run = names(isInRow.and(this::hasRun)).toList();
        Predicate<TestResult> isOfRow = result -> run.contains(result.className());
        return line(
                title,
                run.size(),
                run.stream().filter(name -> !plan.usesInternals(name)).count(),
                names(isInRow.and(test -> !plan.compiles(test))).count(),
                names(isInRow.and(this::hasOnlySweeps)).count(),
                names(isInRow.and(this::isLeftOutByTheList)).count(),
                with(Outcome.PASSED).filter(isOfRow).count(),
                with(Outcome.FAILED).filter(isOfRow).count(),
                with(Outcome.SKIPPED).filter(isOfRow).count());
    }

    private static String line(Object... cells) {
        return String.format(Locale.ROOT, "%-26s %7s %8s | %9s %6s %6s | %6s %6s %7s", cells)
                .stripTrailing();
    }
}
