package io.github.reactiveraft.benchmarks.cli;

import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "micro", description = "Measures single steps with JMH: codecs and sessions.", showDefaultValues = true)
final class MicroCommand implements Callable<Integer> {

    @Parameters(arity = "0..1", paramLabel = "REGEX", description = "Which benchmarks.")
    private String which = ".*";

    @Option(names = "--seconds", description = "How long each iteration takes.")
    private int seconds = 2;

    @Override
    public Integer call() throws RunnerException {
        TimeValue time = TimeValue.seconds(seconds);
        new Runner(new OptionsBuilder()
                        .include(which)
                        .forks(1)
                        .warmupTime(time)
                        .measurementTime(time)
                        .build())
                .run();
        return 0;
    }
}
