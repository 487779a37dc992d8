package io.github.reactiveraft.core.runtime.internal.identity;

import io.github.reactiveraft.api.session.LibraryFeature;

/**
 * How a node bootstraps a cluster, and which features it switches on. Set by
 * {@link io.github.reactiveraft.core.RaftServer}. Immutable.
 */
public final class ClusterOptions {

    /** A majority of the initial members bootstraps the cluster, and all features are switched on. */
    public static final ClusterOptions DEFAULTS = new ClusterOptions(false, LibraryFeature.LATEST_LEVEL);

    private final boolean isBootstrapStrict;
    private final int maxFeatureLevel;

    private ClusterOptions(boolean isBootstrapStrict, int maxFeatureLevel) {
        this.isBootstrapStrict = isBootstrapStrict;
        this.maxFeatureLevel = maxFeatureLevel;
    }

    /** The same options, but all initial members must answer and be empty. */
    public ClusterOptions withStrictBootstrap() {
        return new ClusterOptions(true, maxFeatureLevel);
    }

    /**
     * The same options, but no later features are switched on. A level beyond this release counts as its own.
     *
     * @throws IllegalArgumentException if the level is negative
     */
    public ClusterOptions withMaxFeatureLevel(int level) {
        if (level < 0) {
            throw new IllegalArgumentException("A feature level is 0 or more, but is " + level);
        }
        return new ClusterOptions(isBootstrapStrict, Math.min(level, LibraryFeature.LATEST_LEVEL));
    }

    /** Whether a cluster is bootstrapped only when all initial members answer and are empty. */
    public boolean isBootstrapStrict() {
        return isBootstrapStrict;
    }

    /** The highest feature level that this node lets its cluster switch to. */
    public int maxFeatureLevel() {
        return maxFeatureLevel;
    }
}
