package io.github.reactiveraft.cli.process;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shell that stops a command if this process dies first, for example by SIGKILL or a crash of the JVM. It learns of
 * that when the system closes its standard input, and then runs {@link #main} in a new JVM. So the command is stopped
 * by the same code as otherwise, and by no tool that a system may lack.
 */
final class ParentDeathWatchdog {

    /** Each line of input has the grace and the process ids, and replaces the one before. */
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM TSTP USR1 USR2 ALRM PIPE
            echo ready
            last=0
            while read -r line; do last=$line; done
            "$@" $last || { set -- $last; shift; kill -s KILL "$@"; }
            """;

    /** They are meant for the first JVM, and may keep a second one from starting, as a debugger's port does. */
    private static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private final Process shell;
    private final Writer input;

    /** Returns when signals cannot end it any more. The parameters are those of {@link ProcessTree}. */
    ParentDeathWatchdog(String mark, long session) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "raft-lock-watchdog"));
        command.add(java());
        command.addAll(List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", classPath(), ParentDeathWatchdog.class.getName()));
        command.addAll(List.of(mark, Long.toString(session)));
        this.shell = startDetached(command);
        this.input = shell.outputWriter(StandardCharsets.US_ASCII);
        if (shell.getInputStream().read() < 0) {
            throw new IOException("/bin/sh has not started");
        }
    }

    private static String java() throws IOException {
        return ProcessHandle.current().info().command().orElseThrow(() -> new IOException("The JVM has no path"));
    }

    private static String classPath() throws IOException {
        URL jar =
                ParentDeathWatchdog.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return new File(jar.toURI()).getPath();
        } catch (URISyntaxException | IllegalArgumentException noFile) {
            throw new IOException(jar + " is not a file", noFile);
        }
    }

    /** A SIGKILL for the whole process group would end it, but not a command such as {@code timeout} that has left. */
    private static Process startDetached(List<String> command) throws IOException {
        try {
            return start(Stream.concat(Stream.of("setsid"), command.stream()).toList());
        } catch (IOException noSetsid) {
            return start(command);
        }
    }

    private static Process start(List<String> command) throws IOException {
        // No JVM starts in a working directory that the command has removed.
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(new File("/")).redirectError(Redirect.DISCARD);
        builder.environment().keySet().removeAll(JVM_VARIABLES);
        return builder.start();
    }

    /**
     * Says what to stop. Call it again when one of them has ended, because the system may use its id again.
     *
     * @param grace between SIGTERM and SIGKILL
     */
    void watch(List<ProcessHandle> processes, Duration grace) throws IOException {
        input.write(processes.stream()
                .map(process -> " " + process.pid())
                .collect(Collectors.joining("", Long.toString(grace.toMillis()), "\n")));
        input.flush();
    }

    /** The command has ended. */
    void dismiss() {
        // Not by the Process, which also closes the input.
        shell.toHandle().destroyForcibly();
    }

    /** Takes the mark, the session, the grace in milliseconds, and process ids. */
    public static void main(String[] arguments) {
        ProcessTree tree = new ProcessTree(arguments[0], Long.parseLong(arguments[1]));
        Stream.of(arguments)
                .skip(3)
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .forEach(tree::add);
        tree.includeOrphans();
        tree.stop(Duration.ofMillis(Long.parseLong(arguments[2])), left -> {});
    }
}
