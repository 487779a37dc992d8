package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.core.storage.RaftStorage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "dump",
        sortOptions = false,
        description = {
            "Prints the entries of a node's log that a start would keep, one per line:",
            "index, term, type, log time, payload bytes and the command."
        },
        footer = "Exit code 0: that was all. 1: the log is damaged; what can be read was printed. "
                + "2: it is in use or cannot be read.")
public non-sealed class DumpCommand extends InspectCommand {

    /** The number of lines between checks for a closed output, so that 'dump | head' ends. */
    private static final int CHECK_INTERVAL = 1_000;

    @Option(
            names = "--from",
            paramLabel = "INDEX",
            defaultValue = "1",
            description = "The first entry to print, 1 and more (default: ${DEFAULT-VALUE}).")
    private long from;

    @Option(
            names = "--to",
            paramLabel = "INDEX",
            defaultValue = "9223372036854775807",
            showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
            description = "The last one (default: the last in the log).")
    private long to;

    @Override
    int inspect(RaftStorage storage, PrintWriter out) {
        if (from < 1 || to < from) {
            throw wrong("--from takes 1 and more, --to no less than that, but they are " + from + " and " + to);
        }
        storage.entries(from, to)
                .map(entry -> PrintedEntry.of(entry, decode(entry.proposal())))
                .takeWhile(line -> line.index() % CHECK_INTERVAL != 0 || !out.checkError())
                .doOnNext(line -> out.println(isJsonWanted() ? Json.line(line.fields()) : line.text()))
                .blockLast();
        List<Path> replicas = ReplicaDirectories.in(directory());
        if (!replicas.isEmpty()) {
            out.flush();
            commandLine()
                    .getErr()
                    .println("This covers only the catalog of a host: for a group, name its directory, such as "
                            + replicas.get(0));
        }
        return replicas.isEmpty() ? SOUND : CANNOT_READ;
    }

    /** What an application knows of an entry, as more fields of its line; nothing by default. */
    protected Map<String, Optional<?>> decode(Proposal entry) {
        return Map.of();
    }
}
