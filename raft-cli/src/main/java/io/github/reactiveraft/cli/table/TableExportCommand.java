package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.backup.BackupManifest;
import io.github.reactiveraft.cli.backup.SavedService;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.cli.service.ServiceCommand;
import io.github.reactiveraft.cli.terminal.ExactText;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.KeyLayout;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.machine.RowExcerpt;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description =
                "Writes the rows of a table as JSON Lines, CSV or PostgreSQL's text format, from all shards and as of one moment. It reads a running service, which needs the role admin, or a backup.",
        footer =
                "Its heap does not grow with the table. A row has a key of up to 4 KiB, and a value of up to 1 MiB of JSON.")
final class TableExportCommand extends ServiceCommand {

    private static final int PROGRESS_BYTES = 32 << 20;
    private static final int MOST_ROWS_IN_A_READ = 10_000;

    @Parameters(index = "0", paramLabel = "TABLE", converter = ExactText.class, description = "The table's name.")
    private String table = "";

    @Parameters(
            index = "1..*",
            paramLabel = "PART",
            converter = ExactText.class,
            description = "Only the rows whose keys have these first parts.")
    private List<String> parts = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "PART",
            converter = ExactText.class,
            description = "Only the rows from this key on. Repeat it for each further part of the key.")
    private List<String> from = new ArrayList<>();

    @Option(
            names = "--before",
            paramLabel = "PART",
            converter = ExactText.class,
            description = "Only the rows before this key. Repeat it likewise.")
    private List<String> before = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "A new file (default: standard output).")
    private Path output = PIPE;

    @Mixin
    private ExportOptions options = new ExportOptions();

    @Option(
            names = "--backup",
            paramLabel = "PATH",
            description = "Read this file from 'raft backup', or directory from 'raft groups backup', and no cluster.")
    private @Nullable Path backup;

    private boolean isOfOneMoment = true;
    private long toldBytes;

    private record Exported(String table, long rows, String logTime) {}

    @Override
    protected boolean isOutputData() {
        return output.equals(PIPE);
    }

    @Override
    protected int run() {
        if (!isOutputData() && Files.exists(output)) {
            throw new IllegalArgumentException(output + " exists, and an export replaces no file: choose another name");
        }
        if (output.toString().matches("(?i).*\\.(xlsx?|ods|parquet|gz|zip)")) {
            throw new IllegalArgumentException("An export is plain text: name the file .csv or .jsonl");
        }
        options.requireConsistent();
        if (backup != null) {
            List<Backup> files = verified(backup);
            return export(
                    files.size(),
                    rows -> files.forEach(
                            file -> SavedService.read(file, rows, progress("Exporting " + file.group()))));
        }
        return withShards(shards -> export(shards.size(), rows -> {
            Optional<RowExcerpt> excerpt = inOneRead(shards);
            if (excerpt.isPresent()) {
                rows.onHeader(excerpt.get().header().orElseThrow());
                excerpt.get().rows().forEach(row -> rows.onRow(table, row.key(), row.value(), row.expiresAt()));
                return;
            }
            if (shards.size() > 1) {
                shards.forEach(this::endSessionLater);
            }
            try (LiveBackups backups = new LiveBackups(shards)) {
                backups.read(rows, byteCount -> tellProgress(rows, byteCount));
            }
        }));
    }

    private RowSelection.Range range() {
        return new RowSelection.Range(parts, from, before);
    }

    /** All rows of the range, if one shard has them and can answer with them. Otherwise it takes snapshots. */
    private Optional<RowExcerpt> inOneRead(List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> shards) {
        List<String> shared = range().sharedParts();
        if (shards.size() > 1 && shared.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> schema = schemaOf(status(shards.get(0)));
        if (!TableShape.isIn(schema, table)) {
            return Optional.empty();
        }
        KeyLayout layout = TableShape.of(table, schema, Set.of()).keys();
        KeyRange keys = range().keys(layout);
        String prefix = "[" + String.join(",", RowSelection.Range.json(layout, shared)) + "]";
        ServiceMessage query = Signature.message(
                new BuiltIn.GetRows(table, prefix, Optional.of(keys.from()), keys.before(), MOST_ROWS_IN_A_READ, true));
        Optional<RowExcerpt> first = excerpt(shards.get(0), query);
        Optional<Integer> owner = shards.size() == 1 ? Optional.of(0) : first.flatMap(RowExcerpt::owner);
        IntFunction<Optional<RowExcerpt>> whole = shard -> (shard == 0 ? first : excerpt(shards.get(shard), query))
                .filter(found -> found.header().isPresent());
        // Rows that were written before the table got its shard key may be in any shard.
        return owner.filter(shard -> IntStream.range(0, shards.size())
                        .filter(other -> other != shard)
                        .mapToObj(whole)
                        .allMatch(found ->
                                found.filter(other -> other.rows().isEmpty()).isPresent()))
                .flatMap(whole::apply);
    }

    /** Empty if the member is migrating, cannot send so much, or rejects the query because it does not know it. */
    private static Optional<RowExcerpt> excerpt(
            RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> shard, ServiceMessage query) {
        return shard.read(query)
                .onErrorComplete(RaftException.Rejected.class)
                .onErrorComplete(RaftException.ResultLost.class)
                .blockOptional()
                .map(answer -> outcome(answer))
                .filter(outcome -> outcome.getKey().equals("result"))
                .map(outcome -> (RowExcerpt) TypeMapper.of(RowExcerpt.class)
                        .decode(outcome.getValue().text().getBytes(UTF_8)));
    }

    private void tellProgress(RowSelection rows, long byteCount) {
        if (byteCount - toldBytes >= PROGRESS_BYTES) {
            toldBytes = byteCount;
            tell("Exporting: " + rows.rowCount() + " rows, from " + (byteCount >> 20) + " MiB of the service's state");
        }
    }

    /** Verifies each file in a pass of its own, so that no row of a damaged file is exported. */
    private List<Backup> verified(Path source) {
        Function<Path, Backup> verifier = file -> {
            Backup saved = Backups.verify(file, progress("Verifying " + file));
            if (Backups.isLocal(saved)) {
                tell(file + " ends at " + saved.logTime() + ". " + PrintedBackup.LOCAL);
            }
            return saved;
        };
        if (!Files.isDirectory(source)) {
            return List.of(verifier.apply(source));
        }
        try {
            BackupManifest manifest = BackupManifest.read(source);
            BackupManifest.Group group = groupIn(manifest, source);
            BackupManifest.warningOf(source, group.name()).ifPresent(warning -> {
                isOfOneMoment = false;
                tell(warning);
            });
            return manifest.verified(source, group, verifier);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read " + source + ": " + unreadable, unreadable);
        }
    }

    private BackupManifest.Group groupIn(BackupManifest manifest, Path source) {
        List<String> names =
                manifest.groups().stream().map(BackupManifest.Group::name).toList();
        int position = !isGroupGiven() && names.size() == 1 ? 0 : names.indexOf(group());
        if (position < 0) {
            throw new IllegalArgumentException(source + " has " + names
                    + ": name one of these with --group, or the file of one shard with --backup");
        }
        return manifest.groups().get(position);
    }

    private int export(int shardCount, Consumer<RowSelection> source) {
        RowSelection rows;
        try {
            rows = isOutputData() ? write(program(Terminal.class).out(), source) : writeFile(source);
        } catch (UncheckedIOException failed) {
            if (isOutputData() && program(Terminal.class).hasOutputFailed()) {
                // The reader of a pipe may leave when it has enough. The program reports any other loss.
                return ExitCodes.DONE;
            }
            throw cannotWrite(failed.getCause());
        } catch (IOException failed) {
            throw cannotWrite(failed);
        }
        print(
                new Exported(table, rows.rowCount(), rows.time().toString()),
                "Exported " + rows.rowCount() + (rows.rowCount() == 1 ? " row" : " rows") + " of " + table + ", as of "
                        + rows.time());
        rows.shard()
                .filter(any -> shardCount == 1)
                .ifPresent(
                        shard -> tell(
                                "These are only the rows of shard " + shard
                                        + ". For all rows, name what the shards share: their group's name, or their backups' directory"));
        if (rows.oversizedCount() > 0) {
            tell("Rows that lack their defaults, because these would make them too large to import: "
                    + rows.oversizedCount());
        }
        if (!rows.migrations().isEmpty()) {
            tell(
                    "The migrations " + rows.migrations()
                            + " were not over, so rows may be missing or in their former shape: export again later, or use another backup");
        }
        return rows.migrations().isEmpty() && isOfOneMoment ? ExitCodes.DONE : ExitCodes.REFUSED;
    }

    private UncheckedIOException cannotWrite(@Nullable IOException cause) {
        return new UncheckedIOException("The export has failed: " + cause, Objects.requireNonNull(cause));
    }

    /** Only its owner may read the file, and it gets its name when it is complete. */
    private RowSelection writeFile(Consumer<RowSelection> source) throws IOException {
        Path directory = Objects.requireNonNull(output.toAbsolutePath().getParent());
        Path partial = Files.createTempFile(directory, output.getFileName() + ".", ".partial");
        partial.toFile().deleteOnExit();
        try (FileChannel file = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            RowSelection rows = write(Channels.newOutputStream(file), source);
            file.force(true);
            Files.move(partial, output);
            return rows;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private RowSelection write(OutputStream out, Consumer<RowSelection> source) {
        RowWriter writer = options.writer(out, output);
        RowSelection rows = new RowSelection(table, range(), writer);
        source.accept(rows);
        writer.flush();
        writer.warnings().forEach(this::tell);
        return rows;
    }
}
