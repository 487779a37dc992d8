package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartChecks.checked;
import static io.github.reactiveraft.spring.StartChecks.require;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Reads {@code raft.directory}. What is no plain path must not become a folder below the working directory, which a
 * container loses.
 */
final class DataDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
    private static final String PROPERTY = "raft.directory";

    private DataDirectory() {}

    static Path of(String typed, Environment environment) {
        require(!typed.contains("${"), PROPERTY + " has an unresolved placeholder", "Set the variable in " + typed);
        String path = typed.strip();
        boolean isPlain = path.equals(typed) && !path.matches("(?s)([\"'~$%]|[a-zA-Z][\\w+.-]+:).*");
        if (!isPlain && isTakenLiterally(typed)) {
            LOG.warn(
                    "The data are in {}, because an earlier release took {}={} literally. Stop the node, and move them",
                    Path.of(typed).toAbsolutePath(),
                    PROPERTY,
                    typed);
            return Path.of(typed);
        }
        return checked(PROPERTY, () -> Path.of(withHome(withoutScheme(path), environment)));
    }

    /** A node that moved on to the directory that was meant would come back without its data. */
    private static boolean isTakenLiterally(String typed) {
        try {
            return Files.isDirectory(Path.of(typed));
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    private static String withoutScheme(String path) {
        if (!StringUtils.startsWithIgnoreCase(path, "file:")) {
            require(
                    !path.matches("(?is)(classpath\\*?:|optional:|[a-z][\\w+.-]+:/).*"),
                    PROPERTY + " is '" + path + "', which is no directory of a file system",
                    "Write a path, such as /var/lib/raft");
            return path;
        }
        String rest = path.substring("file:".length()).replaceFirst("^//(localhost)?(?=/)", "");
        require(
                !rest.isEmpty() && !rest.startsWith("//"),
                PROPERTY + " is '" + path + "', a URL with a host or without a path",
                "Write file:///absolute/path, or only the path");
        return StringUtils.uriDecode(rest, StandardCharsets.UTF_8).replaceFirst("^/(?=[A-Za-z]:/)", "");
    }

    private static String withHome(String path, Environment environment) {
        if (path.matches("(?s)~([/\\\\].*)?")) {
            String home = environment.getProperty("user.home", "");
            require(
                    Path.of(home).isAbsolute(),
                    PROPERTY + " begins with ~, but this user has no home directory",
                    "Write the whole path");
            return home + path.substring(1);
        }
        require(
                !path.matches("(?s)[\"'~$%].*"),
                PROPERTY + " is " + path + ", whose beginning only a shell would understand",
                "Write the path without quotes, and a variable as ${NAME}. If the name is meant, begin with ./");
        return path;
    }
}
