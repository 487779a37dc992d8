package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.LinuxMetrics;
import io.github.reactiveraft.processes.ThreadUsage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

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
 * @param flushCount how often the machine's disks flushed their caches
 * @param serverThreads of the members; between two times, those that have ended are missing
 * @param clientThreads likewise of the client
 */
public record Reading(
        long nanos,
        long serverNanos,
        long clientNanos,
        long foreignNanos,
        long writtenBytes,
        long loopbackBytes,
        long forceCount,
        long allocatedBytes,
        long flushCount,
        List<ThreadUsage> serverThreads,
        List<ThreadUsage> clientThreads) {

    static Reading now(List<ChildProcess> servers, ChildProcess client, long forceCount, long allocatedBytes) {
        long nanos = System.nanoTime();

        long server =
                servers.stream().mapToLong(each -> each.cpuTime().toNanos()).sum();
        long clients = client.cpuTime().toNanos();
        return new Reading(
                nanos,
                server,
                clients,
                LinuxMetrics.foreignNanos(),
                servers.stream().mapToLong(ChildProcess::writtenBytes).sum(),
                LinuxMetrics.loopbackBytes(),
                forceCount,
                allocatedBytes,
                LinuxMetrics.diskFlushCount(),
                servers.stream().flatMap(each -> each.threads().stream()).toList(),
                client.threads());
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
                allocatedBytes < 0 ? -1 : allocatedBytes - before.allocatedBytes,
                flushCount - before.flushCount,
                since(before.serverThreads, serverThreads),
                since(before.clientThreads, clientThreads));
    }

    private static List<ThreadUsage> since(List<ThreadUsage> before, List<ThreadUsage> after) {
        Map<Long, ThreadUsage> byId = before.stream().collect(Collectors.toMap(ThreadUsage::id, thread -> thread));
        return after.stream()
                .map(now -> {
                    ThreadUsage then = byId.get(now.id());
                    // A thread that ended while it was read has zeros.
                    return then == null
                            ? now
                            : new ThreadUsage(
                                    now.id(),
                                    now.name(),
                                    Math.max(0, now.cpuNanos() - then.cpuNanos()),
                                    Math.max(0, now.sleepCount() - then.sleepCount()));
                })
                .toList();
    }

    /** The share of one processor that other processes used. */
    public double foreignShare() {
        return (double) foreignNanos / nanos;
    }
}
