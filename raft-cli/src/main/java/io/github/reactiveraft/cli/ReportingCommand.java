package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.json.Json;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Mono;

/** Prints results for people or as JSON, and turns failures into one line and an exit code. */
abstract class ReportingCommand implements Callable<Integer> {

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
        String message = String.valueOf(failure.getMessage());
        if (isJsonWanted) {
            print(new Failure(failure.getClass().getSimpleName(), message), message);
        }
        spec.commandLine().getErr().println(message);
        return exitCode;
    }

    final void print(Object json, String text) {
        spec.commandLine().getOut().println(isJsonWanted ? Json.line(json) : text);
    }

    /** Whether nobody reads the output any more, as after {@code | head}. */
    final boolean isOutputClosed() {
        return spec.commandLine().getOut().checkError();
    }

    static <T> T await(Mono<T> answer) {
        return Objects.requireNonNull(answer.block());
    }
}
