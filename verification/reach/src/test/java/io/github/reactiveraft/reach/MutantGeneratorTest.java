package io.github.reactiveraft.reach;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantGeneratorTest {

    private final Path root;
    private final SampleProject sample;

    MutantGeneratorTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.sample = new SampleProject(root);
    }

    @Test
    void seedRepeatsASampleAlsoAfterLinesHaveMoved() throws IOException {
        List<Reasons.Key> first = keysOfSample(1, 8);

        sample.compileAccount("\n\n" + SampleProject.ACCOUNT);

        assertThat(keysOfSample(1, 8)).hasSize(8).isEqualTo(first);
        assertThat(keysOfSample(1, 12)).startsWith(first.toArray(Reasons.Key[]::new));
        assertThat(keysOfSample(2, 8)).isNotEqualTo(first);
    }

    @Test
    void eachMutantHasItsOwnNameAndCanChangeAnOutcome() throws IOException {
        List<Mutant> mutants = sample.mutants();

        assertThat(mutants).extracting(Mutant::name).doesNotHaveDuplicates();
        assertThat(mutants)
                .extracting(mutant -> mutant.line().place().text())
                .noneMatch(text -> text.contains("overdrawn") || text.contains("Invariants") || text.contains("empty"));
        assertThat(mutants)
                .filteredOn(mutant -> mutant.line().place().text().equals("return true;"))
                .extracting(Mutant::mutation)
                .containsExactly("replaced boolean return with false");
    }

    @Test
    void classThatTheVerifierRefusesDoesNotLink() throws IOException {
        Mutant mutant = sample.mutants().get(0);
        Path overlay = root.resolve("overlay");
        MutantGenerator.write(mutant, overlay);
        assertThat(MutantGenerator.linkError(mutant, overlay)).isEmpty();

        // The method fee now declares a float, but returns an int.
        Path file = ProjectModule.classFile(overlay, mutant.type().name());
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("(Z)I", "(Z)F"), ISO_8859_1);

        assertThat(MutantGenerator.linkError(mutant, overlay).orElseThrow()).contains("VerifyError");
    }

    private List<Reasons.Key> keysOfSample(long seed, int count) throws IOException {
        return Mutant.sample(sample.mutants(), seed, count).stream()
                .map(Mutant::key)
                .toList();
    }
}
