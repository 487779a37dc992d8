package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every planted bug is found: {@code mvnw -Psweep verify}. Prints a table of who finds it and after how much. What a
 * finder printed stands in {@code target/mutants}.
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

    /** The one that knows least of what it looks for goes first. */
    private static List<Finder> finders() {
        return List.of(
                new ChaosFinder(
                        Integer.getInteger("mutants.seeds", 400), Integer.getInteger("mutants.points", 5), TIMEOUT),
                new LabFinder(Long.getLong("mutants.lab", 5), TIMEOUT),
                new TestFinder(TIMEOUT));
    }

    private static List<Mutant> mutants() {
        Pattern chosen = Pattern.compile(System.getProperty("mutants", ".*"));
        return Mutant.all().stream()
                .filter(mutant -> chosen.matcher(mutant.name()).find())
                .toList();
    }

    @BeforeAll
    static void compileRecipes() throws IOException {
        Overlay.compileRecipes(ChildJvm.RECIPES);
    }

    /** Otherwise whatever they say of a mutant would mean nothing. */
    @Test
    void withoutAMutantNothingIsFound() {
        List<String> classes = mutants().stream()
                .flatMap(mutant -> mutant.killedBy().stream())
                .distinct()
                .toList();
        Overlay nothing = Overlay.empty("nothing", WORK_DIRECTORY);

        for (Finder finder : finders()) {
            List<String> command = finder instanceof TestFinder && !classes.isEmpty()
                    ? TestFinder.command(classes)
                    : finder.command(mutants().get(0));
            assertThat(command.isEmpty() ? Optional.empty() : ChildJvm.run(finder, command, nothing))
                    .as(finder.name())
                    .isEmpty();
        }
    }

    @Test
    void everyMutantIsFound() {
        List<String> missed = new ArrayList<>();
        List<String> heads = List.of("mutant", "what it breaks", "found by");
        printRow(heads);
        printRow(heads.stream().map(head -> "---").toList());
        try (PlainCompiler compiler = new PlainCompiler()) {
            for (Mutant mutant : mutants()) {
                if (!isFound(mutant, Overlay.of(mutant, compiler, WORK_DIRECTORY))) {
                    missed.add(mutant.name());
                }
            }
        }

        assertThat(missed).isEmpty();
    }

    /** The tests that a patch names must find it. The simulations search for the others, until one succeeds. */
    private static boolean isFound(Mutant mutant, Overlay overlay) {
        for (Finder finder : mutant.killedBy().isEmpty() ? finders() : List.<Finder>of(new TestFinder(TIMEOUT))) {
            List<String> command = finder.command(mutant);
            Optional<String> found = command.isEmpty() ? Optional.empty() : ChildJvm.run(finder, command, overlay);
            if (found.isPresent()) {
                printRow(List.of(mutant.name(), mutant.broken(), finder.name() + ": " + found.get()));
                return true;
            }
        }
        printRow(List.of(mutant.name(), mutant.broken(), "nothing"));
        return false;
    }

    private static void printRow(List<String> cells) {
        System.out.println("| " + String.join(" | ", cells) + " |");
    }
}
