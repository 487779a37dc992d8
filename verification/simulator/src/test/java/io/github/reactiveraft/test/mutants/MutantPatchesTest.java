package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every planted bug is still one, and what looks for bugs still finds the one that cannot be missed. */
@Tag("slow")
class MutantPatchesTest {

    private static final Pattern NAME = Pattern.compile("\\d{2,4}-[a-z0-9-]+");

    @TempDir
    Path directory;

    @Test
    void everyMutantHasANumberOfItsOwn() {
        List<Mutant> mutants = Mutant.all();

        assertThat(mutants).hasSizeGreaterThanOrEqualTo(24);
        assertThat(mutants).allSatisfy(mutant -> assertThat(mutant.name()).matches(NAME));
        assertThat(mutants).extracting(mutant -> mutant.name().split("-", 2)[0]).doesNotHaveDuplicates();
    }

    @Test
    void everyMutantApplies() {
        assertThat(Mutant.all())
                .allSatisfy(mutant -> assertThatCode(mutant::mutated).doesNotThrowAnyException());
    }

    @Test
    void sweepCanRunEveryTestThatAMutantNames() {
        List<Path> sources = Stream.concat(
                        ChildJvm.TESTED_MODULES.stream().map(module -> Path.of("../..", module)),
                        Stream.of(Path.of(".")))
                .map(module -> module.resolve("src/test/java"))
                .toList();

        assertThat(Mutant.all().stream().flatMap(mutant -> mutant.killedBy().stream()))
                .allSatisfy(name -> assertThat(sources)
                        .as(name)
                        .anyMatch(root -> Files.exists(root.resolve(name.replace('.', '/') + ".java"))));
    }

    @Test
    void manualCountsTheProtocolBugsThatTheSearchFinds() throws IOException {
        List<Mutant> inProtocol = Mutant.all().stream()
                .filter(mutant -> mutant.changes().stream()
                        .anyMatch(change -> change.path().contains("/core/protocol/")))
                .toList();
        long foundCount = inProtocol.stream()
                .filter(mutant -> mutant.search().isPresent())
                .count();

        assertThat(Files.readAllLines(Path.of("../../docs/internals/verification.md")))
                .filteredOn(line -> line.startsWith("The search finds "))
                .singleElement()
                .asString()
                .startsWith("The search finds " + foundCount + " of the " + inProtocol.size() + " planted bugs");
    }

    /** Every fourth one, with {@code -Dmutants.step=1} each. */
    @Test
    void mutantsCompileAndChangeWhatRuns() {
        int step = Integer.getInteger("mutants.step", 4);
        List<Mutant> all = Mutant.all();
        List<Mutant> mutants = IntStream.iterate(0, at -> at < all.size(), at -> at + step)
                .mapToObj(all::get)
                .toList();
        try (PlainCompiler compiler = new PlainCompiler()) {
            Overlay original = Overlay.ofOriginals(mutants, compiler, directory);

            assertThat(mutants)
                    .allSatisfy(mutant -> assertThat(
                                    Overlay.of(mutant, compiler, directory).differingFrom(original))
                            .isNotEmpty());
        }
    }

    @Test
    void mutantThatDoesNotLinkDoesNotCountAsFound() throws IOException {
        Finder finder = new LabFinder(1, Duration.ofMinutes(1));
        Mutant unlinked = Mutant.parse(
                "unlinked",
                Files.readAllLines(Path.of("src/test/mutants", Mutant.CANARY + ".patch")).stream()
                        .map(line -> line.matches("\\+ .*") ? "+ if (true) throw new NoSuchMethodError();" : line)
                        .toList());
        try (PlainCompiler compiler = new PlainCompiler()) {
            Overlay overlay = Overlay.of(unlinked, compiler, directory);

            assertThatIllegalStateException()
                    .isThrownBy(() -> ChildJvm.run(finder, finder.command(unlinked), overlay))
                    .withMessageContaining("The finder itself ended");
        }
    }

    @Test
    void canaryIsFound() {
        Finder finder = new LabFinder(1, Duration.ofMinutes(1));
        Mutant canary = Mutant.named(Mutant.CANARY);
        try (PlainCompiler compiler = new PlainCompiler()) {
            Overlay overlay = Overlay.of(canary, compiler, directory);

            assertThat(ChildJvm.run(finder, finder.command(canary), overlay))
                    .hasValueSatisfying(
                            found -> assertThat(found).contains("seed 1").contains("applied in order, each once"));
        }
    }
}
