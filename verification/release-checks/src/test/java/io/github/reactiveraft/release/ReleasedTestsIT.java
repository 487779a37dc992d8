package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.CleanupHook;
import io.github.reactiveraft.release.TestCompiler.Complaint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
        ReleasedSources sources = ReleasedSources.of(Release.LAST, DIRECTORY.resolve("sources"));
        List<TestClass> all = sources.testClasses();
        assertThat(all).extracting(TestClass::name).isNotEmpty().doesNotHaveDuplicates();
        List<TestClass> selected = TestPlan.select(all, selection());
        List<ListedTest> listed =
                TestPlan.entriesAbout(selected, all, ListedTest.parse(Files.readString(ListedTest.PAGE)));
        List<String> modules =
                selected.stream().map(TestClass::module).distinct().toList();

        ModuleBuild released = buildOfTheRelease(modules);
        MixedCheckout mixed = MixedCheckout.of(DIRECTORY.resolve("mixed"), modules);
        Set<String> withTests = new LinkedHashSet<>(modules);
        for (String module : modules) {
            withTests.addAll(released.modulesWithFixturesFor(module));
        }
        Qualification qualification = qualify(withTests, sources, released, mixed.build());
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

    /** It has its own POMs, because the present ones may have dropped what its tests were compiled with. */
    private static ModuleBuild buildOfTheRelease(List<String> modules) throws IOException {
        Path root = DIRECTORY.resolve("released");
        Release.LAST.extract(List.of(".", ":(exclude)*/src/test/*"), root);
        return ModuleBuild.packaged(root, modules);
    }

    /** Compiles the tests twice: with the release to learn what they use, and then with the present code. */
    private static Qualification qualify(
            Set<String> modules, ReleasedSources sources, ModuleBuild released, ModuleBuild present)
            throws IOException {
        List<TestSource> uses = new ArrayList<>();
        List<Complaint> complaints = new ArrayList<>();
        for (String module : modules) {
            TestCompiler compiler = sources.compilerFor(module, released.modulesWithFixturesFor(module));
            uses.addAll(compiler.sourcesWith(released.classPathOf(module)));
            complaints.addAll(compiler.complaintsWith(present.classPathOf(module)));
        }
        return new Qualification(uses, complaints);
    }
}
