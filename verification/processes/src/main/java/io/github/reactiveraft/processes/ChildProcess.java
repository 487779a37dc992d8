package io.github.reactiveraft.processes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A program in another process, which is killed when this process ends. */
public final class ChildProcess implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration EXIT_POLL = Duration.ofMillis(1);
    private static final Duration OUTPUT_POLL = Duration.ofMillis(20);

    /** A shell that reports that it runs, waits for a line, and then sends a signal to some processes. */
    private static final List<String> SIGNAL = List.of("sh", "-c", "echo; read -r go; kill \"$@\"", "sh");

    private final Process process;
    private final Path out;
    private final Path err;

    private ChildProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Starts a program; its output is appended to {@code out.txt} and {@code err.txt} in the directory. */
    public static ChildProcess start(Path directory, List<String> command) {
        return start(
                directory,
                command,
                Redirect.appendTo(directory.resolve("out.txt").toFile()));
    }

    /** Starts a program whose {@link #output} is read here; its standard error is appended to {@code err.txt}. */
    public static ChildProcess startDialogue(Path directory, List<String> command) {
        return start(directory, command, Redirect.PIPE);
    }

    private static ChildProcess start(Path directory, List<String> command, Redirect output) {
        Path err = directory.resolve("err.txt");
        try {
            Files.createDirectories(directory);
            Process process = new ProcessBuilder(command)
                    .redirectOutput(output)
                    .redirectError(Redirect.appendTo(err.toFile()))
                    .start();
            ChildProcess started = new ChildProcess(process, directory.resolve("out.txt"), err);
            CleanupHook.add(started, directory);
            return started;
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot start " + command, refused);
        }
    }

    /**
     * The command that runs a Java program, which exits if its memory is not enough.
     *
     * @param heap the heap's size, as after {@code -Xmx}
     * @param arguments the other arguments of {@code java}
     */
    public static List<String> java(String heap, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(arguments);
        return command;
    }

    /** Its standard input; close it to end the program's input. */
    public Writer input() {
        return process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Its standard output, if it was started for a dialogue. */
    public BufferedReader output() {
        return process.inputReader(StandardCharsets.UTF_8);
    }

    /** The standard output of this program and of earlier ones in the same directory. */
    public List<String> outLines() {
        return lines(out);
    }

    /** The standard error of this program and of earlier ones in the same directory. */
    public List<String> errLines() {
        return lines(err);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Waits for an output line with this start, and returns it. */
    public String awaitLine(String start) {
        long begunAt = System.nanoTime();
        while (true) {
            boolean isOver = !isAlive() || System.nanoTime() - begunAt > TIMEOUT.toNanos();
            for (String line : outLines()) {
                if (line.startsWith(start)) {
                    return line;
                }
            }
            if (isOver) {
                throw new IllegalStateException("The process did not print '" + start + "': " + errLines());
            }
            Pause.of(OUTPUT_POLL);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits for its end. */
    public int exitCode() {
        return exitCode(TIMEOUT);
    }

    /** Waits for the end of a program that may take long. */
    public int exitCode(Duration limit) {
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("The process did not end within " + limit + ": " + errLines());
            }
            return process.exitValue();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for a process to end", interrupted);
        }
    }

    /** Asks it to stop, like {@code kill}. */
    public void terminate() {
        process.destroy();
    }

    /** Kills it and its child processes, like {@code kill -9}; does not wait for their end. */
    public void kill() {
        handles().forEach(ProcessHandle::destroyForcibly);
    }

    /** Kills it and its child processes, and waits until all have ended. */
    @Override
    public void close() {
        List<ProcessHandle> all = handles();
        all.forEach(ProcessHandle::destroyForcibly);
        exitCode();
        long endedAt = System.nanoTime();
        for (ProcessHandle each : all) {
            // Not onExit, which is hundreds of milliseconds late for a process that is not a direct child.
            while (LinuxMetrics.isAlive(each.pid())) {
                if (System.nanoTime() - endedAt > TIMEOUT.toNanos()) {
                    throw new IllegalStateException("Process " + each.pid() + " did not end after kill -9");
                }
                Pause.of(EXIT_POLL);
            }
        }
        CleanupHook.remove(this);
    }

    /**
     * Suspends it and its child processes, like {@code kill -STOP}.
     *
     * @return the time of that, by {@link System#nanoTime}
     */
    public long pause() {
        return signal("-STOP");
    }

    /** Resumes it, like {@code kill -CONT}. */
    public void resume() {
        signal("-CONT");
    }

    private long signal(String name) {
        List<String> command = new ArrayList<>(SIGNAL);
        command.add(name);
        handles().forEach(each -> command.add(Long.toString(each.pid())));
        try {
            // Starting the shell takes milliseconds, so the time is taken after that.
            Process shell =
                    new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
            shell.getInputStream().read();
            long now = System.nanoTime();
            shell.getOutputStream().close();
            int exitCode = shell.waitFor();
            if (exitCode != 0 && isAlive()) {
                throw new IllegalStateException("kill " + name + " ended with " + exitCode);
            }
            return now;
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot send a signal", refused);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while sending a signal", interrupted);
        }
    }

    /** The processor time of it and its child processes; 0 if the system does not report it. */
    public Duration cpuTime() {
        return handles().stream()
                .flatMap(each -> each.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The processor time of its JIT compilers; 0 if the system does not report it. */
    public Duration compilerTime() {
        return Duration.ofNanos(threads().stream()
                .filter(ThreadUsage::isCompiler)
                .mapToLong(ThreadUsage::cpuNanos)
                .sum());
    }

    /** The threads of it and its child processes; none if the system does not report them. */
    public List<ThreadUsage> threads() {
        return handles().stream()
                .flatMap(each -> LinuxMetrics.threads(each.pid()).stream())
                .toList();
    }

    /** The bytes that it and its child processes wrote to the disk; 0 if the system does not report it. */
    public long writtenBytes() {
        return handles().stream()
                .mapToLong(each -> LinuxMetrics.writtenBytes(each.pid()))
                .sum();
    }

    /** The peak memory of it and its running child processes; 0 if the system does not report it. */
    public long peakMemoryBytes() {
        return handles().stream()
                .mapToLong(each -> LinuxMetrics.peakMemoryBytes(each.pid()))
                .sum();
    }

    List<ProcessHandle> handles() {
        List<ProcessHandle> all = new ArrayList<>(List.of(process.toHandle()));
        process.descendants().forEach(all::add);
        return all;
    }
}
