package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every planted bug is found by all that its patch names: {@code mvnw -Psweep verify}. Prints who finds it, and after
 * how much. What a finder printed stands in {@code target/mutants}.
 *
 * <p>{@code -Dmutants=regex} picks some of them; {@code -Dmutants.seeds} says how many seeds the simulator tries at
 * most, {@code -Dmutants.points} of how many crash points it takes one, {@code -Dmutants.lab} how many seeds the lab
 * tries.
 */
@Tag("sweep")
@Tag("planted-bugs")
class MutantSweepTest {

    private static final Path WORK_DIRECTORY = Path.of("target", "mutants").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final String REPEAT = "./mvnw -Psweep -pl verification/simulator -am test -Dtest=MutantSweepTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dmutants=";

    @AutoClose
    private static final PlainCompiler COMPILER = new PlainCompiler();

    private static List<Finder> finders() {
        return List.of(
                new ChaosFinder(
                        Integer.getInteger("mutants.seeds", 400), Integer.getInteger("mutants.points", 5), TIMEOUT),
                new SeedFinder(TIMEOUT),
                new LabFinder(Long.getLong("mutants.lab", 5), TIMEOUT),
                new TestFinder(TIMEOUT));
    }

    /** Otherwise whatever they say of a mutant would mean nothing. */
    @Test
    void withoutAMutantNothingIsFound() {
        List<Mutant> mutants = Mutant.chosen();
        Overlay unchanged = Overlay.ofOriginals(mutants, COMPILER, WORK_DIRECTORY);

        for (Finder finder : finders()) {
            assertThat(commandsForAll(finder, mutants)
                            .flatMap(command -> ChildJvm.run(finder, command, unchanged).stream()))
                    .as(finder.name())
                    .isEmpty();
        }
    }

    /**
     * A simulation is the same for each mutant, except for its kind of seeds, and the tests of all mutants can share a
     * virtual machine.
     */
    private static Stream<List<String>> commandsForAll(Finder finder, List<Mutant> mutants) {
        List<String> classes = mutants.stream()
                .flatMap(mutant -> mutant.killedBy().stream())
                .distinct()
                .toList();
        return mutants.stream()
                .map(finder::command)
                .filter(command -> !command.isEmpty())
                .distinct()
                .limit(finder instanceof SeedFinder ? Long.MAX_VALUE : 1)
                .map(command -> finder instanceof TestFinder ? TestFinder.command(classes) : command);
    }

    static List<Mutant> mutants() {
        return Mutant.chosen();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void mutantIsFoundByAllThatItNames(Mutant mutant) {
        Overlay overlay = Overlay.of(mutant, COMPILER, WORK_DIRECTORY);

        List<String> misses = finders().stream()
                .filter(finder -> !finder.command(mutant).isEmpty() && !finds(finder, mutant, overlay))
                .map(Finder::name)
                .toList();

        assertThat(misses)
                .withFailMessage("%s was missed by %s. To repeat: %s", mutant, misses, REPEAT + mutant)
                .isEmpty();
    }

    private static boolean finds(Finder finder, Mutant mutant, Overlay overlay) {
        Optional<String> found = ChildJvm.run(finder, finder.command(mutant), overlay);
        System.out.println(mutant + " | " + mutant.broken() + " | " + finder.name() + ": " + found.orElse("MISSED"));
        return found.isPresent();
    }
}
