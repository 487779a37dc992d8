package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.spi.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the replicas in the directory of a host. */
final class ReplicaDirectories {

    private ReplicaDirectories() {}

    /** Empty for the directory of a single node. */
    static List<Path> in(Path host) {
        Path groups = host.resolve("groups");
        if (!Files.isDirectory(groups)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(groups)) {
            return all.filter(path ->
                            GroupId.tryParse(String.valueOf(path.getFileName())).isPresent())
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new StorageException(
                    StorageException.Reason.IO, "Cannot list " + groups + ": " + unreadable, unreadable);
        }
    }
}
