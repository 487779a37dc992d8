package io.github.reactiveraft.cli.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;

/**
 * A shell that stops a command if this process dies first, for example by SIGKILL or a crash of the JVM. It learns of
 * that when the system closes its standard input.
 */
final class Watchdog {

    /** Without pgrep, only the command itself is stopped. */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM USR1 USR2 ALRM
            read -r never
            tree() { echo "$1"; for child in $(pgrep -P "$1"); do tree "$child"; done; }
            all=$(tree "$1")
            kill -s TERM $all
            sleep "$2"
            kill -s KILL $all
            """;

    private final Process shell;

    /** @param grace between SIGTERM and SIGKILL */
    Watchdog(Process command, Duration grace) throws IOException {
        String seconds = Double.toString(grace.toMillis() / 1_000.0);
        this.shell = new ProcessBuilder(
                        "/bin/sh", "-c", SCRIPT, "raft-lock-watchdog", Long.toString(command.pid()), seconds)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start();
    }

    /** The command has ended. */
    void dismiss() {
        shell.destroyForcibly();
    }
}
