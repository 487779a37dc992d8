package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.results.Result;

/**
 * The outcome of a load.
 *
 * @param allocatedBytes on the heaps of the members and the client; NaN if unknown
 */
public record Measurement(Calls calls, Costs costs, double allocatedBytes) {

    /** The costs of one successful call. */
    public Result perCall() {
        return costs.per(calls.doneCount()).with("allocatedBytes", allocatedBytes / calls.doneCount());
    }
}
