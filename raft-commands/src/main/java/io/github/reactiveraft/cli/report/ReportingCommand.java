package io.github.reactiveraft.cli.report;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.log.InspectCommand;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Mono;

/** Prints results for people or as JSON, and turns failures into one line and an exit code. */
public abstract class ReportingCommand implements Callable<Integer> {

    /** The name of standard input and output. */
    public static final Path PIPE = Path.of("-");

    private static final long MIB = 1 << 20;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print JSON, one object a line.")
    private boolean isJsonWanted;

    private record Failure(String error, String message) {}

    /** Does the work, and returns the exit code. */
    protected abstract int run();

    @Override
    public final Integer call() {
        try {
            return run();
        } catch (RaftException failure) {
            return failed(failure, exitCode(failure));
        } catch (StorageException refusal) {
            return failed(refusal, InspectCommand.exitCode(refusal));
        } catch (IllegalArgumentException | UncheckedIOException wrong) {
            return failed(wrong, ExitCodes.WRONG_USE);
        }
    }

    protected static int exitCode(RaftException failure) {
        if (failure instanceof RaftException.Denied) {
            return ExitCodes.DENIED;
        }
        return failure instanceof RaftException.Rejected || failure instanceof RaftException.Compacted
                ? ExitCodes.REFUSED
                : ExitCodes.NO_ANSWER;
    }

    private int failed(RuntimeException failure, int exitCode) {
        report(failure, String.valueOf(failure.getMessage()));
        return exitCode;
    }

    /** Tells people, and with {@code --json} also programs. */
    protected final void report(Throwable failure, String message) {
        if (isJsonWanted) {
            print(new Failure(failure.getClass().getSimpleName(), message), message);
        }
        tell(message);
    }

    public final void print(Object json, String text) {
        // The escapes are those of JSON, so the values stay the same.
        String line = isJsonWanted ? PrintableText.of(Json.line(json)) : text;
        (isOutputData() ? spec.commandLine().getErr() : spec.commandLine().getOut()).println(line);
    }

    /** Prints an item of a list in JSON, or adds it to the table that {@link #printRows} prints. */
    public final void printRow(Object json, TextTable table, @Nullable Object... cells) {
        if (isJsonWanted) {
            print(json, "");
        } else {
            table.add(cells);
        }
    }

    public final void printRows(TextTable table) {
        if (!isJsonWanted) {
            print(table, table.toString());
        }
    }

    /** Whether standard output carries data, so that all reports go to standard error. */
    protected boolean isOutputData() {
        return false;
    }

    protected final boolean isJsonWanted() {
        return isJsonWanted;
    }

    /** The program that has this command. */
    protected final <T> T program(Class<T> type) {
        return type.cast(spec.root().userObject());
    }

    /** Writes a line for people to standard error. */
    public final void tell(String line) {
        spec.commandLine().getErr().println(PrintableText.of(line));
    }

    /** Tells each tenth of work on a backup, unless that is small. */
    protected final BackupProgress progress(String doing) {
        AtomicLong toldTenths = new AtomicLong();
        return (done, total) -> {
            long tenths = Math.min(10, done * 10 / Math.max(1, total));
            if (total >= MIB && toldTenths.getAndSet(tenths) != tenths) {
                tell(doing + ": " + tenths * 10 + " % of " + total / MIB + " MiB");
            }
        };
    }

    /** Whether nobody reads the output any more, as after {@code | head}. */
    protected final boolean isOutputClosed() {
        return spec.commandLine().getOut().checkError();
    }

    protected static <T> T await(Mono<T> answer) {
        return Objects.requireNonNull(answer.block());
    }
}
