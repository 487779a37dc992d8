package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.core.host.internal.AdoptedFiles;
import io.github.reactiveraft.core.storage.RaftStorage;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code log compact}: the way out of a full disk. */
@Command(
        name = "compact",
        sortOptions = false,
        description =
                "Makes room on a full disk: deletes the older snapshot of a node, or of each replica of a host, and the log that only it needs. No data is lost.",
        footer =
                "Exit code 0: done. 1: the directory is damaged, and nothing was deleted. 2: it is in use or cannot be read.")
public final class CompactCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIR", description = "A node's data directory.")
    private Path directory = Path.of("");

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJsonWanted;

    private record Compacted(long freedBytes) {}

    @Override
    public Integer call() {
        List<Path> all = new ArrayList<>(List.of(directory));
        AtomicLong freed = new AtomicLong();
        int worst = InspectCommand.run(spec.commandLine(), directory, (storage, out) -> {
            all.addAll(ReplicaDirectories.in(directory));
            return compact(storage, AdoptedFiles.catalogIn(directory), freed);
        });
        if (worst == InspectCommand.CANNOT_READ || (worst != InspectCommand.SOUND && all.size() == 1)) {
            return worst;
        }
        for (Path replica : all.subList(1, all.size())) {
            worst = Math.max(
                    worst,
                    InspectCommand.run(
                            spec.commandLine(), replica, (storage, out) -> compact(storage, replica, freed)));
        }
        spec.commandLine()
                .getOut()
                .println(
                        isJsonWanted
                                ? Json.line(new Compacted(freed.get()))
                                : freed.get() == 0
                                        ? "There is no older snapshot to delete: enlarge the disk, or free other files on it"
                                        : "Freed " + ((freed.get() + 1023) >> 10) + " KiB");
        return worst;
    }

    private static int compact(RaftStorage storage, Path files, AtomicLong freed) {
        long before = byteCount(files);
        storage.compact();
        freed.addAndGet(before - byteCount(files));
        return InspectCommand.SOUND;
    }

    private static long byteCount(Path files) {
        return Stream.ofNullable(files.toFile().listFiles(File::isFile))
                .flatMap(Stream::of)
                .mapToLong(File::length)
                .sum();
    }
}
