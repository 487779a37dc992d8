package io.github.reactiveraft.test.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs every script. With {@code -Dscripts.rewrite=true}, writes into the files what happens now. */
@Tag("slow")
class ScriptsTest {

    private static final Path SCRIPTS = Path.of("src", "test", "resources", "scripts");

    /** A script that depends on the seed would also break by changes that have nothing to do with it. */
    private static final int SEED_COUNT = 3;

    @TestFactory
    Stream<DynamicTest> everyScriptSaysWhatHappens() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            return files.sorted().toList().stream()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
        }
    }

    @Test
    void documentationShowsAPartOfAScript() throws IOException {
        Matcher example = Pattern.compile("<!-- script: (\\S+) -->\n```\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("..", "docs", "internals", "verification.md")));

        assertThat(example.find()).isTrue();
        assertThat(SCRIPTS.resolve(example.group(1))).content().contains(example.group(2));
    }

    private static void check(Path file) throws IOException {
        if (Boolean.getBoolean("scripts.rewrite")) {
            Files.write(file, Script.run(file.toString(), Files.readAllLines(file), 1));
        }
        List<String> said = Files.readAllLines(file);
        for (int seed = 1; seed <= SEED_COUNT; seed++) {
            List<String> happened = Script.run(file.toString(), said, seed);
            List<String> difference = UnifiedDiffUtils.generateUnifiedDiff(
                    file.toString(), "what happens now, with seed " + seed, said, DiffUtils.diff(said, happened), 5);
            assertThat(difference)
                    .withFailMessage(() -> String.join("\n", difference)
                            + "\nIf this is right, run the test with -Dscripts.rewrite=true, and review the file.")
                    .isEmpty();
        }
    }
}
