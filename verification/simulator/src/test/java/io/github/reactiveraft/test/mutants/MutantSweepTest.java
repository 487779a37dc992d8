package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every planted bug is found by all that its patch names: {@code mvnw -Psweep verify}. Prints a table of who finds it
 * and after how much. What a finder printed stands in {@code target/mutants}.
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

    private static List<Finder> finders() {
        return List.of(
                new ChaosFinder(
                        Integer.getInteger("mutants.seeds", 400), Integer.getInteger("mutants.points", 5), TIMEOUT),
                new LabFinder(Long.getLong("mutants.lab", 5), TIMEOUT),
                new TestFinder(TIMEOUT));
    }

    @BeforeAll
    static void compileRecipes() throws IOException {
        Overlay.compileRecipes(ChildJvm.RECIPES);
    }

    /** Otherwise whatever they say of a mutant would mean nothing. */
    @Test
    void withoutAMutantNothingIsFound() {
        List<Mutant> mutants = Mutant.chosen();
        Overlay nothing = Overlay.empty("nothing", WORK_DIRECTORY);

        for (Finder finder : finders()) {
            assertThat(commandForAll(finder, mutants).flatMap(command -> ChildJvm.run(finder, command, nothing)))
                    .as(finder.name())
                    .isEmpty();
        }
    }

    /** A simulation is the same for each mutant, and the tests of all mutants can share a virtual machine. */
    private static Optional<List<String>> commandForAll(Finder finder, List<Mutant> mutants) {
        List<String> classes = mutants.stream()
                .flatMap(mutant -> mutant.killedBy().stream())
                .distinct()
                .toList();
        return mutants.stream()
                .map(finder::command)
                .filter(command -> !command.isEmpty())
                .findFirst()
                .map(command -> finder instanceof TestFinder ? TestFinder.command(classes) : command);
    }

    @Test
    void everyMutantIsFoundByAllThatItNames() {
        List<String> misses = new ArrayList<>();
        List<String> heads = List.of("mutant", "what it breaks", "found by");
        printRow(heads);
        printRow(heads.stream().map(head -> "---").toList());
        try (PlainCompiler compiler = new PlainCompiler()) {
            for (Mutant mutant : Mutant.chosen()) {
                Overlay overlay = Overlay.of(mutant, compiler, WORK_DIRECTORY);
                for (Finder finder : finders()) {
                    missOf(finder, mutant, overlay).ifPresent(misses::add);
                }
            }
        }

        assertThat(misses).withFailMessage(String.join("\n", misses)).isEmpty();
    }

    /** Runs the finder if the mutant names it, and says how to repeat that if it finds nothing. */
    private static Optional<String> missOf(Finder finder, Mutant mutant, Overlay overlay) {
        List<String> command = finder.command(mutant);
        if (command.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> found = ChildJvm.run(finder, command, overlay);
        printRow(List.of(mutant.name(), mutant.broken(), finder.name() + ": " + found.orElse("MISSED")));
        return found.isPresent()
                ? Optional.empty()
                : Optional.of(mutant + " was missed by " + finder.name() + ". To repeat: " + REPEAT + mutant);
    }

    private static void printRow(List<String> cells) {
        System.out.println("| " + String.join(" | ", cells) + " |");
    }
}
