package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What operators do with a cluster: inspect it, change its members, move the leadership, take snapshots and backups.
 * Get it from {@link RaftClient#admin()}; it works until that client or node is closed.
 *
 * <pre>{@code
 * client.admin().diagnose().subscribe(diagnosis -> ...);
 * }</pre>
 *
 * <p>Nothing happens before a subscription, and signals arrive on the same threads as those of the client. An
 * implementation of your own fails with {@link UnsupportedOperationException} for each call that it leaves out.
 */
public interface RaftAdmin {

    /** The members of the cluster at present, as the leader knows them. */
    default Mono<Members> members() {
        return Mono.error(unsupported("tell the members"));
    }

    /**
     * Changes the members of the cluster to these, whatever they are now, and emits each step once. Completes when they
     * are the members; at once if they are already. The cluster serves its clients meanwhile.
     *
     * <p>New members must be running, with an empty directory. They get the log first and vote when they have almost
     * all of it; then the other voters change, all at once (thesis §4.3). The target is in the log, so the change goes
     * on if the leader or the connection is lost, or the subscriber cancels. Another call replaces it at any time: call
     * this with the former members to cancel it, even if a new member has failed.
     *
     * @return the steps; or {@link RaftException.Rejected}, with the reason and nothing changed, if a new member does
     *     not answer, if the new voters that can be reached are no majority, or if the members have changed since
     *     {@link Members#version}; or {@link RaftException.Unavailable} if no leader can be reached. If another change
     *     replaces this one, a node fails with {@code Unavailable}, and a client in another process with
     *     {@code Rejected}
     */
    default Flux<MemberStep> changeMembers(Members wanted) {
        return Flux.error(unsupported("change the members"));
    }

    /**
     * The steps that {@link #changeMembers} would take from the present members to these, or the error with which it
     * would be refused. Changes nothing. Empty if there is nothing to do.
     */
    default Flux<PlannedStep> planChange(Members wanted) {
        return Flux.error(unsupported("change the members"));
    }

    /**
     * The status of every member. One member asks all others, and lists those that do not answer within an election
     * timeout as unreachable. Works without a leader.
     */
    default Mono<List<MemberStatus>> memberStatuses() {
        return Mono.error(unsupported("ask the members"));
    }

    /**
     * Why the cluster does not serve, or what else is wrong with it: one sentence with the members, the cause and the
     * next step. One member asks all others, and tells what it concludes. Works without a leader.
     */
    default Mono<Diagnosis> diagnose() {
        return Mono.error(unsupported("ask the members"));
    }

    /**
     * The command version in force, and the one that each member understands; see {@link StateMachine#commandVersion}.
     */
    default Mono<CommandVersions> commandVersions() {
        return Mono.error(unsupported("ask the members"));
    }

    /** Makes another voter the leader, whichever is fittest; see {@link #transferLeadership(NodeId)}. */
    default Mono<NodeId> transferLeadership() {
        return Mono.error(unsupported("transfer the leadership"));
    }

    /**
     * Makes a voter the leader (thesis §3.10). Commands and reads wait meanwhile: if it does not take over, for an
     * election timeout.
     *
     * @return the voter, once it leads; or {@link RaftException.Rejected} if it is no voter, does not answer, is far
     *     behind or has not taken over in time; or {@link RaftException.Unavailable} if no leader can be reached
     */
    default Mono<NodeId> transferLeadership(NodeId voter) {
        return Mono.error(unsupported("transfer the leadership"));
    }

    /**
     * Has one member take a snapshot with everything that was acknowledged before the subscription, unless it has one.
     * A node does so itself; a client in another process asks the leader, if it can.
     *
     * @return the last index in the snapshot, once that is on disk; or {@link RaftException.Unavailable} if no leader
     *     can be reached; or {@link RaftException.Rejected} if the state machine or the disk fails at it
     */
    default Mono<Long> takeSnapshot() {
        return Mono.error(unsupported("take snapshots"));
    }

    /** Like {@link #takeSnapshot()}, on this member. A node rejects any name but its own. */
    default Mono<Long> takeSnapshot(NodeId member) {
        return Mono.error(unsupported("take snapshots"));
    }

    /**
     * The bytes of a backup file, with everything that was acknowledged before the subscription. One member takes a
     * snapshot and reads it as fast as the subscriber requests; a slow one holds up nothing. {@code Backups} in
     * raft-core saves, verifies and restores such files.
     *
     * @return read-only chunks of up to about 64 KiB, which are a backup only if the stream completes; or an error as
     *     for a snapshot; or {@link RaftException.Overloaded} if the member sends too many backups already
     */
    default Flux<ByteBuffer> takeBackup() {
        return Flux.error(unsupported("take backups"));
    }

    /** Like {@link #takeBackup()}, from this member. A node rejects any name but its own. */
    default Flux<ByteBuffer> takeBackup(NodeId member) {
        return Flux.error(unsupported("take backups"));
    }

    /**
     * Like {@link #takeBackup(NodeId)}, but of what this member has applied, without asking a leader. It is for a
     * cluster that has lost its majority. The backup has only committed commands, but may lack any number of the latest
     * ones, and its file is marked as such.
     */
    default Flux<ByteBuffer> unsafeLocalBackup(NodeId member) {
        return Flux.error(unsupported("take local backups"));
    }

    private static UnsupportedOperationException unsupported(String what) {
        return new UnsupportedOperationException("This implementation cannot " + what);
    }
}
