package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.HostTransport;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.host.internal.replica.HostLevels;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.host.internal.replica.TurnQueue;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.RunningNode;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.storage.HostStorage;
import io.github.reactiveraft.core.storage.internal.file.BackgroundWork;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * What a host is built from.
 *
 * @param loops the pool for the loops of groups
 * @param turns runs those loops on that pool
 * @param journal null if the storage cannot keep one
 * @param io the pool for file work
 * @param adopted the single node whose directory the host is started on, if any
 * @param starter starts a replica with these settings; called on the host's loop
 */
public record HostParts(
        RaftSettings settings,
        String zone,
        SortedSet<String> kinds,
        HostTransport transport,
        HostStorage storage,
        Scheduler loops,
        TurnQueue turns,
        @Nullable HostJournal journal,
        Scheduler io,
        NodeTime time,
        long memoryBytes,
        HostLevels levels,
        @Nullable StoredNode adopted,
        Function<GroupId, StepObserver> observers,
        BiFunction<HostedReplica, RaftSettings, Mono<RunningNode<?, ?, ?>>> starter) {
    NodeId self() {
        return settings.node();
    }

    RaftTiming timing() {
        return settings.timing();
    }

    /** So many of the longest election timeouts, in heartbeat intervals. */
    long ticks(int timeouts) {
        return timing().electionTimeoutMax().multipliedBy(timeouts).dividedBy(timing().heartbeat());
    }

    /** The settings of a group. A wiped host gets its replicas back by itself, so empty members are always re-added. */
    public RaftSettings settingsOf(String group, SortedSet<NodeId> initialMembers) {
        return new RaftSettings(
                settings.cluster(),
                group,
                self(),
                initialMembers,
                timing(),
                settings.limits(),
                settings.snapshots(),
                settings.sessions(),
                true,
                settings.digestEntryCount(),
                initialMembers.isEmpty(),
                true,
                settings.backgroundBytesPerSecond());
    }

    /** The catalog's limits do not depend on what the application's commands need. */
    public RaftSettings catalogSettings() {
        return new RaftSettings(
                settings.cluster(),
                HostAdmin.CATALOG_GROUP,
                self(),
                adopted == null ? settings.members() : adopted.hosts(),
                timing(),
                RaftLimits.defaults(),
                new SnapshotPolicy(1_000, 4 << 20, 100),
                SessionPolicy.defaults(),
                true,
                1_000,
                adopted == null && settings.isJoining(),
                true,
                settings.backgroundBytesPerSecond());
    }

    Mono<Void> onIo(BackgroundWork.Work work) {
        return new IoLane(io).run(() -> {
            try {
                work.run();
            } catch (IOException failed) {
                throw new UncheckedIOException(failed.getMessage(), failed);
            }
        });
    }

    /** A problem that this host reports of itself, or of its replica of a group. */
    Problem problem(ProblemCode code, @Nullable String group, String sentence) {
        return Problem.of(code, new Problem.Subject(group, self(), self()), Problem.Wording.whole(sentence));
    }
}
