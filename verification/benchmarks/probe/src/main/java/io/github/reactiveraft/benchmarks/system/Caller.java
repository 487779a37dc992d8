package io.github.reactiveraft.benchmarks.system;

/** Sends commands and queries to a measured system. For any thread; never blocks for long. */
public interface Caller extends AutoCloseable {

    /** Replicates one command. The completion is called exactly once. */
    void write(byte[] command, Completion completion);

    /** Reads the sum once, with the system's own kind of linearizable read. */
    void read(Completion completion);

    /** Reads the sum once from a follower, linearizable; fails if the system cannot do that. */
    void readFromFollower(Completion completion);

    /** Watches all changes from now on until this is closed; throws if the system cannot do that. */
    default void watch() {
        throw new UnsupportedOperationException("Watches of this system are not measured");
    }

    @Override
    void close();
}
