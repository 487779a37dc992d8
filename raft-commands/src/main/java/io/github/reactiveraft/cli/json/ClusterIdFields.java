package io.github.reactiveraft.cli.json;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import org.jspecify.annotations.Nullable;

/** The values of the fields {@code clusterId} and {@code parentClusterId}, which are null if there is no such id. */
public final class ClusterIdFields {

    private ClusterIdFields() {}

    public static @Nullable String id(@Nullable ClusterIdentity identity) {
        return identity == null ? null : identity.id().toString();
    }

    public static @Nullable String parent(@Nullable ClusterIdentity identity) {
        return identity == null
                ? null
                : identity.parent().map(ClusterId::toString).orElse(null);
    }
}
