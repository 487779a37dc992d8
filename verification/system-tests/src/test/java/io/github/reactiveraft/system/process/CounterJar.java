package io.github.reactiveraft.system.process;

import io.github.reactiveraft.processes.ChildProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The one file that holds the counter service. */
public final class CounterJar {

    /** Where it is. */
    public static final String PATH = System.getProperty("counter.jar", "raft-examples/target/counter.jar");

    private CounterJar() {}

    /** Runs it in a process with little memory; what it says is added to files in the directory. */
    public static ChildProcess start(Path directory, List<String> arguments) {
        List<String> command = new ArrayList<>(QuickStart.OPTIONS);
        command.addAll(List.of("-jar", PATH));
        command.addAll(arguments);
        return ChildProcess.start(directory, ChildProcess.java("256m", command));
    }
}
