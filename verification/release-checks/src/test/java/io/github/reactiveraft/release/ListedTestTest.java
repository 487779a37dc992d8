package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.release.ListedTest.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListedTestTest {

    @Test
    void sectionsGiveTheirReasonToTheirEntries() {
        String page = """
                # Title

                * The introduction has no entries.

                ## Wrong result: a sum

                It was [too low](../../CHANGELOG.md#07).

                * `api.SumTest#adds` fails with `but was: 2`
                * `api.SumTest#addsAgain`
                  fails with `but was: 3`

                ## Not run: the manual

                It tests no code.

                * `examples.LinksTest`
                """;

        assertThat(ListedTest.parse(page))
                .containsExactly(
                        new ListedTest(Reason.WRONG_RESULT, "api.SumTest", "adds", "but was: 2"),
                        new ListedTest(Reason.WRONG_RESULT, "api.SumTest", "addsAgain", "but was: 3"),
                        new ListedTest(Reason.NOT_RUN, "examples.LinksTest", "", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "## Flaky: a sum\nIt is slow.\n* `SumTest#adds` fails with `2`",
                "## Wrong result: a sum\nIt has no link.\n* `SumTest#adds` fails with `2`",
                "## Deliberate change: a sum\n[It](../../README.md) is new.\n* `SumTest#adds` fails with `2`",
                "## Internals: a sum\n\n* `SumTest#adds` fails with `2`",
                "## Internals: a sum\nIt has no test.",
                "## Internals: a sum\nIt has no words.\n* `SumTest#adds`",
                "## Internals: a sum\nIt has no method.\n* `SumTest` fails with `2`"
            })
    void incompleteSectionIsRefused(String section) {
        assertThatIllegalArgumentException().isThrownBy(() -> ListedTest.parse("# Title\n" + section));
    }

    @Test
    void checkedInPageCanBeReadAndLinksFilesThatExist() throws IOException {
        String page = Files.readString(ListedTest.PAGE);

        assertThat(ListedTest.parse(page)).doesNotHaveDuplicates();
        assertThat(Pattern.compile("]\\(([^)#]+)").matcher(page).results())
                .allSatisfy(link -> assertThat(Path.of(link.group(1))).exists());
    }
}
