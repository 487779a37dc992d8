package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.log.InspectCommand;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.transport.rsocket.internal.Printable;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Mono;

/** Prints results for people or as JSON, and turns failures into one line and an exit code. */
abstract class ReportingCommand implements Callable<Integer> {

    private static final long MIB = 1 << 20;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print JSON, one object a line.")
    private boolean isJsonWanted;

    private record Failure(String error, String message) {}

    /** Does the work, and returns the exit code. */
    abstract int run();

    @Override
    public final Integer call() {
        try {
            return run();
        } catch (RaftException failure) {
            return failed(failure, exitCode(failure));
        } catch (StorageException refusal) {
            return failed(refusal, InspectCommand.exitCode(refusal));
        } catch (IllegalArgumentException | UncheckedIOException wrong) {
            return failed(wrong, RaftApp.WRONG_USE);
        }
    }

    private static int exitCode(RaftException failure) {
        if (failure instanceof RaftException.Denied) {
            return RaftApp.DENIED;
        }
        return failure instanceof RaftException.Rejected || failure instanceof RaftException.Compacted
                ? RaftApp.REFUSED
                : RaftApp.NO_ANSWER;
    }

    private int failed(RuntimeException failure, int exitCode) {
        report(failure, String.valueOf(failure.getMessage()));
        return exitCode;
    }

    /** Tells people, and with {@code --json} also programs. */
    final void report(Throwable failure, String message) {
        if (isJsonWanted) {
            print(new Failure(failure.getClass().getSimpleName(), message), message);
        }
        tell(message);
    }

    final void print(Object json, String text) {
        // The escapes are those of JSON, so the values stay the same.
        String line = isJsonWanted ? Printable.of(Json.line(json)) : text;
        (isOutputData() ? spec.commandLine().getErr() : spec.commandLine().getOut()).println(line);
    }

    /** Prints an item of a list in JSON, or adds it to the table that {@link #printRows} prints. */
    final void printRow(Object json, Table table, @Nullable Object... cells) {
        if (isJsonWanted) {
            print(json, "");
        } else {
            table.add(cells);
        }
    }

    final void printRows(Table table) {
        if (!isJsonWanted) {
            print(table, table.toString());
        }
    }

    /** Whether standard output carries data, so that all reports go to standard error. */
    boolean isOutputData() {
        return false;
    }

    final boolean isJsonWanted() {
        return isJsonWanted;
    }

    /** The process, for the commands that only {@code raft} has. */
    final RaftApp app() {
        return (RaftApp) spec.root().userObject();
    }

    /** Writes a line for people to standard error. */
    final void tell(String line) {
        spec.commandLine().getErr().println(Printable.of(line));
    }

    /** Tells each tenth of work on a backup, unless that is small. */
    final BackupProgress progress(String doing) {
        AtomicLong toldTenths = new AtomicLong();
        return (done, total) -> {
            long tenths = Math.min(10, done * 10 / Math.max(1, total));
            if (total >= MIB && toldTenths.getAndSet(tenths) != tenths) {
                tell(doing + ": " + tenths * 10 + " % of " + total / MIB + " MiB");
            }
        };
    }

    /** Whether nobody reads the output any more, as after {@code | head}. */
    final boolean isOutputClosed() {
        return spec.commandLine().getOut().checkError();
    }

    static <T> T await(Mono<T> answer) {
        return Objects.requireNonNull(answer.block());
    }
}
