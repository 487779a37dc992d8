package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.internal.Tuning;
import io.github.reactiveraft.api.spi.NodeTime;
import java.util.concurrent.Executor;

/** The clock of a simulated process. It also supplies the limits and the threads that real nodes take from the JVM. */
public interface SimulatedProcess extends NodeTime, Tuning {
    /** Runs a task of a pool without a limit, or gives it to the fallback if the simulation has no pools. */
    Executor handlerPool(Executor fallback);

    /** Likewise for a new pool with so many threads. */
    Executor newPool(int threadCount, Executor fallback);
}
