package io.github.reactiveraft.release;

import io.github.reactiveraft.release.ListedTest.Reason;
import java.util.List;

/**
 * What becomes of the released test classes.
 *
 * @param classes those that were asked for
 * @param listed the entries about those classes
 */
record TestPlan(List<TestClass> classes, Qualification qualification, List<ListedTest> listed) {

    /** The classes that some words name, or all if there are no words. */
    static List<TestClass> select(List<TestClass> all, List<String> words) {
        for (String word : words) {
            if (all.stream().noneMatch(test -> test.isSelectedBy(word))) {
                throw new IllegalArgumentException("The release has no module or test class " + word);
            }
        }
        return all.stream()
                .filter(test -> words.isEmpty() || words.stream().anyMatch(test::isSelectedBy))
                .toList();
    }

    /** The entries about the selected classes. Each of the others must be about a class of the release too. */
    static List<ListedTest> entriesAbout(List<TestClass> selected, List<TestClass> all, List<ListedTest> entries) {
        for (ListedTest entry : entries) {
            if (!hasClassOf(entry, all)) {
                throw new IllegalArgumentException("The release has no test class " + entry.className());
            }
        }
        return entries.stream().filter(entry -> hasClassOf(entry, selected)).toList();
    }

    List<TestClass> toRun() {
        return classes.stream()
                .filter(test -> compiles(test) && !isListedAsNotRun(test))
                .toList();
    }

    boolean compiles(TestClass test) {
        return !qualification.notCompiling().containsKey(test.file());
    }

    boolean isListedAsNotRun(TestClass test) {
        return listed.stream()
                .anyMatch(entry ->
                        entry.reason() == Reason.NOT_RUN && entry.className().equals(test.name()));
    }

    boolean usesInternals(String className) {
        return classes.stream()
                .anyMatch(test -> test.name().equals(className) && qualification.usesInternals(test.file()));
    }

    private static boolean hasClassOf(ListedTest entry, List<TestClass> classes) {
        return classes.stream().anyMatch(test -> test.name().equals(entry.className()));
    }
}
