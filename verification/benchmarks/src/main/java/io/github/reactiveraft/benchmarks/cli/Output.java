package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.results.JsonLines;
import java.io.PrintWriter;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The common output of all commands. */
final class Output {

    /** The exit code if something failed. */
    static final int FAILED = 1;

    private Output() {}

    /** Prints a result and flushes it. */
    static void print(CommandSpec command, Record line) {
        print(command, line, () -> JsonLines.block(line));
    }

    /** Likewise, for a result with its own text. */
    static void print(CommandSpec command, Record line, Supplier<String> text) {
        PrintWriter out = command.commandLine().getOut();
        boolean isJson = command.root().userObject() instanceof BenchmarksApp app && app.isJson();
        out.println(isJson ? JsonLines.line(line) : text.get());
        out.flush();
    }

    /** Throws if the options are wrong. */
    static void require(CommandSpec command, boolean isRight, String message) {
        if (!isRight) {
            throw new ParameterException(command.commandLine(), message);
        }
    }
}
