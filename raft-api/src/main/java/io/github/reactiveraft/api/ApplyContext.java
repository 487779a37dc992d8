package io.github.reactiveraft.api;

import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Gives {@link StateMachine#apply} the time, random numbers and other inputs that are the same on every replica, and
 * lets it emit changes to watchers. A context is valid only during that call of {@code apply}.
 *
 * @param <R> results, answers and change events
 */
public interface ApplyContext<R> {

    /** The command's position in the log, from 1. It grows from command to command, not always by one. */
    long index();

    /** The term of the leader that wrote the command to the log. */
    long term();

    /**
     * The log time of this command: the timestamp that the leader gave it, which is never earlier than that of the
     * previous entry. Use it in place of a clock.
     *
     * <p>Log time starts with the wall clock of the first leader and then runs at the speed of a monotonic clock, also
     * when the leader changes. If it differs from the leader's wall clock, it approaches that by at most 5 ms a second,
     * so a lease of a minute keeps its length even if wall clocks jump. After a stop of all members, it continues from
     * their wall clocks, if those are later than the last entry. If the clocks differ by more than a minute, it takes
     * the latest time that a majority has reached.
     */
    Instant timestamp();

    /**
     * The command version that the cluster had switched to when this command was logged. Apply the command by the rules
     * of that version; see {@link StateMachine#commandVersion}.
     */
    default int commandVersion() {
        return 1;
    }

    /**
     * The id of the cluster as of this command, the same on every replica. It changes with a restore or a forced
     * recovery. It is empty while the cluster runs at feature level 0, because such a cluster has no id.
     */
    default Optional<ClusterId> clusterId() {
        return Optional.empty();
    }

    /** Random numbers that are the same on every replica, seeded from the command's position. */
    RandomGenerator random();

    /**
     * Sends a change to the watchers of this replica, in order, once the command is applied here. The node keeps the
     * object for later watchers, so the state machine must not change it any more. Each watcher gets a
     * {@link Codec#unsharedCopy copy}.
     */
    void emit(R change);
}
