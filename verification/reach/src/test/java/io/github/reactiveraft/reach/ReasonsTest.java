package io.github.reactiveraft.reach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReasonsTest {

    private static final Reasons.Key KEY =
            new Reasons.Key(new SourceLine.Place("bank.Account#fee", "if (isForeign) {", 2), "1 of 2 branches");

    @TempDir
    Path directory;

    @Test
    void printedEntryExplainsItsLineOnceItHasAReason() throws IOException {
        Reasons reasons = read("# A comment.\n\n" + KEY.entry().strip() + " It is\n  free.\n");

        assertThat(reasons.explains(KEY)).isTrue();
        assertThat(reasons.explains(new Reasons.Key(KEY.place(), "2 of 2 branches")))
                .isFalse();
    }

    @Test
    void entryWithoutAReasonIsRefused() {
        assertThatThrownBy(() -> read(KEY.entry())).hasMessageContainingAll("none of them empty", "bank.Account#fee");
    }

    @Test
    void checkedInListsCanBeRead() throws IOException {
        assertThat(new Reasons(Path.of("untaken-branches.txt")).explains(KEY)).isFalse();
        assertThat(new Reasons(Path.of("harmless-mutants.txt")).explains(KEY)).isFalse();
    }

    private Reasons read(String text) throws IOException {
        return new Reasons(Files.writeString(directory.resolve("reasons.txt"), text));
    }
}
