package io.github.reactiveraft.recipes;

/**
 * How much of their quota the recipes use. Each entry counts as 256 bytes, plus the size of its value, plus twice the
 * length of its name and key.
 */
public interface RecipeUsage {
    /** The number of bytes that all data, sessions and leases count towards the quota. */
    long usedBytes();

    /**
     * The quota that currently applies, in bytes. When {@link #usedBytes} has reached it, more data is refused. See
     * {@link RecipeQuota}.
     */
    long quotaBytes();
}
