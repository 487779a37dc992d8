package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.CleanupHook;
import io.github.reactiveraft.release.TestCompiler.Complaint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The tests of the last release pass with the present code, as they were released. The property {@code released.tests}
 * may name modules and classes, separated by commas. {@code released-tests.md} has the rules and the exceptions.
 */
@Tag("sweep")
class ReleasedTestsIT {

    /** It is kept after the run, with Maven's output and the reports. */
    private static final Path DIRECTORY = Path.of("target", "released-tests").toAbsolutePath();

    @Test
    void testsOfTheLastReleasePassUnedited() throws IOException {
        CleanupHook.delete(DIRECTORY);
        assertThat(DIRECTORY).doesNotExist();
        ReleasedCheckout released = ReleasedCheckout.of(Release.LAST, DIRECTORY.resolve("released"));
        List<TestClass> all = released.testClasses();
        assertThat(all).extracting(TestClass::name).isNotEmpty().doesNotHaveDuplicates();
        List<TestClass> selected = TestPlan.select(all, selection());
        List<ListedTest> listed =
                TestPlan.entriesAbout(selected, all, ListedTest.parse(Files.readString(ListedTest.PAGE)));
        List<String> modules =
                selected.stream().map(TestClass::module).distinct().toList();

        MixedCheckout mixed = MixedCheckout.build(DIRECTORY.resolve("mixed"), modules);
        Set<String> withTests = new LinkedHashSet<>(modules);
        for (String module : modules) {
            withTests.addAll(modulesWithFixturesFor(module, mixed));
        }
        Qualification qualification = qualify(withTests, released, mixed);
        mixed.addTests(Release.LAST, withTests, qualification.notCompiling().keySet());
        TestPlan plan = new TestPlan(selected, qualification, listed);
        TestVerdict verdict = new TestVerdict(plan, mixed.run(plan.toRun()));

        Files.write(DIRECTORY.resolve("report.txt"), verdict.report());
        verdict.report().forEach(System.out::println);
        assertThat(verdict.problems())
                .withFailMessage(() -> "Fix each break in the product. See " + ListedTest.PAGE
                        + " for the exceptions.\n" + String.join("\n", verdict.problems()))
                .isEmpty();
    }

    private static List<String> selection() {
        return Stream.of(System.getProperty("released.tests", "").split(",", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Compiles the tests twice: with the release to learn what they use, and then with the present code. */
    private static Qualification qualify(Set<String> modules, ReleasedCheckout released, MixedCheckout mixed)
            throws IOException {
        Path releasedClasses = compileMainCode(modules, released, mixed);
        List<TestSource> sources = new ArrayList<>();
        List<Complaint> complaints = new ArrayList<>();
        for (String module : modules) {
            List<Path> present = mixed.classPathOf(module);
            List<Path> past = new ArrayList<>(List.of(releasedClasses));
            past.addAll(librariesIn(present, mixed));
            TestCompiler compiler = released.compilerFor(module, modulesWithFixturesFor(module, mixed));
            sources.addAll(compiler.sourcesWith(past));
            complaints.addAll(compiler.complaintsWith(present));
        }
        return new Qualification(sources, complaints);
    }

    private static Path compileMainCode(Set<String> modules, ReleasedCheckout released, MixedCheckout mixed)
            throws IOException {
        Set<String> needed = new LinkedHashSet<>();
        Set<Path> libraries = new LinkedHashSet<>();
        // The class path of a module lacks the optional dependencies of the modules that it needs.
        List<String> open = new ArrayList<>(modules);
        while (!open.isEmpty()) {
            String module = open.remove(0);
            if (needed.add(module)) {
                List<Path> classPath = mixed.classPathOf(module);
                libraries.addAll(librariesIn(classPath, mixed));
                classPath.stream().filter(mixed::isOurs).map(mixed::moduleOf).forEach(open::add);
            }
        }
        return released.compile(needed, libraries);
    }

    private static List<Path> librariesIn(Collection<Path> classPath, MixedCheckout mixed) {
        return classPath.stream().filter(entry -> !mixed.isOurs(entry)).toList();
    }

    private static List<String> modulesWithFixturesFor(String module, MixedCheckout mixed) throws IOException {
        return mixed.classPathOf(module).stream()
                .filter(entry -> mixed.isOurs(entry) && entry.toString().endsWith("-tests.jar"))
                .map(mixed::moduleOf)
                .toList();
    }
}
