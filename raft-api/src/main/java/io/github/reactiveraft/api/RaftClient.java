package io.github.reactiveraft.api;

import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends commands and queries to a replicated state machine, and watches its changes. The interface is the same on a
 * member of the cluster ({@link RaftNode}) and in any other process.
 *
 * <pre>{@code
 * client.submit(command).subscribe(result -> ...);
 * client.read(query).subscribe(answer -> ...);
 * }</pre>
 *
 * <p>Everything is lazy: nothing happens before a subscription. A subscriber that blocks or computes for long must
 * first move to another thread ({@code publishOn}). Errors are {@link RaftException}s, whose type says what the caller
 * may do next.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public interface RaftClient<C, Q, R> {

    /** The maximum number of commands that one {@link #submitAll} stream has in flight. */
    int STREAM_WINDOW = 256;

    /**
     * Executes a command. The result comes once a majority has the command on disk and the leader has applied it.
     *
     * <p>The {@code Mono} stands for one command, which is executed once (thesis §6.3). If the answer is lost, the
     * client asks the cluster for it again, for a limited time. Subscribing again (retry, repeat) is safe, too: a
     * command that was definitely not executed is sent again; otherwise the subscriber gets the same outcome as before.
     * A cancelled command may still be executed if it was sent already.
     *
     * @return the result; or a {@link RaftException}, of which only {@link OutcomeUnknown} leaves open whether the
     *     command was, or will be, executed
     */
    Mono<R> submit(C command);

    /**
     * Executes the commands of a stream, each once, and emits their results in the same order. At most
     * {@link #STREAM_WINDOW} commands are under way, and fewer if they or their results are large; more are sent as the
     * subscriber takes results. Those that are under way together may be executed in any order.
     *
     * <p>Each subscription executes the commands anew. After a command has failed, no further ones are sent. Its error
     * ends the stream after the results of all earlier commands, so the number of results tells you which command
     * failed; the message of {@link OutcomeUnknown} says it, too. Commands after it may have been executed, or be
     * executed later, if they were under way. An error of the given stream likewise comes after the results of its
     * commands.
     */
    default Flux<R> submitAll(Publisher<? extends C> commands) {
        return Flux.defer(() -> {
            AtomicBoolean hasFailed = new AtomicBoolean();
            // Errors travel as values, because they would overtake the results that wait.
            return Flux.from(commands)
                    .takeWhile(command -> !hasFailed.get())
                    .index((index, command) ->
                            submitNumbered(command, index + 1).doOnError(failure -> hasFailed.set(true)))
                    .onErrorResume(failure -> Mono.just(Mono.error(failure)))
                    .flatMapSequential(
                            result -> result.materialize().filter(signal -> !signal.isOnComplete()), STREAM_WINDOW, 1)
                    .dematerialize();
        });
    }

    private Mono<R> submitNumbered(C command, long number) {
        return submit(command)
                .onErrorMap(
                        OutcomeUnknown.class,
                        unknown -> new OutcomeUnknown(
                                "Command " + number + " of the stream: " + unknown.getMessage(), unknown));
    }

    /**
     * Answers a query from a state that includes every command acknowledged before the read began; see
     * {@link ReadMode#LINEARIZABLE}.
     */
    default Mono<R> read(Q query) {
        return read(query, ReadMode.LINEARIZABLE);
    }

    /**
     * Answers a query from a replica's state, once that is as fresh as the mode demands. Writes nothing to the log.
     * Each subscription reads anew.
     *
     * @return the answer; or a {@link RaftException}
     */
    Mono<R> read(Q query, ReadMode mode);

    /**
     * Watches the changes that the state machine {@link ApplyContext#emit emits} from now on. These are the changes
     * that a replica applies after the subscription, except those that were committed before its node started. If a
     * node that has just started cannot tell whether a change is that old, it delivers the change. The watch begins
     * after all commands that were acknowledged to this client, even if the replica has not applied them yet; that
     * needs members that are newer than 0.5. See {@link #watch(long)}.
     */
    Flux<Change<R>> watch();

    /**
     * Watches the changes of all commands starting at a log index, in log order, without gaps or repetitions: first the
     * past ones that a replica still has, then the new ones. A watcher that has seen everything up to an index can
     * continue with the next one on any replica. A slow watcher does not slow down anything else.
     *
     * @param fromIndex the first index wanted, 1 or more; it may be one that the log has not reached yet
     * @return ends with {@link RaftException.Compacted}, which says how to continue, if the replica no longer has all
     *     of these changes; or with another {@link RaftException} if no replica can be reached any more
     */
    Flux<Change<R>> watch(long fromIndex);

    /**
     * Resumes a watch right after the change with the given {@link Change#position}, even between two changes of one
     * command. In all other respects it works like {@link #watch(long)}.
     *
     * <p>A position belongs to one cluster. A replica detects a position of another cluster only if it still has the
     * changes at that index, or if its log ends before that index. For an older position, it always answers
     * {@link RaftException.Compacted}.
     *
     * @return as {@link #watch(long)}; also ends with {@link RaftException.ForeignPosition} if this cluster's log has
     *     no such change
     */
    default Flux<Change<R>> watch(WatchPosition position) {
        return position.resume(index -> watch(index));
    }

    /**
     * Watches the changes of one {@link Codecs#topicOf topic}, starting at a log index like {@link #watch(long)}. The
     * member filters the changes, so those of other topics do not make the watcher fall behind.
     *
     * @param topic 1 to {@link Codecs#MAX_TOPIC_LENGTH} chars, without unpaired surrogates
     * @return as {@link #watch(long)}; also ends with {@link IllegalArgumentException} for an invalid topic, and with
     *     {@link RaftException.Rejected} if {@code topicOf} fails or the member's release does not support topics
     */
    default Flux<Change<R>> watch(String topic, long fromIndex) {
        if (fromIndex < 1) {
            return Flux.error(new IllegalArgumentException("A watch begins at index 1 or later, not at " + fromIndex));
        }
        return watch(topic, WatchPosition.before(fromIndex));
    }

    /**
     * Watches the changes of one topic, starting right after a position. The position may come from a change of any
     * topic. See {@link #watch(String, long)} and {@link #watch(WatchPosition)}.
     */
    default Flux<Change<R>> watch(String topic, WatchPosition position) {
        return Flux.error(new UnsupportedOperationException("This implementation cannot watch topics"));
    }

    /**
     * Makes a watch fail, instead of going quiet, when its node stops receiving changes; see
     * {@link RaftNode#failWhenStale}. The default returns the watch unchanged, because the watch of a client in another
     * process already moves to another member or ends by itself.
     */
    default <T> Flux<T> failWhenStale(Flux<T> watch) {
        return watch;
    }

    /**
     * Emits the current leader, as far as this client or node knows it, and then each change of leader. A slow
     * subscriber gets only the latest.
     */
    Flux<LeaderChange> leaders();

    /**
     * The id of the cluster that this client or node works with, now and at every change. Emits nothing while none is
     * known. A client gets another id when the cluster was restored, recovered by force or bootstrapped again.
     */
    default Flux<ClusterId> clusterIds() {
        return Flux.empty();
    }

    /** Returns the administration API, for members, leadership, diagnosis, snapshots and backups. */
    default RaftAdmin admin() {
        return new DeprecatedAdminCalls(this);
    }

    /**
     * Lets some work end before this client closes. The workers of durable consumers use this to hand over, so a
     * wrapper of a client should forward it. The default does nothing.
     *
     * @param lastStep is called when {@link #close} begins, which then waits for it for at most 8 s
     * @return removes the step
     */
    default Disposable delayCloseFor(Supplier<Mono<Void>> lastStep) {
        return Disposables.disposed();
    }

    /**
     * Closes the client and releases what it holds. Further calls complete together with the first one. It first waits
     * for at most 8 s until the workers of durable consumers have handed over.
     */
    Mono<Void> close();

    /**
     * Returns the current members of the cluster.
     *
     * @deprecated Use {@link RaftAdmin#members()}.
     */
    @Deprecated(since = "0.3")
    default Mono<Members> members() {
        return DeprecatedAdminCalls.target(this).members();
    }

    /**
     * Changes the members of the cluster.
     *
     * @deprecated Use {@link RaftAdmin#changeMembers(Members)}.
     */
    @Deprecated(since = "0.3")
    default Flux<MemberStep> members(Members wanted) {
        return DeprecatedAdminCalls.target(this).changeMembers(wanted);
    }

    /**
     * Lists the steps that a membership change would take.
     *
     * @deprecated Use {@link RaftAdmin#planChange(Members)}.
     */
    @Deprecated(since = "0.3")
    default Flux<PlannedStep> plan(Members wanted) {
        return DeprecatedAdminCalls.target(this).planChange(wanted);
    }

    /**
     * Returns the status of every member.
     *
     * @deprecated Use {@link RaftAdmin#memberStatuses()}.
     */
    @Deprecated(since = "0.3")
    default Mono<List<MemberStatus>> cluster() {
        return DeprecatedAdminCalls.target(this).memberStatuses();
    }

    /**
     * Explains what is wrong with the cluster.
     *
     * @deprecated Use {@link RaftAdmin#diagnose()}.
     */
    @Deprecated(since = "0.3")
    default Mono<Diagnosis> diagnose() {
        return DeprecatedAdminCalls.target(this).diagnose();
    }

    /**
     * Returns the command versions of the cluster and its members.
     *
     * @deprecated Use {@link RaftAdmin#commandVersions()}.
     */
    @Deprecated(since = "0.3")
    default Mono<CommandVersions> commandVersions() {
        return DeprecatedAdminCalls.target(this).commandVersions();
    }

    /**
     * Transfers the leadership to another voter.
     *
     * @deprecated Use {@link RaftAdmin#transferLeadership()}.
     */
    @Deprecated(since = "0.3")
    default Mono<NodeId> transferLeadership() {
        return DeprecatedAdminCalls.target(this).transferLeadership();
    }

    /**
     * Transfers the leadership to the given voter.
     *
     * @deprecated Use {@link RaftAdmin#transferLeadership(NodeId)}.
     */
    @Deprecated(since = "0.3")
    default Mono<NodeId> transferLeadership(NodeId voter) {
        return DeprecatedAdminCalls.target(this).transferLeadership(voter);
    }

    /**
     * Takes a snapshot on one member.
     *
     * @deprecated Use {@link RaftAdmin#takeSnapshot()}.
     */
    @Deprecated(since = "0.3")
    default Mono<Long> snapshot() {
        return DeprecatedAdminCalls.target(this).takeSnapshot();
    }

    /**
     * Takes a snapshot on the given member.
     *
     * @deprecated Use {@link RaftAdmin#takeSnapshot(NodeId)}.
     */
    @Deprecated(since = "0.3")
    default Mono<Long> snapshot(NodeId member) {
        return DeprecatedAdminCalls.target(this).takeSnapshot(member);
    }

    /**
     * Streams a backup from one member.
     *
     * @deprecated Use {@link RaftAdmin#takeBackup()}.
     */
    @Deprecated(since = "0.3")
    default Flux<ByteBuffer> backup() {
        return DeprecatedAdminCalls.target(this).takeBackup();
    }

    /**
     * Streams a backup from the given member.
     *
     * @deprecated Use {@link RaftAdmin#takeBackup(NodeId)}.
     */
    @Deprecated(since = "0.3")
    default Flux<ByteBuffer> backup(NodeId member) {
        return DeprecatedAdminCalls.target(this).takeBackup(member);
    }
}
