package io.github.reactiveraft.benchmarks.system;

/** A member in this process. */
public interface RunningMember {

    /** Whether it considers itself the leader. */
    boolean isLeader();

    /** The bytes that its threads have allocated on the heap since they started; -1 if it is not a Java process. */
    default long allocatedBytes() {
        return Allocation.bytes();
    }

    /** Calls the member within its process, without a connection. */
    default Caller embedded() {
        throw new UnsupportedOperationException("This system is measured only with remote clients");
    }

    /** Runs an operation and waits for its answer. Most take no argument. */
    default long operate(Operation operation, String argument) {
        throw new UnsupportedOperationException("This system does not support " + operation);
    }
}
