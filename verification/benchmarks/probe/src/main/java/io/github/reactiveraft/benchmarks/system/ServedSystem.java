package io.github.reactiveraft.benchmarks.system;

/** A system whose members the benchmarks can start. */
public interface ServedSystem {

    /** The name on the command line, one word. */
    String name();

    /**
     * Starts one member in this process.
     *
     * @return the member, once it listens; it runs until the process is killed
     * @throws Exception if it cannot
     */
    RunningMember serve(MemberSpec member) throws Exception;
}
