package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.cli.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import reactor.core.publisher.Flux;

@Command(name = "watch", description = "Prints the changes that the state machine emits, each with its position.")
final class WatchCommand extends ClusterCommand {

    @Option(
            names = "--from",
            paramLabel = "INDEX|POSITION",
            description = "Begin at this index, or after the change with this position (default: now).")
    private @Nullable String from;

    @Option(names = "--count", paramLabel = "N", description = "End after so many (default: never).")
    private long count = Long.MAX_VALUE;

    @Option(names = "--text", description = "Show values as UTF-8 text, not in hex.")
    private boolean isText;

    private record Line(long index, String position, String value) {}

    @Override
    int run(RaftClient<?, ?, byte[]> client) {
        if (count < 1) {
            throw new IllegalArgumentException("--count takes 1 or more, but is " + count);
        }
        for (Change<byte[]> change : changes(client).take(count).toIterable()) {
            String value = isText
                    ? new String(change.value(), StandardCharsets.UTF_8)
                    : HexFormat.of().formatHex(change.value());
            // Text is quoted, so that it can neither begin a line nor steer the terminal.
            print(
                    new Line(change.index(), change.position().toString(), value),
                    change.position() + " " + (isText ? Json.line(value) : value));
            if (isOutputClosed()) {
                break;
            }
        }
        return RaftApp.DONE;
    }

    private Flux<Change<byte[]>> changes(RaftClient<?, ?, byte[]> client) {
        if (from == null) {
            return client.watch();
        }
        return from.matches("[0-9]{1,18}")
                ? client.watch(Long.parseLong(from))
                : client.watch(WatchPosition.parse(from));
    }
}
