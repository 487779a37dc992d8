package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.Words;
import io.github.reactiveraft.benchmarks.results.Result;
import java.util.List;

/** A probe's answer to a load: how many calls were done or failed, and how long they took. */
public record Calls(Words answer) {

    /** The number of successful calls. */
    public long doneCount() {
        return answer.number("done");
    }

    /** The number of calls that failed or never ended. */
    public long failedCount() {
        return answer.number("failed") + answer.number("lost");
    }

    /** Whether calls failed or never ended, or the load was stopped because no call ended for a long time. */
    public boolean hasFailures() {
        return failedCount() > 0 || isStalled();
    }

    /** The first failure; empty if there was none. */
    public String failure() {
        return isStalled() ? "stalled" : answer.text("why");
    }

    private boolean isStalled() {
        return Boolean.parseBoolean(answer.text("stalled"));
    }

    /** The measured time. */
    public double seconds() {
        return answer.number("nanos") / 1e9;
    }

    /** The successful calls in a second. */
    public double perSecond() {
        return doneCount() / seconds();
    }

    /** The latency p50, p99, p999 or max. */
    public double millis(String percentile) {
        return answer.number(percentile) / 1e6;
    }

    /** The throughput, the latencies and the failures. */
    public Result figures() {
        Result figures =
                Result.of("seconds", seconds()).with("doneCount", doneCount()).with("opsPerSecond", perSecond());
        for (String percentile : List.of("p50", "p99", "p999", "max")) {
            figures.with(percentile + "Millis", millis(percentile));
        }
        figures.with("failedCount", failedCount());
        return hasFailures() ? figures.with("failure", failure()) : figures;
    }
}
