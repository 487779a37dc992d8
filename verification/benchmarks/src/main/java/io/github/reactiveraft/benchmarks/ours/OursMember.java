package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Operation;
import io.github.reactiveraft.benchmarks.system.RunningMember;
import io.github.reactiveraft.micrometer.RaftMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A running member of this library. For one thread at a time. */
final class OursMember implements RunningMember {

    private final RaftNode<?, ?, ?> node;
    private final @Nullable Caller embedded;
    private final LongSupplier restoredBytes;
    private @Nullable Metrics metrics;

    private record Metrics(RaftMetrics binder, PrometheusMeterRegistry registry) {}

    /** @param embedded null if only remote clients are measured */
    OursMember(RaftNode<?, ?, ?> node, @Nullable Caller embedded, LongSupplier restoredBytes) {
        this.node = node;
        this.embedded = embedded;
        this.restoredBytes = restoredBytes;
    }

    @Override
    public boolean isLeader() {
        return node.status().role() == Role.LEADER;
    }

    @Override
    public Caller embedded() {
        return embedded == null ? RunningMember.super.embedded() : embedded;
    }

    @Override
    public long operate(Operation operation, String argument) {
        return switch (operation) {
            case SNAPSHOT -> Objects.requireNonNull(node.admin().takeSnapshot().block());
            case RESTORED_BYTES -> restoredBytes.getAsLong();
            case ADD_LEARNER -> addLearner(argument);
            case APPLIED -> node.status().lastApplied();
            case SCRAPE -> scrape();
            case END_METRICS -> endMetrics();
            case TERM -> node.status().term();
        };
    }

    private long addLearner(String learner) {
        String[] parts = learner.split("@", 2);
        node.admin()
                .members()
                .flatMapMany(now ->
                        node.admin().changeMembers(now.withLearner(parts[0]).at(parts[0], parts[1])))
                .blockLast();
        return Objects.requireNonNull(node.admin().members().block()).learners().size();
    }

    private long scrape() {
        if (metrics == null) {
            metrics = new Metrics(new RaftMetrics(node), new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
            metrics.binder().bindTo(metrics.registry());
        }
        return metrics.registry()
                .scrape()
                .lines()
                .filter(line -> line.startsWith("raft_"))
                .count();
    }

    private long endMetrics() {
        if (metrics != null) {
            metrics.binder().close();
            metrics.registry().close();
            metrics = null;
        }
        return 0;
    }
}
