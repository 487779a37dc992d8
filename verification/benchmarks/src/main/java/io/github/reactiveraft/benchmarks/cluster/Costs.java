package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.processes.ChildProcess;
import io.github.reactiveraft.processes.LinuxMetrics;
import io.github.reactiveraft.processes.ThreadUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resources used so far, or between two times; processor times in nanoseconds.
 *
 * @param nanos the time of the reading, or the time between two
 * @param foreignNanos processor time of all processes outside the benchmark, without the kernel
 * @param memberNanos processor time of the members
 * @param clientNanos processor time of the client
 * @param threads those of the members and the client, named by their kind; threads that have ended are missing
 */
public record Costs(long nanos, long foreignNanos, long memberNanos, long clientNanos, List<ThreadUsage> threads) {

    /** If other processes use a larger share of one processor, a measurement counts as disturbed. */
    private static final double MAX_FOREIGN_SHARE = 0.15;

    /** Kinds of threads with a smaller share of the processor time are not listed. */
    private static final double MIN_THREAD_SHARE = 0.01;

    private static final Pattern NUMBERS = Pattern.compile("[-#:. ]*\\d+");
    private static final String COMPILERS = "JIT compilers";

    static Costs now(List<ChildProcess> members, ChildProcess client) {
        long nanos = System.nanoTime();
        // The threads come first, because the load is already running and the other readings are slow.
        List<ThreadUsage> threads = new ArrayList<>();
        members.forEach(member -> member.threads().forEach(thread -> threads.add(byKind("member", thread))));
        client.threads().forEach(thread -> threads.add(byKind("client", thread)));
        long memberNanos =
                members.stream().mapToLong(each -> each.cpuTime().toNanos()).sum();
        long clientNanos = client.cpuTime().toNanos();
        long foreignNanos = LinuxMetrics.foreignNanos();
        return new Costs(nanos, foreignNanos, memberNanos, clientNanos, threads);
    }

    static ThreadUsage byKind(String process, ThreadUsage thread) {
        String kind =
                thread.isCompiler() ? COMPILERS : NUMBERS.matcher(thread.name()).replaceAll("");
        return new ThreadUsage(thread.id(), process + " " + kind, thread.cpuNanos(), thread.sleepCount());
    }

    Costs since(Costs before) {
        Map<Long, ThreadUsage> earlier = new HashMap<>();
        before.threads.forEach(thread -> earlier.put(thread.id(), thread));
        return new Costs(
                nanos - before.nanos,
                Math.max(0, foreignNanos - before.foreignNanos),
                memberNanos - before.memberNanos,
                clientNanos - before.clientNanos,
                threads.stream().map(now -> since(earlier.get(now.id()), now)).toList());
    }

    /** A thread that ended while it was read has zeros. */
    private static ThreadUsage since(@Nullable ThreadUsage then, ThreadUsage now) {
        if (then == null) {
            return now;
        }
        long cpuNanos = Math.max(0, now.cpuNanos() - then.cpuNanos());
        return new ThreadUsage(now.id(), now.name(), cpuNanos, Math.max(0, now.sleepCount() - then.sleepCount()));
    }

    /** The costs of two spans of time together. */
    public Costs plus(Costs other) {
        return new Costs(
                nanos + other.nanos,
                foreignNanos + other.foreignNanos,
                memberNanos + other.memberNanos,
                clientNanos + other.clientNanos,
                Stream.concat(threads.stream(), other.threads.stream()).toList());
    }

    /** Whether other processes used too much processor time. */
    public boolean isDisturbed() {
        return foreignNanos > MAX_FOREIGN_SHARE * nanos;
    }

    /** The costs of one of so many calls. Unlike throughput, they change little with other work on the machine. */
    public Result per(long callCount) {
        double count = (double) Math.max(1, callCount);
        Map<String, Double> micros = new HashMap<>();
        threads.forEach(thread -> micros.merge(thread.name(), thread.cpuNanos() / 1e3 / count, Double::sum));
        double total = micros.values().stream().mapToDouble(Double::doubleValue).sum();
        double compilers =
                micros.getOrDefault("member " + COMPILERS, 0.0) + micros.getOrDefault("client " + COMPILERS, 0.0);
        Result busiest = Result.of("all", total);
        micros.entrySet().stream()
                .filter(kind -> kind.getValue() > MIN_THREAD_SHARE * total)
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .forEach(kind -> busiest.with(kind.getKey(), kind.getValue()));
        return Result.of("serverCpuMicros", memberNanos / 1e3 / count)
                .with("clientCpuMicros", clientNanos / 1e3 / count)
                .with("workCpuMicros", total - compilers)
                .with("compilerCpuMicros", compilers)
                .with("threadCpuMicros", busiest)
                .with(
                        "sleeps",
                        threads.stream().mapToLong(ThreadUsage::sleepCount).sum() / count)
                .with("foreignCpu", (double) foreignNanos / nanos)
                .with("disturbed", isDisturbed());
    }
}
