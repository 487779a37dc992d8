package io.github.reactiveraft.api.host;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Creates and deletes groups, and adds and drains hosts. Nothing happens before a subscription. Every call can be
 * repeated. A request that cannot be met fails with {@link RaftException.Rejected}, and changes nothing. A call can
 * also fail after its change was accepted, with any type; {@link RaftException#isDefinitelyNotDone} is then false.
 *
 * <p>An accepted change is replicated, so it goes on if the subscriber cancels or fails. The calls that return a
 * {@code Flux} emit the placement whenever it has changed, and have no timeout: {@link Placement#problems} says what
 * they wait for. Later releases may add methods.
 */
public interface HostAdmin {
    /** The name of the group that keeps the catalog of hosts and groups. All hosts are its members. */
    String CATALOG_GROUP = "_hosts";

    /**
     * Emits the status of all hosts and groups. If the {@link #CATALOG_GROUP catalog} has no leader, one host answers
     * with what it knows.
     */
    Mono<Placement> placement();

    /**
     * Creates a group or all shards, and completes when they serve. If they exist with the same kind and number of
     * shards, they stay as they are, so an application can call this at every start, even while the catalog has no
     * leader. Only {@link GroupSpec#withReplicasUpTo} can add replicas to them. It does not wait for learners.
     *
     * <p>If a host has no memory for a state {@link GroupSpec#withImportFrom from a backup}, the call deletes the group
     * with the files that the host has taken for it, and fails with {@link RaftException.Rejected}.
     *
     * @return fails with {@link RaftException.Unavailable} and the reason after 30 s without progress. It waits for as
     *     long as a state from a backup is being loaded or copied
     */
    Mono<Void> createGroup(GroupSpec spec);

    /**
     * Deletes a group or all shards with their data, and completes when too few replicas are left to serve. Hosts that
     * are down delete theirs when they return.
     *
     * @param name the {@link GroupSpec#name}
     * @return fails with {@link RaftException.Unavailable} and the reason after 30 s without progress
     */
    Mono<Void> deleteGroup(String name);

    /**
     * Changes the replicas, learners and preferred leaders of an existing group, or of all its shards, to exactly those
     * of the spec. The stream completes when the replicas are in place. To change only some of these settings, derive
     * the spec from {@link GroupStatus#spec}.
     */
    Flux<Placement> moveGroup(GroupSpec spec);

    /** Restarts the failed replicas of a group, or of all its shards. */
    Mono<Void> restartGroup(String name);

    /**
     * Replaces a group or shard that has lost its majority, and completes when the replacement serves clients. The
     * replacement starts from the directory {@code import/GROUP} of a host, which holds a restored backup or a replica
     * that was recovered by force. <em>Commands that this directory lacks are lost.</em> The old replicas stop at once,
     * and are deleted when the new ones serve. The call is refused while the group has a leader.
     *
     * @param group one of {@link GroupSpec#groupNames}
     */
    Mono<Void> unsafeReplaceGroup(String group, NodeId importHost);

    /**
     * Adds a running host that is set to join, and completes when the cluster is balanced. While balancing is paused or
     * waits for a host that is down, it completes when the new one has joined. It does not wait for groups that need an
     * operator; the last placement has their problems. To undo this call, {@link #drainHost drain} the host.
     */
    Flux<Placement> addHost(NodeId host, String address);

    /**
     * Moves all replicas away from a host, also from one that is down; completes when it has none, and no vote in the
     * catalog.
     */
    Flux<Placement> drainHost(NodeId host);

    /** Ends the draining of a host, which then gets its share of replicas again. */
    Mono<Void> cancelDrain(NodeId host);

    /** Removes a drained host from the cluster. It can be stopped for good afterwards. */
    Mono<Void> removeHost(NodeId host);

    /**
     * Stops the automatic balancing of replicas and leaders across the hosts. Moves in progress, drains and
     * {@link #moveGroup} are not affected.
     */
    Mono<Void> pauseBalancing();

    /** Resumes the automatic balancing after {@link #pauseBalancing}. */
    Mono<Void> resumeBalancing();

    /** Completes when the placement {@link Placement#isBalanced is balanced}. */
    Flux<Placement> awaitBalance();
}
