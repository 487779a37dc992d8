package io.github.reactiveraft.system.counter;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.system.process.CounterJar;
import java.nio.file.Path;
import java.util.List;

/** A {@code counter.jar demo} that has said where it counts. */
final class CounterDemo implements AutoCloseable {

    private static final String PREFIX = "Counting at http://127.0.0.1:";

    private final ChildProcess process;
    private final int port;

    private CounterDemo(ChildProcess process) {
        this.process = process;
        this.port = port(process);
    }

    /** Starts one, on any free port. */
    static CounterDemo start(Path directory) {
        return start("demo", directory);
    }

    static CounterDemo start(String command, Path directory) {
        Path data = directory.resolve("data");
        return new CounterDemo(CounterJar.start(directory, List.of(command, "--port", "0", "--data", data.toString())));
    }

    private static int port(ChildProcess process) {
        String line = process.awaitLine(PREFIX);
        return Integer.parseInt(line.substring(PREFIX.length(), line.indexOf('/', PREFIX.length())));
    }

    int port() {
        return port;
    }

    ChildProcess process() {
        return process;
    }

    @Override
    public void close() {
        process.close();
    }
}
