package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The application's state, and the code that changes and reads it. Every replica applies the same commands in the same
 * order, so all replicas have the same state, provided that {@link #apply} is deterministic.
 *
 * <p>For a state of up to a few megabytes, extend {@link SimpleStateMachine}, or declare a {@code RecordMachine} with
 * {@code raft-tables}. Otherwise implement these seven methods:
 *
 * <ul>
 *   <li>{@link #apply} executes a command, which changes the state.
 *   <li>{@link #query} reads the state.
 *   <li>{@link #snapshot} and {@link #restore} save and load the whole state. For a small state, use {@link Chunks}.
 *   <li>{@link #commandCodec}, {@link #queryCodec} and {@link #resultCodec} say how values are serialized; see
 *       {@link Codec}.
 * </ul>
 *
 * <p>All other methods are optional. Later, you may want {@link #digest} to detect replicas that differ,
 * {@link #validate} to refuse invalid commands, {@link #nextWakeup} for timers, {@link #topicOf} to filter watches, and
 * {@link #commandVersion} with {@link #commandVersionOf} for rolling upgrades. The rest are mainly for frameworks such
 * as {@code raft-tables}.
 *
 * <p>Each node needs its own instance. The node calls the methods one at a time on its event loop, so they must not
 * block, and the state needs no locks. There are two exceptions: the streams of {@link #snapshot} and {@link #restore}
 * run on another thread, and {@link #validate}, {@link #bypassesCommandQueues} and the methods of {@link Codecs} can be
 * called on any thread. If your state machine has to block, for example on a database, implement
 * {@link BlockingStateMachine} or {@link FileStateMachine}.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read it
 * @param <R> results of commands, answers to queries, and change events
 */
public interface StateMachine<C, Q, R> extends Codecs<C, Q, R> {

    /**
     * Applies a committed command. The outcome must depend only on the state, the command and the context: use no
     * clock, no random numbers except {@link ApplyContext#random}, and no iteration over hash-ordered collections.
     *
     * <p>The result must not change afterwards: it is kept for as long as its client may ask for it again, and encoded
     * on another thread when a snapshot is written.
     *
     * <p>Return business failures as results. An exception means that the state of this replica is undefined, so it
     * stops the node with {@link RaftException.Fatal}.
     */
    R apply(C command, ApplyContext<R> context);

    /** Answers a query without changing the state. An exception fails only this read. */
    R query(Q query);

    /**
     * Captures the present state, so that the log up to here can be deleted (§7). Must return at once. The chunks are
     * read later, while more commands are applied, but must contain the state of this moment: copy a small state, or
     * keep a large one in immutable (persistent) collections.
     *
     * @return the whole state in chunks of any length; see {@link Chunks#of} for a single one. Subscribed to once, and
     *     read one chunk at a time on a thread that may block; the buffers then belong to the reader. An error fails
     *     this snapshot, not the node
     */
    Publisher<ByteBuffer> snapshot();

    /**
     * Replaces the state by one from a snapshot, at the start or because this replica is far behind. No other method is
     * called until this has completed.
     *
     * @param chunks the bytes that {@link #snapshot} wrote, here or on another replica, perhaps in an earlier release,
     *     but cut into other chunks; see {@link Chunks#join}. Damaged bytes never arrive: the stream fails instead.
     *     Signals come on a thread that may block; each buffer is valid only until the next one is requested
     * @return completes when the state is replaced; an error stops the node
     */
    Mono<Void> restore(Flux<ByteBuffer> chunks);

    /**
     * A checksum of the state. Replicas compare it at regular indexes, and one that differs from a majority stops
     * ({@link RaftSettings#digestEntryCount}). The number is also stored with each {@link #snapshot}. A node that has
     * another one after {@link #restore} stops with {@link RaftException.Fatal}, or logs a warning if the state comes
     * from a backup.
     *
     * <p>Equal states must give equal numbers on every replica, also after a restore from a snapshot, and in every
     * version of Java and of the application: use {@code hashCode} only where its value is specified. To change the
     * calculation, turn digests off on every node during the upgrade, which makes the stored numbers void. The method
     * must be fast and change nothing: for a large state, update the number with each command. An exception skips a
     * comparison with the other replicas and does no harm to the node. Right after a restore, it counts as another
     * number.
     *
     * <p>A node also keeps its latest number, and stops if the replay of its log after a restart gives another one.
     *
     * <p>The comparison also covers the result and the changes of the one command at the compared index. So it finds
     * some differences even if you do not override this method, but not those in the output of other commands.
     *
     * @return the number; 0, the default, says nothing about the state
     */
    default long digest() {
        return 0;
    }

    /**
     * Returns the newest command version that this state machine understands, 1 or more. Command versions make rolling
     * upgrades safe: raise the number whenever you add a command or change what one does. The node calls this once,
     * when it starts.
     *
     * <p>When all members understand a version, the cluster switches to it with a log entry. The version is then <em>in
     * force</em>, and {@link ApplyContext#commandVersion} returns it. A member with a lower version stops when it
     * reaches that entry.
     */
    default int commandVersion() {
        return 1;
    }

    /**
     * Returns the newest command version that this member lets the cluster switch to while the setting
     * {@code max-feature-level} holds the node at the given level. Override it only for a state machine that is
     * released together with this library, so that this one setting keeps a rollback of both possible. The member still
     * applies every version up to {@link #commandVersion}. The node calls this often, and on any thread.
     */
    default int commandVersionAt(int featureLevel) {
        return commandVersion();
    }

    /**
     * Schedules a timer: returns the next time at which something in the state is due, such as the end of a lease, and
     * a command that handles it. The leader submits the command at that time, so that the log time advances even if no
     * client writes. A new leader also submits it once right away. So the command may come early, late or twice:
     * {@link #apply} must decide what is due from {@link ApplyContext#timestamp}.
     *
     * <p>The leader calls this method after it has applied commands. The method must be fast, depend only on the state,
     * and change nothing. An exception stops the node.
     *
     * @return empty, the default, if nothing is scheduled; an idle cluster then writes nothing
     */
    default Optional<Wakeup<C>> nextWakeup() {
        return Optional.empty();
    }

    /**
     * Checks a client's command on the leader, before it is written to the log. Throw to refuse it: a
     * {@link RaftException.Unavailable} makes the client try again, and anything else reaches it as
     * {@link RaftException.Rejected}. A new leader that is still applying its log answers {@code Unavailable} in either
     * case. The check is not replayed, so it need not be deterministic.
     *
     * <p>Unlike the other methods, it is called on any thread and at any time, so it may read only volatile fields of
     * the state. It must not block. It is not called for the commands of {@link #nextWakeup} and
     * {@link #upgradeCommand}.
     */
    default void validate(C command) {}

    /**
     * Returns whether a command is urgent, so that the queues in front of the log should not hold it up. Use it for the
     * few cheap commands whose refusal or delay would do damage, such as the renewal of a lease.
     *
     * <p>Such a command is admitted although others are refused because of the setting {@code max-queue-time}. If it
     * has at most 256 bytes, its own wait never causes such refusals, it may use the reserve of a full queue, and it
     * passes the commands that wait on a follower for the link to the leader. With a {@link #leaderExecution}, that
     * limit is 256 KiB, and it also passes those that the leader has not executed yet. It still waits for those before
     * it in the log.
     *
     * <p>The method is called on any member and on any thread, so it should look only at the command. It must not
     * block. An exception counts as false, which is also the default.
     */
    default boolean bypassesCommandQueues(C command) {
        return false;
    }

    /**
     * Returns a command that the leader submits as soon as every member returns one with the same encoding. It lets a
     * state machine switch to the data or the rules of a new release only when all members run that release. The
     * command may be applied twice, and the method must return empty once it has been applied.
     *
     * <p>Every member calls this method after it has applied commands. The method must be fast and change nothing. An
     * exception stops the node.
     */
    default Optional<C> upgradeCommand() {
        return Optional.empty();
    }

    /**
     * Returns a {@link LeaderExecution} if only the leader is to run commands. The log then holds what each command has
     * written, instead of the command itself. The node calls this when it starts. <b>A wrapper around the state machine
     * of a service must pass on this method,</b> {@link #commandVersion} and {@link #commandVersionAt}. If the wrapper
     * does not, every replica runs the handlers, and they must be deterministic.
     *
     * @return empty, the default, if every replica applies the commands themselves
     */
    default Optional<LeaderExecution> leaderExecution() {
        return Optional.empty();
    }

    /**
     * Receives the memory budget of the node's process, once, before any state is restored. Services and the recipes
     * stay within this budget, so a wrapper around them should pass it on. A state machine of your own may ignore it.
     */
    default void drawOn(HeapBudget budget) {
        leaderExecution().ifPresent(execution -> execution.drawOn(budget));
    }

    /**
     * Returns named statistics that the status page of {@code raft ui} shows for this group. The values named
     * {@code used} and {@code quota} are shown as the usage of a quota, in bytes. This method follows the threading
     * rules of {@link #query}, and must be quick.
     */
    default Map<String, Long> figures() {
        return Map.of();
    }
}
