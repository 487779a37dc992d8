package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.Health;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.ReportedProblem;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A running host: one port, one directory and a fixed number of threads for the replicas of many groups. It is also a
 * client of all groups, wherever their replicas are. Later releases may add methods.
 */
public interface RaftHost extends HostClient {
    /**
     * The underlying node, if this object only adapts a single node to look like a host with one fixed group. It is
     * empty for a real host.
     */
    default Optional<RaftNode<?, ?, ?>> singleNode() {
        return Optional.empty();
    }

    /** This host's name. */
    NodeId id();

    /** What this host knows of all hosts and groups. This method never blocks, and sends no requests. */
    Placement placement();

    /** The replica of a group, if it runs on this host. */
    Optional<LocalReplica> replica(String group);

    /**
     * The replicas that run on this host, and then each one that starts. Completes when the host ends. It signals on
     * the thread of the host's connections, which must never be blocked.
     */
    Flux<LocalReplica> replicas();

    /**
     * Returns whether the host is ready and live, and why. This method never blocks.
     *
     * <p>After a start, the host becomes ready once its replicas have caught up and those that are voters can vote, so
     * that a rolling restart may proceed. It does not wait for a group that cannot elect a leader, except in two cases
     * that suggest a faulty release: all replicas on this host have failed, or it has several replicas of one
     * {@link GroupSpec#kind kind} and all of those have failed.
     *
     * <p>Once the host is ready, a failed replica does not make it unready, because the other groups still serve.
     */
    Health health();

    /**
     * The problems of this host and its replicas, and those that the other hosts have told it; the worst first. This
     * method never blocks, and sends no requests, so it lacks the warnings that {@code raft diagnose} draws from the
     * figures of state machines and from the free disk space.
     */
    default List<ReportedProblem> reportedProblems() {
        return List.of();
    }

    /**
     * Like {@link RaftNode#monitor}, but for a task of the whole host. The reports list it once, and without a group.
     * The library's hosts override the default implementation, which does nothing.
     */
    default Disposable monitor(Supplier<Optional<String>> problem) {
        return Disposables.single();
    }

    /**
     * Completes when the host was closed; fails with {@link RaftException.Fatal} if its replica of the catalog had to
     * stop.
     */
    Mono<Void> terminated();

    /** Hands over the leadership of its groups, stops all replicas, and releases the port and the directory. */
    @Override
    Mono<Void> close();
}
