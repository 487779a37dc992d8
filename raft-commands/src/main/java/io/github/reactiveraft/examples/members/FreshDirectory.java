package io.github.reactiveraft.examples.members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates a data directory when the user has not named one. */
public final class FreshDirectory {

    private FreshDirectory() {}

    /** Creates it among the system's temporary files and does not delete it. */
    public static Path startingWith(String prefix) {
        try {
            return Files.createTempDirectory(prefix);
        } catch (IOException refused) {
            throw new StartFailure(
                    "Cannot create a directory for the data: " + refused + "; name one with --directory", refused);
        }
    }
}
