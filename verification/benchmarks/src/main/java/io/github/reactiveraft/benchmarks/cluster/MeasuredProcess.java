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
    private final Duration timeout;
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

    private MeasuredProcess(String name, ChildProcess process, Duration timeout) {
        this.name = name;
        this.process = process;
        this.timeout = timeout;
    }

    /**
     * Starts the process.
     *
     * @param directory gets a file with its standard error
     * @param timeout limits the wait for each answer
     */
    static MeasuredProcess start(String name, Path directory, List<String> command, Duration timeout) {
        MeasuredProcess started = new MeasuredProcess(name, ChildProcess.startDialogue(directory, command), timeout);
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
    MeasuredProcess send(Words line) {
        try {
            process.input().write(line.line() + "\n");
            process.input().flush();
            return this;
        } catch (IOException gone) {
            throw failed("does not accept input any more");
        }
    }

    Words ask(Words question) {
        return send(question).answerTo(question);
    }

    /** Waits for an answer that begins with the same word as its question, but without a question mark. */
    Words answerTo(Words question) {
        return await(question.first().replace("?", ""));
    }

    /** Waits for a line that begins with this word. */
    Words await(String first) {
        return await(first, Duration.ZERO);
    }

    /** Likewise, for a line that is expected only after some time. */
    Words await(String first, Duration expected) {
        Duration limit = timeout.plus(expected);
        try {
            String line = answers.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
            if (line == null) {
                throw failed("did not answer '" + first + "' within " + limit);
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
