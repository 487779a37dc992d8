package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.examples.members.StartFailure;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Mono;

/** Starts nodes, prints where they run, and waits until they or the process end. */
public abstract class RunCommand<S extends Running> implements Callable<Integer> {

    public static final int CANNOT_START = 2;
    public static final int NODE_FAILED = 3;

    /** Enough for the last writes and answers; if it takes longer, something hangs. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Starts what the options describe; throws {@link #wrong} if they do not fit together. */
    public abstract Mono<S> start();

    /** Prints what runs where. */
    public abstract void announce(S service, PrintWriter out);

    @Override
    public Integer call() {
        try {
            S service = Objects.requireNonNull(start().block());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(service), "shutdown"));
            announce(service, spec.commandLine().getOut());
            return await(service);
        } catch (RaftException.Fatal | StartFailure failure) {
            spec.commandLine().getErr().println(failure.getMessage());
            return CANNOT_START;
        }
    }

    /** Blocks until the nodes have ended, and returns the exit code. */
    public static int await(Running service) {
        try {
            service.terminated().block();
            return 0;
        } catch (RaftException.Fatal failure) {
            LOG.error("{}", failure.getMessage());
            close(service);
            return NODE_FAILED;
        }
    }

    /** An error in the options, which prints the usage. */
    protected ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private static void close(Running service) {
        try {
            service.close().block(CLOSE_TIMEOUT);
        } catch (IllegalStateException late) {
            LOG.warn("The shutdown did not finish within {}; the log on disk is safe", CLOSE_TIMEOUT);
        }
    }
}
