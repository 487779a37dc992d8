package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.Words;
import io.github.reactiveraft.processes.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A member or a client in another process, which answers questions. */
final class MeasuredProcess implements AutoCloseable {

    private static final int ERROR_LINES = 25;
    private static final String END = "";

    private final String name;
    private final ChildProcess process;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    private MeasuredProcess(String name, ChildProcess process) {
        this.name = name;
        this.process = process;
    }

    /**
     * Starts the process.
     *
     * @param directory gets a file with its standard error
     */
    static MeasuredProcess start(String name, Path directory, List<String> command) {
        MeasuredProcess started = new MeasuredProcess(name, ChildProcess.startDialogue(directory, command));
        Thread reader = new Thread(started::read, name + " answers");
        reader.setDaemon(true);
        reader.start();
        return started;
    }

    private void read() {
        try (BufferedReader lines = process.output()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answers.add(line);
            }
        } catch (IOException killed) {
            // There are no more answers.
        }
        answers.add(END);
    }

    ChildProcess process() {
        return process;
    }

    /** Sends a line; use {@link #await} for the answer. */
    void send(String line) {
        try {
            process.input().write(line + "\n");
            process.input().flush();
        } catch (IOException gone) {
            throw failed("does not accept input any more");
        }
    }

    /** Sends a question and waits for the answer, which begins with this word. */
    Words ask(Words question, String first, Duration timeout) {
        send(question.line());
        return await(first, timeout);
    }

    /** Waits for a line that begins with this word. */
    Words await(String first, Duration timeout) {
        try {
            String line = answers.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
            if (line == null) {
                throw failed("did not answer '" + first + "' within " + timeout);
            }
            if (line.equals(END)) {
                answers.add(END);
                throw failed("ended before it answered '" + first + "'");
            }
            if (!line.equals(first) && !line.startsWith(first + " ")) {
                throw failed("answered, instead of '" + first + "': " + line);
            }
            return Words.parse(line);
        } catch (InterruptedException unwanted) {
            Thread.currentThread().interrupt();
            throw failed("answered too late: the wait was interrupted");
        }
    }

    private IllegalStateException failed(String what) {
        List<String> errors = process.errLines();
        String last = String.join("\n", errors.subList(Math.max(0, errors.size() - ERROR_LINES), errors.size()));
        return new IllegalStateException(name + " " + what + (last.isEmpty() ? "" : "; its last errors:\n" + last));
    }

    /** Kills the process and waits until it has ended. */
    @Override
    public void close() {
        process.close();
    }
}
