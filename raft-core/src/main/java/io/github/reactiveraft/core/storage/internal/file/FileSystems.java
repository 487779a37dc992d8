package io.github.reactiveraft.core.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows the types of file systems that can lose what a node has acknowledged. */
public final class FileSystems {

    private static final Logger LOG = LoggerFactory.getLogger(FileSystems.class);

    private FileSystems() {}

    public static void warnIfUnsafe(Path directory) {
        try {
            String type = Files.getFileStore(directory).type();
            dangerOf(type)
                    .ifPresent(danger -> LOG.warn(
                            "{} is on a file system of the type {}, {}: outside of tests, use a local disk or a volume",
                            directory,
                            type,
                            danger));
        } catch (IOException unknown) {
            LOG.debug("The file system of {} is not known", directory, unknown);
        }
    }

    static Optional<String> dangerOf(String type) {
        if (type.matches("tmpfs|ramfs|overlay|aufs")) {
            return Optional.of("whose data is lost with the machine or the container");
        }
        return type.matches("nfs.*|cifs|smb.*|9p|v9fs|vboxsf|virtiofs|fuse\\..*")
                ? Optional.of("on which a sync or a lock may not hold")
                : Optional.empty();
    }
}
