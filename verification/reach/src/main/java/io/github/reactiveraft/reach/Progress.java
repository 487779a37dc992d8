package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** Prints a line for each item that is done. For any thread. */
final class Progress {

    private final PrintWriter out;
    private final int itemCount;
    private final long start = System.nanoTime();
    private int doneCount;
    private Duration processorTime = Duration.ZERO;

    Progress(PrintWriter out, int itemCount) {
        this.out = out;
        this.itemCount = itemCount;
    }

    synchronized void onDone(String text, Cost cost) {
        doneCount++;
        processorTime = processorTime.plus(cost.processor());
        out.printf(
                Locale.ROOT,
                "[%d/%d after %d s, %d s of processor time] %s (%.1f s)%n",
                doneCount,
                itemCount,
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                processorTime.toSeconds(),
                text,
                cost.processor().toMillis() / 1000.0);
        out.flush();
    }
}
