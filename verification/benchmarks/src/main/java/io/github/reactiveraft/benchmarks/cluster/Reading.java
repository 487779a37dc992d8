package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.LinuxMetrics;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The resources used so far, or between two times; processor times in nanoseconds.
 *
 * @param nanos the time of the reading, or the time between two
 * @param serverNanos processor time of the members
 * @param clientNanos processor time of the client
 * @param foreignNanos processor time of all processes outside the benchmark, without the kernel
 * @param writtenBytes bytes that the members wrote to disk
 * @param loopbackBytes bytes sent over the loopback interface
 * @param forceCount how often the members forced files to disk; negative if unknown
 * @param allocatedBytes bytes that the members allocated on their heaps; negative if unknown
 */
public record Reading(
        long nanos,
        long serverNanos,
        long clientNanos,
        long foreignNanos,
        long writtenBytes,
        long loopbackBytes,
        long forceCount,
        long allocatedBytes) {

    static Reading now(List<ChildProcess> servers, ChildProcess client, long forceCount, long allocatedBytes) {
        long nanos = System.nanoTime();
        long busy = LinuxMetrics.busyNanos();
        long server =
                servers.stream().mapToLong(each -> each.cpuTime().toNanos()).sum();
        long clients = client.cpuTime().toNanos();
        // With the clusters that wait for their turn.
        long own = Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .mapToLong(each ->
                        each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos())
                .sum();
        return new Reading(
                nanos,
                server,
                clients,
                busy - own - LinuxMetrics.kernelNanos(),
                servers.stream().mapToLong(ChildProcess::writtenBytes).sum(),
                LinuxMetrics.loopbackBytes(),
                forceCount,
                allocatedBytes);
    }

    /** The resources used since an earlier reading. */
    public Reading since(Reading before) {
        return new Reading(
                nanos - before.nanos,
                serverNanos - before.serverNanos,
                clientNanos - before.clientNanos,
                Math.max(0, foreignNanos - before.foreignNanos),
                writtenBytes - before.writtenBytes,
                loopbackBytes - before.loopbackBytes,
                forceCount < 0 ? -1 : forceCount - before.forceCount,
                allocatedBytes < 0 ? -1 : allocatedBytes - before.allocatedBytes);
    }

    /** The share of one processor that other processes used. */
    public double foreignShare() {
        return (double) foreignNanos / nanos;
    }
}
