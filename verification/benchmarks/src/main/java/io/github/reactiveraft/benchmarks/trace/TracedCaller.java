package io.github.reactiveraft.benchmarks.trace;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;

/** Marks how long each command took. For one command at a time. */
public record TracedCaller(Caller caller, Trace trace) implements Caller {

    @Override
    public void write(byte[] command, Completion completion) {
        long begunAt = System.nanoTime();
        caller.write(command, new Completion() {
            @Override
            public void done(long sum) {
                trace.markVirtualMachine();
                trace.mark(Mark.Kind.CALL, System.nanoTime() - begunAt);
                completion.done(sum);
            }

            @Override
            public void failed(Throwable cause) {
                completion.failed(cause);
            }
        });
    }

    @Override
    public void read(Completion completion) {
        caller.read(completion);
    }

    @Override
    public void readFromFollower(Completion completion) {
        caller.readFromFollower(completion);
    }

    @Override
    public void close() {
        caller.close();
    }
}
