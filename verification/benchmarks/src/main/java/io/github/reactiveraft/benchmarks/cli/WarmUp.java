package io.github.reactiveraft.benchmarks.cli;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps a cluster busy until its code is compiled. On few processors, an earlier sample would measure mostly the JIT
 * compilers.
 *
 * @param least how long it takes in any case
 * @param most how long it may take, if the compilers are still busy
 */
record WarmUp(Duration least, Duration most) {

    /** Code counts as compiled if the compilers use no larger share of one processor. */
    private static final double MAX_COMPILER_CPU = 0.1;

    private static final Duration ROUND = Duration.ofSeconds(10);

    /**
     * @param load keeps the cluster busy for a time
     * @param compilerTime the processor time that its compilers have used so far
     */
    void run(String name, Consumer<Duration> load, Supplier<Duration> compilerTime, Progress progress) {
        progress.now(name + ": warming up for " + least.toSeconds() + " s");
        load.accept(least);
        double share = 0;
        for (Duration end = least.plus(ROUND); end.compareTo(most) <= 0; end = end.plus(ROUND)) {
            Duration before = compilerTime.get();
            load.accept(ROUND);
            share = (double) compilerTime.get().minus(before).toNanos() / ROUND.toNanos();
            progress.now("%s: warmed up for %d s; the JIT compilers had %.0f %% of a processor"
                    .formatted(name, end.toSeconds(), 100 * share));
            if (share <= MAX_COMPILER_CPU) {
                break;
            }
        }
        if (share > MAX_COMPILER_CPU) {
            progress.note(name + ": the JIT compilers are still busy; raise --max-warmup");
        }
    }
}
