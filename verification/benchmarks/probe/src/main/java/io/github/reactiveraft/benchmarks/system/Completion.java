package io.github.reactiveraft.benchmarks.system;

/** Called once with the outcome of a call, on any thread; must not block. */
public interface Completion {

    /** The call succeeded; a command is committed and applied. */
    void done(long sum);

    /** The call failed, or its outcome is unknown. */
    void failed(Throwable cause);
}
