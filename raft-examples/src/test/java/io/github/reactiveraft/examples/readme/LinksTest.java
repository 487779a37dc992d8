package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The links between the pages of the manual. */
class LinksTest {

    private static final Path ROOT = Path.of("..");
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Pattern CODE_BLOCK = Pattern.compile("```.*?```", Pattern.DOTALL);
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)\\)");
    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);

    @Test
    void everyLinkLeadsToAFileAndAHeadingThatExist() throws IOException {
        List<Path> pages = new ArrayList<>(pages(DOCS, Integer.MAX_VALUE));
        pages.addAll(pages(ROOT, 1));
        pages.addAll(pages(ROOT.resolve("verification/simulator/src"), Integer.MAX_VALUE));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (MatchResult link : RELATIVE_LINK.matcher(prose(page)).results().toList()) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                String anchor = link.group(2);
                if (!Files.exists(target)
                        || !(anchor.isEmpty() || anchors(target).contains(anchor))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    /** The index is also the navigation of the site. Decision records have an index of their own. */
    @Test
    void indexListsEveryPageOnce() throws IOException {
        Path index = DOCS.resolve("README.md");
        Path decisions = DOCS.resolve("internals/adr");
        List<Path> listed = RELATIVE_LINK
                .matcher(prose(index))
                .results()
                .map(link -> index.resolveSibling(link.group(1)))
                .toList();
        List<Path> pages = pages(DOCS, Integer.MAX_VALUE).stream()
                .filter(page -> !page.equals(index))
                .filter(page -> !page.startsWith(decisions) || page.endsWith("README.md"))
                .toList();

        assertThat(listed).containsAll(pages).doesNotHaveDuplicates();
    }

    private static List<Path> pages(Path directory, int depth) throws IOException {
        try (Stream<Path> files = Files.walk(directory, depth)) {
            return files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    /** As GitHub makes them. */
    private static List<String> anchors(Path page) throws IOException {
        return HEADING.matcher(prose(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
