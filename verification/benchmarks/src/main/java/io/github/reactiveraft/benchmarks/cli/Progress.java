package io.github.reactiveraft.benchmarks.cli;

import java.io.PrintWriter;

/** Prints progress to standard error; on a terminal, in one line that is overwritten. */
final class Progress {

    private static final String CLEAR_LINE = "\r\u001b[K";

    private final PrintWriter err;
    private final boolean isTerminal;

    @SuppressWarnings("SystemConsoleNull") // The app selects a console that is null without a terminal.
    Progress(PrintWriter err) {
        this.err = err;
        this.isTerminal = System.console() != null;
    }

    /** Prints a line that the next one overwrites. */
    void now(String line) {
        if (isTerminal) {
            err.print(CLEAR_LINE + line);
        } else {
            err.println(line);
        }
        err.flush();
    }

    /** Prints a line that stays. */
    void note(String line) {
        err.println((isTerminal ? CLEAR_LINE : "") + line);
        err.flush();
    }

    /** Clears the line before other output. */
    void clear() {
        if (isTerminal) {
            err.print(CLEAR_LINE);
            err.flush();
        }
    }
}
