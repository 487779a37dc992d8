package io.github.reactiveraft.cli.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;

/** The variables and standard streams of the program, which a test replaces. */
public abstract class Terminal {

    private final Map<String, String> environment;
    private final InputStream in;
    private final FailureTrackingOutput out;

    protected Terminal(Map<String, String> environment, InputStream in, OutputStream out) {
        this.environment = environment;
        this.in = in;
        this.out = new FailureTrackingOutput(out);
    }

    /** A variable as it is. Templates leave those empty that they have no value for, so that means not set. */
    public final Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    public final InputStream in() {
        return in;
    }

    public final OutputStream out() {
        return out;
    }

    /** Whether a write to {@link #out} has thrown. */
    public final boolean hasOutputFailed() {
        return out.hasFailed();
    }

    /** Why some of the output could not be written. */
    protected final Optional<IOException> outputLoss() {
        return out.loss();
    }
}
