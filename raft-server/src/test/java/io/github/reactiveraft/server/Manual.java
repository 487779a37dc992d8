package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads shell commands from the pages in docs/operate. */
final class Manual {

    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    private Manual() {}

    /** All commands under a heading of the second level. */
    static String commands(String page, String heading) throws IOException {
        String[] parts = Files.readString(Path.of("..", "docs", "operate", page))
                .split(Pattern.quote("\n## " + heading + "\n"), 2);
        assertThat(parts).as("%s has the heading %s", page, heading).hasSize(2);
        return BLOCK.matcher(parts[1].split("\n## ", 2)[0])
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }
}
