package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutantTest {

    private static final List<String> WORDS = List.of(
            "Broken: something",
            "Stands for: a bug: that goes on",
            "  over two lines",
            "Caught by: a rule",
            "Killed-by: a.b.CTest, d.ETest");
    private static final List<String> CHANGE = List.of(
            "--- a/x/src/main/java/X.java", "+++ b/x/src/main/java/X.java", "@@ -1,3 +1,3 @@", " a", "-b", "+B", " c");

    private static Mutant parsed(List<String> words, List<String> change) {
        List<String> lines = new ArrayList<>(words);
        lines.addAll(change);
        return Mutant.parse("99-mutant", lines);
    }

    @Test
    void wordsAreReadByTheirLabels() {
        Mutant mutant = parsed(WORDS, CHANGE);

        assertThat(mutant.labels())
                .containsEntry("Broken", "something")
                .containsEntry("Stands for", "a bug: that goes on over two lines")
                .containsEntry("Caught by", "a rule");
        assertThat(mutant.killedBy()).containsExactly("a.b.CTest", "d.ETest");
    }

    @Test
    void mutantThatDoesNotSayWhatItIsOrChangesNothingIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parsed(WORDS.subList(1, 5), CHANGE))
                .withMessageContaining("99-mutant")
                .withMessageContaining("Broken");
        assertThatIllegalArgumentException().isThrownBy(() -> parsed(WORDS, List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> parsed(WORDS, CHANGE.subList(0, 2)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the simulator: a write is twice in the log.                                 | true  | false
            the seeds with deploys.                                                     | true  | false
            its directed test, and the simulator in the seeds with mistakes.            | true  | false
            the simulator and the lab in kvUnreliable.                                  | true  | true
            its directed test, and the lab in kvOnePartition.                           | false | true
            its directed test, not the simulator: the simulator has no such read error. | false | false
            """)
    void simulationsGetWhatClaimsThemEvenIfItNamesTests(String foundBy, boolean isForSimulator, boolean isForLab) {
        List<String> words = new ArrayList<>(WORDS);
        words.add("Found by: " + foundBy);

        Mutant mutant = parsed(words, CHANGE);

        assertThat(mutant.isForSimulator()).isEqualTo(isForSimulator);
        assertThat(mutant.isForLab()).isEqualTo(isForLab);
    }

    @Test
    void simulatorGetsWhatNamesNoFinder() {
        assertThat(parsed(WORDS.subList(0, 4), CHANGE).isForSimulator()).isTrue();
        assertThat(parsed(WORDS, CHANGE).isForSimulator()).isFalse();
    }

    @Test
    void everyFileOfAPatchIsChanged() {
        List<String> two = new ArrayList<>(CHANGE);
        CHANGE.forEach(line -> two.add(line.replace("X.java", "Y.java")));

        assertThat(parsed(WORDS, two).changes())
                .extracting(SourceChange::path)
                .containsExactly("x/src/main/java/X.java", "x/src/main/java/Y.java");
    }
}
