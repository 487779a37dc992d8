package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.config.internal.ValueParser;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the replicas of a group go, as a picocli mixin. */
final class ReplicaOptions {

    @Option(names = "--replicas", paramLabel = "N", description = "This many replicas, on any hosts.")
    private @Nullable Integer count;

    @Option(
            names = "--hosts",
            paramLabel = "NAME,...",
            description = "One replica on each of these hosts. Balancing does not move them.")
    private @Nullable String hosts;

    boolean isGiven() {
        return count != null || hosts != null;
    }

    GroupSpec applyTo(GroupSpec spec) {
        if (hosts == null) {
            return count == null ? spec : spec.withReplicas(count);
        }
        if (count != null) {
            throw new IllegalArgumentException("Give either --replicas or --hosts");
        }
        return spec.withHosts(ValueParser.items(hosts).toArray(String[]::new));
    }
}
