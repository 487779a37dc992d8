package io.github.reactiveraft.benchmarks.results;

/**
 * One measurement of a system.
 *
 * @param point the name of the load
 * @param isDisturbed whether the machine had other work
 * @param hasFailures whether calls failed, stalled or were lost
 */
public record Sample(String system, String point, boolean isDisturbed, boolean hasFailures, Result figures) {

    /** All of it, to be printed. */
    public Result result() {
        return Result.of("system", system).with("point", point).with(figures).with("disturbed", isDisturbed);
    }
}
