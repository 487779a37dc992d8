package io.github.reactiveraft.test.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceChangeTest {

    /** It begins inside one comment and ends inside another, as hunks often do. */
    private static final String HUNK = """
            @@ -7,8 +7,7 @@
              * Counts a member's vote.
              */
             void count() {
            -    // Only once.
            -    add(vote, 1);
            +    add(vote, 2);
             }
             /**
            """;

    private static SourceChange change(String hunks) {
        return SourceChange.parse(
                ("--- a/X.java\n+++ b/X.java\n" + hunks).lines().toList());
    }

    private static String applied(String hunks, String source) {
        String changed = change(hunks).applyTo(source.lines().toList());
        return String.join(" ", new JavaCode(changed.lines().toList()).tokens());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/**\n * Counts a member's vote.\n */\nvoid count() {\n    // Only once.\n    add(vote, 1);\n}\n/** */",
                "/** Other words. */\nvoid count() {\n    // Not \"twice.\n    add(vote, 1);\n}",
                "void count() {\n    add(vote, 1);\n}",
                "void count() { // New.\n    add(vote, /* weight= */ 1);\n    // The end.\n}",
                "\n\nvoid count() {\n\n    add(\n            vote,\n            1);\n}",
                "// void count() { add(vote, 1); }\nvoid count() { add(vote, 1); }"
            })
    void hunkAppliesWhateverTheCommentsAndTheLayout(String source) {
        assertThat(applied(HUNK, "int a;\n" + source + "\nint b;"))
                .isEqualTo("int a ; void count ( ) { add ( vote , 2 ) ; } int b ;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "void count() { add(vote, 11); }",
                "void recount() { add(vote, 1); }",
                "/* void count() { add(vote, 1); } */",
                "String text = \"void count() { add(vote, 1); }\";"
            })
    void hunkWhoseCodeIsNotThereIsRefused(String source) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> applied(HUNK, source))
                .withMessageStartingWith("The hunk at line 7 of X.java matches nowhere:\nvoid count() {");
    }

    @Test
    void hunkThatOnlyACommentTiesToOneOfTwoPlacesIsRefused() {
        String source = "void count() {\n// Only once.\nadd(vote, 1); }\nvoid count() { add(vote, 1); }";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> applied(HUNK, source))
                .withMessageStartingWith("The hunk at line 7 of X.java matches more than once");
    }

    @Test
    void hunksApplyInAnyOrderUnlessTheyOverlap() {
        String hunks = "@@ -1,2 +1,2 @@\n-a\n+A\n b\n@@ -8,2 +8,1 @@\n b\n-c\n";

        assertThat(applied(hunks, "b c a b")).isEqualTo("b A b");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> applied(hunks, "a b c"))
                .withMessageContaining("overlaps");
    }

    @Test
    void patchThatChangesOnlyACommentIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> change("@@ -1,2 +1,2 @@\n-// One.\n+// Two.\n a\n"))
                .withMessage("No change of the code in X.java");
    }

    @Test
    void literalsAndMultiplicationsAreNoComments() {
        JavaCode code = new JavaCode(List.of("* 2, \"a\\\"//b\", '\"', \"\"\"", "/* c\"\"\" /* d */"));

        assertThat(code.tokens())
                .containsExactly("*", "2", ",", "\"a\\\"//b\"", ",", "'\"'", ",", "\"\"\"\n/* c\"\"\"");
    }
}
