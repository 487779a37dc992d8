package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.core.storage.RaftStorage;
import java.io.File;
import java.io.PrintWriter;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code log compact}: the way out of a full disk. */
@Command(
        name = "compact",
        sortOptions = false,
        description =
                "Makes room on a full disk: deletes the older snapshot of a node or a replica, and the log that only it needs. No data is lost.",
        footer =
                "Exit code 0: done. 1: the directory is damaged, and nothing was deleted. 2: it is in use or cannot be read.")
public final class CompactCommand extends InspectCommand {

    private record Compacted(long freedBytes) {}

    @Override
    int inspect(RaftStorage storage, PrintWriter out) {
        long before = byteCount();
        storage.compact();
        long freed = before - byteCount();
        out.println(
                isJsonWanted()
                        ? Json.line(new Compacted(freed))
                        : freed == 0
                                ? "There is no older snapshot to delete: enlarge the disk, or free other files on it"
                                : "Freed " + ((freed + 1023) >> 10) + " KiB");
        return SOUND;
    }

    private long byteCount() {
        return Stream.ofNullable(directory().toFile().listFiles(File::isFile))
                .flatMap(Stream::of)
                .mapToLong(File::length)
                .sum();
    }
}
