package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lets only the leader run a state machine's commands. The log then holds their writes, which every replica installs in
 * {@link StateMachine#apply}. The services of {@code raft-tables} work like this.
 *
 * <p>The leader executes a batch of commands against its applied state, proposes their writes, and begins the next
 * batch when these are applied. Writes may still be logged in another term, at another index, or after writes that were
 * not installed. <b>The state machine must notice that in {@code apply}, and install nothing.</b>
 *
 * <p>The methods are called like those of the state machine, except where they say otherwise.
 */
public interface LeaderExecution {

    /** The command version from which on the leader executes. Until that is in force, the log holds commands. */
    int commandVersion();

    /** That version is in force, by an entry or a snapshot. It may be called more than once. */
    void switchedOn();

    /** Like {@link #switchedOn()}, and tells the command version in force, which may be a later one. */
    default void switchedOn(int version) {
        switchedOn();
    }

    /** See {@link StateMachine#drawOn}. A state machine that uses the budget gets no calls of {@link #limitHeap}. */
    default void drawOn(HeapBudget budget) {}

    /**
     * Whether the state has something of a later release that an {@link StateMachine#upgradeCommand} will turn off;
     * from any thread. The node then has the leader try that before it becomes ready.
     */
    default boolean isRolledBack() {
        return false;
    }

    /**
     * Whether no client's command can have been applied yet; from any thread. The leader then switches the version
     * before its first wakeup, without waiting for members that do not answer.
     */
    boolean isNew();

    /**
     * Whether this member keeps a cluster that logs commands from switching to {@link #commandVersion}, so that it can
     * still be rolled back; from any thread. A {@link #isNew new} cluster switches all the same.
     */
    boolean holdsSwitch();

    /**
     * The entries up to this index must leave the log, because a later release may not be able to apply them; 0 for
     * none. The node takes a snapshot for that, and offers no upgrade command until they are gone. From any thread.
     */
    long compactionIndex();

    /** Why this process needs a restart, which makes its node fail the liveness check; from any thread. */
    Optional<String> restartReason();

    /** About how much of the heap the state takes; from any thread. */
    default long heapBytes() {
        return 0;
    }

    /** Refuses commands that would make {@link #heapBytes} larger than this; from any thread. */
    default void limitHeap(long bytes) {}

    /** Begins a batch on the present state. Entries that are applied later must not change what it reads. */
    Batch begin();

    /** Commands that each see the writes of those before them. */
    interface Batch {

        /**
         * Runs a command, on a thread that may block. What a handler throws belongs into the writes as its outcome. Any
         * exception from here but the following stops the node.
         *
         * @return the command to log in its place, in the encoding of the state machine's command codec
         * @throws RaftException.Rejected if the command is not valid, and has changed nothing. It is then not logged
         */
        ByteBuffer execute(ByteBuffer command, Context context);

        /**
         * Like {@link #execute}, but returns the bytes in any number of buffers. Override it if writes can be large.
         */
        default List<ByteBuffer> executeInParts(ByteBuffer command, Context context) {
            return List.of(execute(command, context));
        }

        /**
         * Answers a query in place of {@link StateMachine#query}, on a thread that may block. Every member begins
         * batches for that, in which it executes no command. The bytes are those of the state machine's codecs.
         */
        ByteBuffer query(ByteBuffer query);

        /** What is logged for a command that was executed before, or whose session has ended. It writes nothing. */
        ByteBuffer skip();

        /**
         * Called on the node's loop whenever the batch has taken so much longer.
         *
         * @return true if a handler is overdue. The node then abandons the thread, and gives the same requests to a new
         *     batch, which must fail that handler without running it
         */
        boolean isOverdueAfter(Duration step);

        /** Releases the state; from any thread, and perhaps while {@link #execute} still runs. */
        void close();
    }

    /** Where the leader expects the writes of a command in the log. Valid only during {@link Batch#execute}. */
    interface Context {

        /** The leader's term. */
        long term();

        /** The log's time when the batch began. */
        Instant timestamp();

        /** The index of their first entry. */
        long index();

        /** The index at which writes of this size are applied. It is a later one if they need several entries. */
        long applyIndex(int byteCount);

        /** Whether the batch has taken so long that work which can be continued later should stop. */
        boolean isTimeUp();

        /** Makes the time be up, so that the writes so far are logged before anything else can hold them up. */
        void endBatch();
    }
}
