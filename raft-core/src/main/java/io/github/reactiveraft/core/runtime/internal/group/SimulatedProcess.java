package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.spi.NodeTime;
import java.util.concurrent.Executor;

/** The clock of a simulated process. It also supplies the limits and the threads that real nodes take from the JVM. */
public interface SimulatedProcess extends NodeTime, Tuning {
    /** An executor for a simulated pool with any number of threads, or the fallback if the simulation has no pools. */
    Executor handlerPool(Executor fallback);

    /** An executor for a new simulated pool with so many threads, or the fallback if the simulation has no pools. */
    Executor newPool(int threadCount, Executor fallback);
}
