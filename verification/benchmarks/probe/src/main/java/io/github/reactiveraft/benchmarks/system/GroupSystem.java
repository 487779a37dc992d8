package io.github.reactiveraft.benchmarks.system;

/** A system that runs many groups behind one port. Each group is a counter, as in a {@link MeasuredSystem}. */
public interface GroupSystem {

    /** The name on the command line, one word. */
    String name();

    /**
     * Starts a host in this process, and returns once it listens.
     *
     * @param inFlight the most commands that will be under way; the buffers of a group need not hold more
     */
    GroupHost serve(MemberSpec member, int inFlight) throws Exception;

    /** Connects a client of all groups in this process. */
    GroupClient connect(ClientSpec client);
}
