package io.github.reactiveraft.benchmarks.limit;

/** Like {@link Limit}, but clients send calls together that come while requests are under way. */
public final class BatchedLimit extends Limit {

    /** Made by the service loader. */
    public BatchedLimit() {
        super("limit-batched", true);
    }
}
