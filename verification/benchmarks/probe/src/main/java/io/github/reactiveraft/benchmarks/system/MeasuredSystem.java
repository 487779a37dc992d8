package io.github.reactiveraft.benchmarks.system;

/**
 * A replicated system to be measured. The probe creates it by the name of its class, with the constructor that has no
 * parameters. Unless it says otherwise, its state machine is a counter: a command adds its first eight bytes,
 * big-endian, and the rest is ballast. Commands and reads return the sum.
 *
 * @param <M> a {@link RunningMember} or a {@link GroupHost}
 * @param <C> a {@link Caller}, a {@link GroupClient} or a {@link LockClient}
 */
public interface MeasuredSystem<M, C> {

    /** Starts a member in this process, and returns once it listens. It runs until the process is killed. */
    M serve(MemberSpec member) throws Exception;

    /** Connects a client in this process, with the system's own library. It has its own session and connections. */
    C connect(ClientSpec client) throws Exception;
}
