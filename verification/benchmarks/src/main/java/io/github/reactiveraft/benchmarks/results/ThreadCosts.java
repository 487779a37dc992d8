package io.github.reactiveraft.benchmarks.results;

import io.github.reactiveraft.processes.ThreadUsage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the threads of the members and the client have used for one successful call. Unlike throughput, it changes
 * little with other work on the machine.
 *
 * @param workCpuMicros processor time of all threads but the JIT compilers
 * @param compilerCpuMicros processor time of those
 * @param sleeps how often a thread gave up the processor to wait
 * @param threadCpuMicros processor time by the name of a thread without its numbers, the largest first; threads with
 *     less than a hundredth of the total are left out
 */
public record ThreadCosts(
        double workCpuMicros, double compilerCpuMicros, double sleeps, Map<String, Double> threadCpuMicros) {

    private static final double MICRO = 1_000;
    private static final double MIN_SHARE = 0.01;
    private static final Pattern NUMBERS = Pattern.compile("[-#:. ]*\\d+");

    /** Divides what the threads have used by the number of calls. */
    public static ThreadCosts of(List<ThreadUsage> members, List<ThreadUsage> client, double callCount) {
        List<ThreadUsage> all = Stream.concat(members.stream(), client.stream()).toList();
        long total = all.stream().mapToLong(ThreadUsage::cpuNanos).sum();
        long compilers = all.stream()
                .filter(ThreadUsage::isCompiler)
                .mapToLong(ThreadUsage::cpuNanos)
                .sum();
        Map<String, Long> nanos = new TreeMap<>();
        members.forEach(thread -> nanos.merge("member " + kindOf(thread), thread.cpuNanos(), Long::sum));
        client.forEach(thread -> nanos.merge("client " + kindOf(thread), thread.cpuNanos(), Long::sum));
        Map<String, Double> largest = new LinkedHashMap<>();
        nanos.entrySet().stream()
                .filter(kind -> kind.getValue() > MIN_SHARE * total)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .forEach(kind -> largest.put(kind.getKey(), Statistics.rounded(kind.getValue() / MICRO / callCount)));
        return new ThreadCosts(
                Statistics.rounded((total - compilers) / MICRO / callCount),
                Statistics.rounded(compilers / MICRO / callCount),
                Statistics.rounded(
                        all.stream().mapToLong(ThreadUsage::sleepCount).sum() / callCount),
                Collections.unmodifiableMap(largest));
    }

    private static String kindOf(ThreadUsage thread) {
        return thread.isCompiler()
                ? "JIT compilers"
                : NUMBERS.matcher(thread.name()).replaceAll("");
    }
}
