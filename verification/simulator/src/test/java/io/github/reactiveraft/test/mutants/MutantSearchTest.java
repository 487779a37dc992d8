package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The exhaustive search finds planted bugs without a seed. Each schedule is printed, and kept in {@code target}. */
@Tag("sweep")
@Tag("planted-bugs")
class MutantSearchTest {

    private static final Path WORK_DIRECTORY =
            Path.of("target", "mutants-search").toAbsolutePath();

    static Stream<Mutant> mutants() {
        return Mutant.chosen().stream().filter(mutant -> mutant.search().isPresent());
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("mutants")
    void searchFindsAShortestSchedule(Mutant mutant) throws IOException {
        SearchFinder finder = mutant.search().orElseThrow();
        try (PlainCompiler compiler = new PlainCompiler()) {
            Overlay overlay = Overlay.of(mutant, compiler, WORK_DIRECTORY);

            Optional<String> conclusion = ChildJvm.run(finder, finder.command(mutant), overlay);

            String output = Files.readString(overlay.output(finder.name()));
            System.out.println(mutant + ": " + mutant.broken() + "\n" + output);
            assertThat(conclusion)
                    .hasValueSatisfying(json -> assertThat(json).contains("\"steps\":" + finder.stepCount() + "}"));
            assertThat(output).containsSubsequence(" 1. ", "Violated: " + finder.property());
        }
    }
}
