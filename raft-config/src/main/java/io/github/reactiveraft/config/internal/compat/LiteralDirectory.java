package io.github.reactiveraft.config.internal.compat;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Earlier releases took the name of a directory literally, with its quotes, {@code file:} or {@code ~}. A node that
 * moved on to the directory that was meant would come back without its data.
 */
public final class LiteralDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(LiteralDirectory.class);

    private LiteralDirectory() {}

    /** The directory of exactly this name, if there is one. Warns then. */
    public static Optional<Path> find(String typed) {
        Path literal;
        try {
            literal = Path.of(typed);
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
        if (!Files.isDirectory(literal)) {
            return Optional.empty();
        }
        LOG.warn(
                "The data are in {}, because an earlier release took the directory {} literally. Stop the node, and move them",
                literal.toAbsolutePath(),
                typed);
        return Optional.of(literal);
    }
}
