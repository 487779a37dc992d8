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
 * <p>Each node needs its own instance. All methods are called one at a time on the node's loop: they must not block,
 * and the state needs no locks. Only the streams of {@link #snapshot} and {@link #restore} run on another thread. A
 * state machine that has to wait, as for a database, implements {@link BlockingStateMachine} or
 * {@link FileStateMachine}.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read it
 * @param <R> results of commands, answers to queries, and change events
 */
public interface StateMachine<C, Q, R> extends Codecs<C, Q, R> {

    /**
     * Applies a committed command. The outcome must depend only on the state, the command and the context: use no
     * clock, no other random numbers and no iteration over hash-ordered collections.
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
     * ({@link RaftSettings#digestEntryCount}).
     *
     * <p>Equal states must give equal numbers on every replica, also after a restore from a snapshot, and in every
     * version of Java and of the application: use {@code hashCode} only where its value is specified. To change the
     * calculation, turn digests off during the upgrade. The method must be fast and change nothing: for a large state,
     * update the number with each command. An exception skips this comparison and does no harm to the node.
     *
     * <p>The node adds the result and the changes of the command at that index. So some differences are found even
     * without this method, but not those in the output of other commands.
     *
     * @return the number; 0, the default, says nothing about the state
     */
    default long digest() {
        return 0;
    }

    /**
     * The newest command version that this state machine understands, from 1; asked once, at the start. Raise it with
     * each new command and each change to what a command does. When all members understand a version, an entry of the
     * log puts it in force, see {@link ApplyContext#commandVersion}. From there on, a member with a lower version
     * stops.
     */
    default int commandVersion() {
        return 1;
    }

    /**
     * The newest command version that this member lets the cluster switch to while the node is held at a feature level;
     * asked once, at the start. It is for a state machine that is released together with this library, so that one
     * setting keeps a rollback possible. The member still applies every version up to {@link #commandVersion}.
     */
    default int commandVersionAt(int featureLevel) {
        return commandVersion();
    }

    /**
     * The next moment at which something in the state is due, such as the end of a lease. The leader submits the
     * command then, so that the log's time moves though no client writes. A new leader also submits it once right away.
     * So the command may come early, late or twice: it must compare with {@link ApplyContext#timestamp}.
     *
     * <p>The leader asks after it has applied commands. The method must be fast, depend only on the state, and change
     * nothing. An exception stops the node.
     *
     * @return empty, the default, if nothing waits; an idle cluster then writes nothing
     */
    default Optional<Wakeup<C>> nextWakeup() {
        return Optional.empty();
    }

    /**
     * Checks a client's command on the leader, before it is written to the log. Throw to refuse it: a
     * {@link RaftException.Unavailable} makes the client try again, and anything else reaches it as
     * {@link RaftException.Rejected}. The check is not replayed, so it need not be deterministic.
     *
     * <p>Unlike the other methods, it is called on any thread and at any time, so it may read only volatile fields of
     * the state. It must not block. It is not called for {@link #nextWakeup} and {@link #upgradeCommand}.
     */
    default void validate(C command) {}

    /**
     * A command that the leader submits as soon as every member returns one with the same encoding. It lets a state
     * machine switch to the data or the rules of a new release only when all members run that release. The command may
     * come twice, and the method must return empty once it has been applied.
     *
     * <p>Every member asks after it has applied commands. The method must be fast and change nothing. An exception
     * stops the node.
     */
    default Optional<C> upgradeCommand() {
        return Optional.empty();
    }

    /**
     * Lets only the leader run the commands, so that the log holds their writes; asked at the start. <b>A wrapper
     * around the state machine of a service must pass on this method,</b> {@link #commandVersion} and
     * {@link #commandVersionAt}. Otherwise every replica runs the handlers, and they must be deterministic.
     *
     * @return empty, the default, if every replica applies the commands themselves
     */
    default Optional<LeaderExecution> leaderExecution() {
        return Optional.empty();
    }

    /**
     * Receives the memory budget of the node's process, once, before any state is restored. Services and the recipes
     * keep to it, so a wrapper around them should pass it on. A state machine of your own may ignore it.
     */
    default void drawOn(HeapBudget budget) {
        leaderExecution().ifPresent(execution -> execution.drawOn(budget));
    }

    /**
     * Numbers that {@code raft ui} shows beside the group, by their names. {@code used} and {@code quota} are shown as
     * a quota in bytes. It is called like {@link #query}, and must be quick.
     */
    default Map<String, Long> figures() {
        return Map.of();
    }
}
