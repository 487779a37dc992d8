package io.github.reactiveraft.core.runtime.internal.monitor;

import io.github.reactiveraft.api.NodeMetrics;
import io.github.reactiveraft.core.runtime.internal.group.Backlog;
import io.github.reactiveraft.core.runtime.internal.log.LogWriter;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.state.Applier;
import io.github.reactiveraft.core.runtime.internal.watch.WatchRegistry;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/** One listener's measuring of a node; reads present values from the parts that have them. */
public final class ListenerMetrics implements NodeMetrics {

    private final Sources sources;
    private final Listener listener;
    private final AtomicBoolean isDisposed = new AtomicBoolean();

    /** The parts that are measured. */
    public record Sources(
            NodeMeters meters,
            NodeHealth health,
            RaftLoop loop,
            LogWriter writer,
            Applier<?, ?> applier,
            WatchRegistry<?> watches) {}

    /** Begins at once. */
    public ListenerMetrics(Sources sources, Listener listener) {
        this.sources = sources;
        this.listener = Objects.requireNonNull(listener, "listener");
        sources.meters().add(listener);
    }

    @Override
    public long applyLag() {
        return sources.health().applyLag();
    }

    @Override
    public Duration quorumSilence() {
        return sources.health().quorumSilence(sources.loop().view());
    }

    @Override
    public Backlog unwritten() {
        return sources.writer().backlog();
    }

    @Override
    public Backlog uncommitted() {
        return sources.meters().uncommitted();
    }

    @Override
    public int sessionCount() {
        return sources.applier().sessionCount();
    }

    @Override
    public int watcherCount() {
        return sources.watches().count();
    }

    @Override
    public int failingTaskCount() {
        return sources.meters().failingTaskCount();
    }

    @Override
    public boolean isDisposed() {
        return isDisposed.get();
    }

    @Override
    public void dispose() {
        if (isDisposed.compareAndSet(false, true)) {
            sources.meters().remove(listener);
        }
    }
}
