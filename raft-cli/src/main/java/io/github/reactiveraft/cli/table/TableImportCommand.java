package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.cli.service.ServiceCommand;
import io.github.reactiveraft.cli.terminal.ExactText;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import reactor.core.publisher.Mono;

@Command(
        name = "import",
        sortOptions = false,
        description =
                "Writes the rows of a file in JSON Lines, CSV or PostgreSQL's text format to a table of a running service. It needs the role admin. It runs no handler and emits no event. Good rows are written even if others are bad, and you can repeat it.",
        footer =
                "A row has a key of up to 4 KiB and a value of up to 1 MiB of JSON, and takes up to 2,097,152 characters in the file. Exit code 1 means that some rows were not taken.")
final class TableImportCommand extends ServiceCommand {

    private static final int PROGRESS_ROWS = 100_000;
    private static final int PROGRESS_BYTES = 32 << 20;

    @Parameters(index = "0", paramLabel = "TABLE", converter = ExactText.class, description = "The table's name.")
    private String table = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The rows; - for standard input.")
    private Path path = PIPE;

    @Option(names = "--dry-run", description = "Check all rows, but write none.")
    private boolean isDryRun;

    @Option(names = "--overwrite", description = "Replace the whole row if the table has one with the same key.")
    private boolean overwrites;

    @Option(names = "--skip-existing", description = "Leave such a row alone, and do not count that as bad.")
    private boolean skipsExisting;

    @Option(
            names = "--max-bad-rows",
            paramLabel = "N",
            defaultValue = "100",
            description = "Stop soon after more than so many bad rows (default: ${DEFAULT-VALUE}).")
    private long maxBadCount;

    @Mixin
    private FileOptions options = new FileOptions();

    private final Interruption interruption = new Interruption();
    private final AtomicBoolean hasToldOfOverload = new AtomicBoolean();
    private long toldRows;
    private long toldBytes;

    @Override
    protected int run() {
        if (overwrites && skipsExisting) {
            throw new IllegalArgumentException("Give either --overwrite or --skip-existing, not both");
        }
        options.requireConsistent();
        try (interruption;
                InputStream content =
                        path.equals(PIPE) ? program(Terminal.class).in() : Files.newInputStream(path);
                TextInput input =
                        new TextInput(interruption.bounded(content), options.encoding, isFile() ? path : null)) {
            return withShards(shards -> importInto(shards, input));
        } catch (NoSuchFileException missing) {
            throw new UncheckedIOException("There is no file " + path, missing);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + path + ": " + unreadable, unreadable);
        }
    }

    /** Whether it can be read twice. On some systems, a name such as /dev/stdin shares its position with the first. */
    private boolean isFile() {
        return !path.equals(PIPE)
                && !path.startsWith("/dev/fd")
                && !path.endsWith("stdin")
                && Files.isRegularFile(path);
    }

    private int importInto(List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients, TextInput input) {
        RowSender.Shards shards = (shard, request) -> answerTo(request, clients.get(shard));
        Import empty = new Import(
                table,
                List.of(),
                overwrites,
                clients.size() == 1,
                Optional.of(Import.Growth.NONE).filter(any -> isDryRun));
        // This also shows, before anything is written, that each shard lets this caller import into the table.
        List<Map<String, String>> schemas = IntStream.range(0, clients.size())
                .mapToObj(shard -> shards.submit(shard, empty).schema().orElseThrow())
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (SeenHashes seen = new SeenHashes()) {
            TableShape shape = TableShape.of(table, schemas.get(0), Set.of());
            interruption.catchSignals();
            RowReader file = readerUnlessInterrupted(input, shape);
            ImportTally tally = new ImportTally(this, file, skipsExisting, isJsonWanted());
            long size = isFile() ? Files.size(path) : 0;
            Optional<RaftException> failure = new ImportRun(
                            file, shape.keys(), new RowSender(empty, clients.size(), shards, threads), tally, seen)
                    .run(maxBadCount, rowCount -> tellProgress(rowCount, input.byteCount(), size));
            tally.print(table, isDryRun);
            file.warning().ifPresent(this::tell);
            return interruption
                    .exitCode()
                    .filter(any -> tally.isStopped())
                    .or(() -> failure.map(TableImportCommand::exitCode))
                    .orElse(tally.isStopped() || tally.badCount() > 0 ? ExitCodes.REFUSED : ExitCodes.DONE);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + path + ": " + unreadable, unreadable);
        } finally {
            threads.shutdown();
        }
    }

    private Import.Answer answerTo(Import request, RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        ServiceMessage command = Signature.message(request);
        JsonText answer = result(send(() -> interruption
                .bounded(submit(client, command))
                .onErrorMap(
                        FailureReason.UNKNOWN_BUILT_IN::isReasonOf,
                        older -> new RaftException.Rejected(
                                "The leader runs a release that cannot import rows: upgrade all members", older))
                .onErrorResume(TableImportCommand::isShed, this::asUnavailable)));
        return (Import.Answer)
                TypeMapper.of(Import.Answer.class).decode(answer.text().getBytes(UTF_8));
    }

    /**
     * Whether a member has refused the command for its long queue. The client does not repeat that by itself, but it is
     * safe to, because the command is in no log.
     */
    private static boolean isShed(Throwable failure) {
        return failure instanceof RaftException.Overloaded refusal
                && refusal.isDefinitelyNotDone()
                && FailureReason.LONG_WAIT.isReasonOf(refusal);
    }

    /** The outcome after which {@link #send} pauses and tries again. */
    private Mono<ServiceMessage> asUnavailable(Throwable refusal) {
        if (!hasToldOfOverload.getAndSet(true)) {
            tell("The import pauses while the service refuses commands because of its max-queue-time");
        }
        return Mono.just(
                ServiceMessage.of("{\"unavailable\":" + Cells.quoted(String.valueOf(refusal.getMessage())) + "}"));
    }

    /** After an interruption, returns a reader that fails at the first row, so that there is still a summary. */
    private RowReader readerUnlessInterrupted(TextInput input, TableShape shape) throws IOException {
        try {
            return readerOf(input, shape);
        } catch (IllegalArgumentException unreadable) {
            if (interruption.exitCode().isEmpty()) {
                throw unreadable;
            }
            return () -> {
                throw new IllegalArgumentException(Interruption.TEXT, unreadable);
            };
        }
    }

    private RowReader readerOf(TextInput input, TableShape shape) throws IOException {
        String start = input.start().stripLeading();
        if (!options.describeCells() && start.matches("(?s)\\[\\s*[{\\]].*")) {
            throw new IllegalArgumentException(
                    "The file is a JSON array, but each row must be a line of its own: write it as JSON Lines");
        }
        if (start.isEmpty()) {
            tell("The file is empty");
        }
        boolean isJson = options.format == RowFormat.jsonl
                || (start.isEmpty() && options.format != RowFormat.csv)
                || (start.startsWith("{") && !options.describeCells());
        return isJson
                ? new JsonLinesReader(input, shape, options, overwrites)
                : new CsvRowReader(input, shape, options, overwrites);
    }

    private void tellProgress(long rowCount, long byteCount, long size) {
        if (rowCount - toldRows >= PROGRESS_ROWS || byteCount - toldBytes >= PROGRESS_BYTES) {
            toldRows = rowCount;
            toldBytes = byteCount;
            tell((isDryRun ? "Checking: " : "Importing: ") + rowCount + " rows"
                    + (size == 0 ? "" : ", " + byteCount * 100 / size + " % of the file"));
        }
    }
}
