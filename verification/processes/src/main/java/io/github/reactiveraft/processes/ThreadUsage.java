package io.github.reactiveraft.processes;

/**
 * What one thread has used so far.
 *
 * @param id of the thread in the operating system
 * @param name as the operating system has it, which keeps 15 characters
 * @param sleepCount how often it gave up the processor to wait for something
 */
public record ThreadUsage(long id, String name, long cpuNanos, long sleepCount) {

    /** Whether it is one of a JVM's JIT compilers. */
    public boolean isCompiler() {
        return name.contains("CompilerThre");
    }
}
