package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Administers a cluster: inspects it, changes its members, transfers the leadership, and takes snapshots and backups.
 * Get it from {@link RaftClient#admin()}; it works until that client or node is closed.
 *
 * <pre>{@code
 * client.admin().diagnose().subscribe(diagnosis -> ...);
 * }</pre>
 *
 * <p>Nothing happens before a subscription, and signals arrive on the same threads as those of the client. If you
 * implement this interface, the methods that you do not override fail with {@link UnsupportedOperationException}.
 */
public interface RaftAdmin {

    /** The members of the cluster at present, as the leader knows them. */
    default Mono<Members> members() {
        return Mono.error(unsupported("tell the members"));
    }

    /**
     * Adds, removes, promotes and demotes members until the cluster has exactly the given ones. The stream emits each
     * step once, and completes when the change is done, or at once if there is nothing to do. The cluster serves its
     * clients meanwhile.
     *
     * <p>New members must be running, with an empty directory. They first receive the log as learners. When they have
     * almost all of it, the set of voters changes in one step (joint consensus, thesis §4.3).
     *
     * <p>The desired members are stored in the log, so the change continues if the leader or the connection is lost, or
     * the subscriber cancels. Another call replaces the change at any time. To abort it, call this method with the
     * former members; that works even if a new member has failed.
     *
     * <p>After any failure, {@link RaftException#isDefinitelyNotDone} tells whether nothing has changed. The type alone
     * does not, because a request whose answer was lost is repeated, and the first one may have had its effect.
     *
     * @return the steps; or {@link RaftException.Rejected}, with the reason, if a new member does not answer, if the
     *     new voters that can be reached do not form a majority, or if the members have changed since
     *     {@link Members#version}; or {@link RaftException.Unavailable} if no leader can be reached. If another change
     *     replaces this one, a node fails with {@code Unavailable}, and a client in another process with
     *     {@code Rejected}
     */
    default Flux<MemberStep> changeMembers(Members wanted) {
        return Flux.error(unsupported("change the members"));
    }

    /**
     * Does a dry run of {@link #changeMembers}: emits the steps that it would take, or fails with the error that would
     * refuse it. Nothing is changed. The stream is empty if there is nothing to do.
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
     * Explains why the cluster is unavailable, or what else is wrong with it, and what to do next. One member asks all
     * others, and reports its conclusion. This works without a leader.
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

    /**
     * Transfers the leadership to whichever other voter is best able to take over, and emits its name. See
     * {@link #transferLeadership(NodeId)} for the errors.
     */
    default Mono<NodeId> transferLeadership() {
        return Mono.error(unsupported("transfer the leadership"));
    }

    /**
     * Transfers the leadership to the given voter (thesis §3.10). Commands and reads wait during the transfer. If the
     * voter does not take over, they wait for one election timeout.
     *
     * @return the voter, once it leads; or {@link RaftException.Rejected} if it is not a voter, does not answer, is far
     *     behind or has not taken over in time; or {@link RaftException.Unavailable} if no leader can be reached
     */
    default Mono<NodeId> transferLeadership(NodeId voter) {
        return Mono.error(unsupported("transfer the leadership"));
    }

    /**
     * Takes a snapshot on one member, with everything that was acknowledged before the subscription, unless that member
     * already has such a snapshot. A node takes the snapshot itself; a client in another process asks the leader, if it
     * can.
     *
     * @return the last index in the snapshot, once that is on disk; or {@link RaftException.Unavailable} if no leader
     *     can be reached; or {@link RaftException.Rejected} if the state machine or the disk fails to write it
     */
    default Mono<Long> takeSnapshot() {
        return Mono.error(unsupported("take snapshots"));
    }

    /**
     * Takes a snapshot on the given member; see {@link #takeSnapshot()}. The admin of a node accepts only that node's
     * own name.
     */
    default Mono<Long> takeSnapshot(NodeId member) {
        return Mono.error(unsupported("take snapshots"));
    }

    /**
     * Streams the bytes of a backup file, with everything that was acknowledged before the subscription. One member
     * takes a snapshot and reads it as fast as the subscriber requests; a slow subscriber does not delay the cluster.
     * {@code Backups} in raft-core saves, verifies and restores such files.
     *
     * @return read-only chunks of up to about 64 KiB, which are a backup only if the stream completes; or an error of
     *     {@link #takeSnapshot()}; or {@link RaftException.Overloaded} if the member sends too many backups already
     */
    default Flux<ByteBuffer> takeBackup() {
        return Flux.error(unsupported("take backups"));
    }

    /**
     * Streams a backup from the given member; see {@link #takeBackup()}. The admin of a node accepts only that node's
     * own name.
     */
    default Flux<ByteBuffer> takeBackup(NodeId member) {
        return Flux.error(unsupported("take backups"));
    }

    /**
     * Streams a backup of what the given member has applied, like {@link #takeBackup(NodeId)} but without asking a
     * leader. It is for a cluster that has lost its majority. The backup has only committed commands, but may lack any
     * number of the latest ones, and its file is marked as such.
     */
    default Flux<ByteBuffer> unsafeLocalBackup(NodeId member) {
        return Flux.error(unsupported("take local backups"));
    }

    /**
     * Rids the files of one member of all data that was removed or overwritten before the subscription. The member
     * continues its log in a new file, lets a {@link BlockingStateMachine#eraseRemoved store} drop such data, takes two
     * snapshots, and deletes all older files. Then it drops the changes that it keeps for watches: a watcher that has
     * not taken them within 5 seconds gets {@link RaftException.Compacted}. The member serves meanwhile. This can take
     * as long as rewriting the whole state, and has no timeout. It goes on if the subscriber cancels, and may be
     * repeated at any time.
     *
     * <p>Call it for each member, and for the leader first, because the leader may send its files to the others. The
     * admin of a node accepts only that node's own name. Backups and the memory of processes stay as they are, and
     * deleted blocks stay on the device until the file system reuses them.
     *
     * <p>On hosts, a leader also has the hosts that are not members erase what they have of its group, and names those
     * that have not. Begin again if another member has led meanwhile. To cover groups that were deleted, call it for
     * each member of the catalog.
     *
     * @return the result, once the deletions are on disk; it names what could not be deleted. Or
     *     {@link RaftException.Unavailable} if the member or its leader cannot be reached; or
     *     {@link RaftException.Rejected} if its disk has no room, or its storage or its release cannot erase
     */
    default Mono<Erasure> erase(NodeId member) {
        return Mono.error(unsupported("erase removed data"));
    }

    private static UnsupportedOperationException unsupported(String what) {
        return new UnsupportedOperationException("This implementation cannot " + what);
    }
}
