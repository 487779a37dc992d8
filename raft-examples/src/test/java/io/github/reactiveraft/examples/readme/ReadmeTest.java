package io.github.reactiveraft.examples.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Documentation that is not compiled lies sooner or later. */
class ReadmeTest {

    private static final Path README = Path.of("..", "README.md");
    private static final Path DOCS = Path.of("..", "docs");
    private static final Path EXAMPLES = Path.of("java", "io", "github", "reactiveraft", "examples");
    private static final Path MAIN = Path.of("src", "main").resolve(EXAMPLES);
    private static final Path TEST = Path.of("src", "test").resolve(EXAMPLES);
    private static final List<Path> SOURCES = List.of(
            MAIN.resolve("readme"),
            TEST.resolve("readme"),
            MAIN.resolve("quickstart"),
            TEST.resolve("quickstart"),
            Path.of("../raft-core/src/main/java/io/github/reactiveraft/core/runtime/internal/role"),
            MAIN.resolve("auction"),
            TEST.resolve("auction"),
            MAIN.resolve("kv"),
            MAIN.resolve("sql"),
            TEST.resolve("sql"),
            Path.of("../raft-cli/src/test/java/io/github/reactiveraft/cli"),
            Path.of("../raft-recipes/src/test/java/io/github/reactiveraft/recipes"),
            Path.of("../raft-spring-boot-starter/src/test/java/io/github/reactiveraft/spring"),
            Path.of("../raft-spring-boot-example/src/main/java/io/github/reactiveraft/spring/seats"),
            Path.of("../raft-spring-boot-example/src/test/java/io/github/reactiveraft/spring/seats"),
            Path.of("../raft-spring-boot-example/src/main/java/io/github/reactiveraft/spring/example"),
            Path.of("../raft-spring-boot-example/src/test/java/io/github/reactiveraft/spring/example"));
    private static final Pattern SNIPPET =
            Pattern.compile("<!-- snippet: (\\S+)#(\\S+) -->\n```java\n(.*?)```", Pattern.DOTALL);

    @Test
    void everySnippetStandsInCompiledCode() throws IOException {
        for (Path document : documents()) {
            Matcher snippets = SNIPPET.matcher(Files.readString(document));
            while (snippets.find()) {
                Path source = source(snippets.group(1));
                String code = region(source, snippets.group(2));
                assertThat(snippets.group(3))
                        .as(document + ": " + snippets.group(1) + "#" + snippets.group(2))
                        .isIn(code, imports(source, code) + code);
            }
        }
    }

    /** Whoever copies a test has to know where its names come from. */
    @Test
    void snippetsAboutTestsShowTheirImports() throws IOException {
        for (String page : List.of("develop/testing.md", "develop/linearizability.md", "reference/test-kit.md")) {
            Matcher snippets = SNIPPET.matcher(Files.readString(DOCS.resolve(page)));
            while (snippets.find()) {
                String code = region(source(snippets.group(1)), snippets.group(2));
                assertThat(snippets.group(3)).isEqualTo(imports(source(snippets.group(1)), code) + code);
            }
        }
    }

    @Test
    void readmeShowsWhatItTakes() throws IOException {
        assertThat(snippets(README)).containsExactly("counter", "test", "timer", "votes", "appends");
        assertThat(snippets(DOCS.resolve("develop/project.md"))).containsExactly("counter");
        assertThat(snippets(DOCS.resolve("develop/first-test.md"))).containsExactly("test");
        assertThat(snippets(DOCS.resolve("develop/first-cluster.md"))).containsExactly("node");
        assertThat(snippets(DOCS.resolve("develop/first-change.md"))).containsExactly("change");
        assertThat(snippets(DOCS.resolve("develop/records.md"))).containsExactly("auction", "use", "test");
        assertThat(snippets(DOCS.resolve("develop/own-codecs.md"))).containsExactly("chunks", "digest", "wakeup");
        assertThat(snippets(DOCS.resolve("develop/command-versions.md")))
                .containsExactly("command", "versions", "upgrade");
        assertThat(snippets(DOCS.resolve("develop/node.md")))
                .containsExactly("from-file", "start", "join", "health", "main");
        assertThat(snippets(DOCS.resolve("develop/client.md")))
                .containsExactly("submit", "outcomes", "read", "position", "compacted", "connect");
        assertThat(snippets(DOCS.resolve("develop/kv.md"))).containsExactly("apply", "watch");
        assertThat(snippets(DOCS.resolve("develop/testing.md")))
                .containsExactly("test", "contract", "watch", "drive", "service-releases");
        assertThat(snippets(DOCS.resolve("develop/linearizability.md"))).containsExactly("linearizability");
        assertThat(snippets(DOCS.resolve("reference/test-kit.md")))
                .containsExactly("full-disk", "code-times", "no-majority", "service-tester", "hosts");
    }

    @Test
    void noJavaStandsThereThatIsNotCompiled() throws IOException {
        for (Path document : documents()) {
            String text = Files.readString(document);

            assertThat(text.split("```java", -1))
                    .as(document.toString())
                    .hasSize(snippets(document).size() + 1);
        }
    }

    @Test
    void continuousIntegrationRunsTheReadmesTestCommand() throws IOException {
        String command = "scripts/test";

        assertThat(Files.readString(README)).contains("\n" + command + "\n");
        assertThat(Files.readAllLines(Path.of("..", ".ci", "run"))).anyMatch(line -> line.endsWith(command));
    }

    private static List<Path> documents() throws IOException {
        List<Path> documents = new ArrayList<>(List.of(README));
        try (Stream<Path> files = Files.walk(DOCS)) {
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(documents::add);
        }
        return documents;
    }

    private static List<String> snippets(Path document) throws IOException {
        return SNIPPET.matcher(Files.readString(document))
                .results()
                .map(snippet -> snippet.group(2))
                .toList();
    }

    private static Path source(String name) {
        return SOURCES.stream()
                .map(directory -> directory.resolve(name))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError("No " + name + " in " + SOURCES));
    }

    private static String region(Path file, String name) throws IOException {
        List<String> lines = Files.readAllLines(file);
        int start = indexOf(lines, "// snippet: " + name, 0) + 1;
        int end = indexOf(lines, "// end", start);
        // A region may end with another one.
        List<String> code = lines.subList(start, end).stream()
                .filter(line -> !line.strip().startsWith("// snippet: "))
                .toList();
        return String.join("\n", code).stripIndent() + "\n";
    }

    /** The imports of a file that a part of it takes, and an empty line behind them. */
    private static String imports(Path file, String code) throws IOException {
        String imports = Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("import "))
                .filter(line -> Pattern.compile("\\b" + line.replaceAll(".*\\.|;", "") + "\\b")
                        .matcher(code)
                        .find())
                .collect(Collectors.joining("\n"));
        return imports.isEmpty() ? "" : imports + "\n\n";
    }

    private static int indexOf(List<String> lines, String marker, int from) {
        for (int i = from; i < lines.size(); i++) {
            if (lines.get(i).strip().equals(marker)) {
                return i;
            }
        }
        throw new AssertionError("No line '" + marker + "'");
    }
}
