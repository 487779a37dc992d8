package io.github.reactiveraft.benchmarks.results;

import org.jspecify.annotations.Nullable;

/**
 * One measurement of a point. Latencies are in microseconds, costs are per successful call.
 *
 * @param system the measured system
 * @param mode durable, memory, read, follower-read or embedded
 * @param payload bytes of a command
 * @param concurrency calls under way; with a rate, the largest number
 * @param rate calls started per second, 0 if each one started when another had ended
 * @param seconds the measured time
 * @param opsPerSecond successful calls per second
 * @param p50Micros the median latency
 * @param p99Micros the 99th percentile
 * @param p999Micros the 99.9th percentile
 * @param maxMicros the longest latency
 * @param failures calls that failed
 * @param lost calls that never ended
 * @param stalled whether no call ended for a long time
 * @param serverCpuMicros processor time of all members together
 * @param clientCpuMicros processor time of the client; null if the load ran within a member
 * @param serverAllocatedBytes bytes that all members together allocated on their heaps, if known
 * @param clientAllocatedBytes bytes that the client allocated; null if the load ran within a member
 * @param peakMemoryMib the peak memory of any member so far
 * @param forces how often members forced files to disk during the whole measurement, if known
 * @param writtenBytes bytes that all members together wrote to disk
 * @param loopbackBytes bytes sent over the loopback interface, by all processes
 * @param diskFlushes how often the machine's disks flushed their caches during the whole measurement
 * @param systemCalls of the members and the client, from a short load of its own; null if they cannot be counted
 * @param threads the costs by thread
 * @param foreignCpu the share of one processor that unmeasured processes used
 * @param forceMicros the time to force a few bytes to the idle disk, before or after the measurement, whichever was
 *     longer; null if not measured
 * @param disturbed whether one of the last two was too high in every attempt
 */
public record Sample(
        String system,
        String mode,
        int payload,
        int concurrency,
        long rate,
        double seconds,
        double opsPerSecond,
        double p50Micros,
        double p99Micros,
        double p999Micros,
        double maxMicros,
        long failures,
        long lost,
        boolean stalled,
        double serverCpuMicros,
        @Nullable Double clientCpuMicros,
        @Nullable Double serverAllocatedBytes,
        @Nullable Double clientAllocatedBytes,
        long peakMemoryMib,
        @Nullable Long forces,
        double writtenBytes,
        double loopbackBytes,
        long diskFlushes,
        @Nullable Double systemCalls,
        ThreadCosts threads,
        double foreignCpu,
        @Nullable Double forceMicros,
        boolean disturbed) {

    /** Rounds the numbers. */
    public Sample {
        seconds = Statistics.rounded(seconds);
        opsPerSecond = Statistics.rounded(opsPerSecond);
        p50Micros = Statistics.rounded(p50Micros);
        p99Micros = Statistics.rounded(p99Micros);
        p999Micros = Statistics.rounded(p999Micros);
        maxMicros = Statistics.rounded(maxMicros);
        serverCpuMicros = Statistics.rounded(serverCpuMicros);
        writtenBytes = Statistics.rounded(writtenBytes);
        loopbackBytes = Statistics.rounded(loopbackBytes);
        foreignCpu = Statistics.rounded(foreignCpu);
        forceMicros = rounded(forceMicros);
        systemCalls = rounded(systemCalls);
        clientCpuMicros = rounded(clientCpuMicros);
        serverAllocatedBytes = rounded(serverAllocatedBytes);
        clientAllocatedBytes = rounded(clientAllocatedBytes);
    }

    private static @Nullable Double rounded(@Nullable Double number) {
        return number == null ? null : Statistics.rounded(number);
    }
}
