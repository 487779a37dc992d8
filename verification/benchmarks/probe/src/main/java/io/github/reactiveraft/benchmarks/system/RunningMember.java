package io.github.reactiveraft.benchmarks.system;

/** A member in this process. */
public interface RunningMember {

    /** Whether it considers itself the leader. */
    boolean isLeader();

    /** Calls the member within its process, without a connection. */
    Caller embedded();

    /** How often it has forced a file to disk since it started; -1 if unknown. */
    default long forceCount() {
        return -1;
    }

    /** The last entry that it has applied, or may apply, as the system counts; -1 if unknown. */
    default long applied() {
        return -1;
    }

    /** The bytes that its threads have allocated on the heap since they started; -1 if it is not a Java process. */
    default long allocatedBytes() {
        return Allocation.bytes();
    }

    /** Runs an operation and waits for its answer. Most take no argument. */
    default long operate(Operation operation, String argument) {
        throw new UnsupportedOperationException("This system does not support " + operation);
    }
}
