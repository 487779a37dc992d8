package io.github.reactiveraft.recipes;

/** How full the state of the recipes is. Each entry counts as 256 bytes, plus its value and twice its names. */
public interface RecipeUsage {
    /** What all data, sessions and leases count as. */
    long usedBytes();

    /** The quota in force: when {@link #usedBytes} has reached it, more data is refused. See {@link RecipeQuota}. */
    long quotaBytes();
}
