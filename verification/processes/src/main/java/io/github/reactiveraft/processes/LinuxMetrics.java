package io.github.reactiveraft.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Figures from Linux's {@code /proc} for a process or the whole machine. They are 0 for a process that has ended. */
public final class LinuxMetrics {

    private static final Path ROOT = Path.of("/proc");

    /** The unit of times in {@code /proc}. */
    private static final long TICK_NANOS = 10_000_000;

    private static final int KERNEL_THREAD_PARENT = 2;

    /** Positions in {@code /proc/PID/stat}, after the name in parentheses. */
    private static final int PARENT = 1;

    private static final int USER_TIME = 11;
    private static final int CHILDREN_SYSTEM_TIME = 14;

    /** The position in the first line of {@code /proc/stat}. */
    private static final int STOLEN_TIME = 8;

    private LinuxMetrics() {}

    /** Whether the process runs; false for a zombie, whose parent has not read its exit code yet. */
    static boolean isAlive(long pid) {
        String state = statFields(Long.toString(pid))[0];
        return !state.isEmpty() && !state.equals("Z") && !state.equals("X");
    }

    /** The threads that a process has now. */
    static List<ThreadUsage> threads(long pid) {
        try (Stream<Path> threads = Files.list(ROOT.resolve(pid + "/task"))) {
            return threads.map(thread -> new ThreadUsage(
                            Long.parseLong(thread.getFileName().toString()),
                            text(thread.resolve("comm")).strip(),
                            number(text(thread.resolve("schedstat")), ""),
                            number(text(thread.resolve("status")), "voluntary_ctxt_switches:")))
                    .toList();
        } catch (IOException | UncheckedIOException ended) {
            return List.of();
        }
    }

    private static String[] statFields(String pid) {
        String line = text(ROOT.resolve(pid).resolve("stat"));
        return line.substring(line.lastIndexOf(')') + 1).strip().split(" ");
    }

    /**
     * The processor time that is lost to this program and its descendants: that of all other programs, with their
     * children that have ended, and what the host has taken from this virtual machine. The kernel's threads and
     * interrupts do not count, because the measured programs cause them.
     */
    public static long foreignNanos() {
        Set<Long> own = Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
        long ticks = ProcessHandle.allProcesses()
                .filter(process -> !own.contains(process.pid()))
                .map(process -> statFields(Long.toString(process.pid())))
                .filter(fields -> fields.length > CHILDREN_SYSTEM_TIME)
                .filter(fields -> Long.parseLong(fields[PARENT]) != KERNEL_THREAD_PARENT)
                .flatMap(fields -> Arrays.stream(fields, USER_TIME, CHILDREN_SYSTEM_TIME + 1))
                .mapToLong(Long::parseLong)
                .sum();
        String[] machine =
                text(ROOT.resolve("stat")).lines().findFirst().orElse("").split(" +", -1);
        return (ticks + Long.parseLong(machine[STOLEN_TIME])) * TICK_NANOS;
    }

    static long writtenBytes(long pid) {
        return number(text(ROOT.resolve(Long.toString(pid)).resolve("io")), "write_bytes:");
    }

    static long peakMemoryBytes(long pid) {
        return 1024 * number(text(ROOT.resolve(Long.toString(pid)).resolve("status")), "VmHWM:");
    }

    /** The bytes sent over the loopback interface by all processes. */
    public static long loopbackBytes() {
        return number(text(ROOT.resolve(Path.of("net", "dev"))), "lo:");
    }

    /** The number after a label, 0 if there is none. */
    private static long number(String text, String label) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(label))
                .mapToLong(line ->
                        Long.parseLong(line.substring(label.length()).strip().split("\\s+", 2)[0]))
                .findFirst()
                .orElse(0);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException ended) {
            return "";
        }
    }
}
