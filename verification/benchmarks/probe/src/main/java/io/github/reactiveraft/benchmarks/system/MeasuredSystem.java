package io.github.reactiveraft.benchmarks.system;

/**
 * A replicated system to be measured; found by {@link java.util.ServiceLoader}. Its state machine is a counter: a
 * command adds its first eight bytes, big-endian, and the rest is ballast. Commands and reads return the sum.
 */
public interface MeasuredSystem extends ServedSystem {

    /**
     * Connects a client in this process, with the system's own client library.
     *
     * @throws Exception if it cannot
     */
    Caller connect(ClientSpec client) throws Exception;
}
