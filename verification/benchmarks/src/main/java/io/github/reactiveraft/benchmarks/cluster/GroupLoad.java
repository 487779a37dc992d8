package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.LoadResult;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.probe.Words;
import java.time.Duration;
import java.util.Collection;

/** A client of many groups in its own process, which ends with its {@link HostCluster}. */
public final class GroupLoad {

    private final MeasuredProcess process;
    private final Duration timeout;

    /**
     * The outcome of a background load.
     *
     * @param failedCount commands that failed or never ended
     * @param wrongSumCount groups whose sum differs from the number of their acknowledged commands
     * @param failure the first one; empty if there was none
     */
    public record Totals(
            long doneCount, long failedCount, long wrongSumCount, long p99Millis, long maxMillis, String failure) {}

    GroupLoad(MeasuredProcess process, Duration timeout) {
        this.process = process;
        this.timeout = timeout;
    }

    /** Spreads the following loads over these groups, and waits until each has executed a command. */
    public void select(Collection<String> groups) {
        order(Words.of("select").with("groups", String.join(",", groups)));
    }

    /** Runs a load to its end. */
    public LoadResult run(LoadSpec load) {
        process.ask(load.words("load"), "begun", load.warmUp().plus(timeout));
        process.await("ended", load.time().plus(timeout));
        return LoadResult.of(process.await("result", timeout));
    }

    /** Starts a background load. */
    public void begin(LoadSpec load) {
        order(load.words("begin"));
    }

    /** Ends the background load, and checks the sums. */
    public Totals end() {
        Words end = process.ask(Words.of("end"), "end", timeout);
        return new Totals(
                end.number("done"),
                end.number("failed"),
                end.number("wrong"),
                Duration.ofNanos(end.number("p99")).toMillis(),
                Duration.ofNanos(end.number("max")).toMillis(),
                end.text("why"));
    }

    void order(Words order) {
        process.ask(order, order.first(), timeout);
    }
}
