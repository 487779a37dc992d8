package io.github.reactiveraft.config.internal;

import io.github.reactiveraft.config.internal.compat.LiteralDirectory;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the name of a node's directory. What is no plain path must not become a folder below the working directory,
 * which a container loses.
 */
public final class DataDirectory {

    /** What a properties file makes of a comment after the value, and of single backslashes. */
    private static final String MISREAD = ".*(\\s#|\\p{Cntrl}).*";

    private DataDirectory() {}

    /** Like {@link #of(String, String)}, for the user of this process. */
    public static Path of(String typed) {
        return of(typed, System.getProperty("user.home", ""));
    }

    /**
     * Takes a path, also after {@code file:} or {@code ~}.
     *
     * @throws IllegalArgumentException with the right form
     */
    public static Path of(String typed, String home) {
        String path = TextFiles.strip(typed);
        boolean isPlain = path.equals(typed)
                && !path.matches("(?s)([\"'\u2018\u201C\u201E~$%]|[a-zA-Z][\\w+.-]+:).*|.*\\$\\{.*|" + MISREAD);
        Optional<Path> literal = isPlain ? Optional.empty() : LiteralDirectory.find(typed);
        if (literal.isPresent()) {
            return literal.get();
        }
        require(
                !path.matches("(?s)" + MISREAD),
                "It has a comment or a control character: put comments on their own line, and write / or \\\\ for \\");
        return Path.of(withHome(withoutScheme(ValueParser.resolved(path)), home));
    }

    private static String withoutScheme(String path) {
        if (!path.matches("(?is)file:.*")) {
            require(
                    !path.matches("(?is)(classpath\\*?:|optional:|[a-z][\\w+.-]+:/).*"),
                    "'" + path + "' is no directory of a file system: write a path, such as /var/lib/raft");
            return path;
        }
        String rest = path.substring("file:".length()).replaceFirst("^//(localhost)?(?=/)", "");
        require(
                !rest.isEmpty() && !rest.startsWith("//"),
                "'" + path + "' is a URL with a host or without a path: write file:///absolute/path, or only the path");
        // In a path, a plus sign is no space.
        return URLDecoder.decode(rest.replace("+", "%2B"), StandardCharsets.UTF_8)
                .replaceFirst("^/(?=[A-Za-z]:/)", "");
    }

    private static String withHome(String path, String home) {
        if (path.matches("(?s)~([/\\\\].*)?")) {
            require(
                    Path.of(home).isAbsolute(),
                    "It begins with ~, but this user has no home directory: write the whole path");
            return home + path.substring(1);
        }
        require(
                !path.matches("(?s)[\"'\u2018\u201C\u201E~$%].*"),
                "Only a shell would understand the beginning of " + path
                        + ": write the path without quotes and variables." + " If the name is meant, begin with ./");
        return path;
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException(problem);
        }
    }
}
