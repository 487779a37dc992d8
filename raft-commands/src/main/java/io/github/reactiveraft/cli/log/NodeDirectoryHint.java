package io.github.reactiveraft.cli.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Helps a user who named the directory of a whole demo instead of one of its nodes. */
final class NodeDirectoryHint {

    private static final String IDENTITY = "identity";

    private NodeDirectoryHint() {}

    /** A hint to append to the error, perhaps empty. */
    static String in(Path directory) {
        List<String> names = names(directory);
        return names.isEmpty()
                ? ""
                : ". Its directories " + String.join(", ", names) + " are nodes': name one of them, as in "
                        + directory.resolve(names.get(0));
    }

    private static List<String> names(Path directory) {
        if (!Files.isDirectory(directory) || Files.exists(directory.resolve(IDENTITY))) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(directory)) {
            return found.filter(child -> Files.exists(child.resolve(IDENTITY)))
                    .map(child -> String.valueOf(child.getFileName()))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            // This is only a hint; the error itself was reported.
            return List.of();
        }
    }
}
