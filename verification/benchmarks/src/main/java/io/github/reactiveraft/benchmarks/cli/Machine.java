package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes this machine. */
final class Machine {

    private static final long GIB_IN_KIB = 1024L * 1024;

    private Machine() {}

    /** A sentence that names the machine, the JVM and the versions of these systems. */
    static String origin(Collection<String> systems) {
        String java = System.getProperty("java.vm.name") + " " + System.getProperty("java.vm.version");
        return systems.stream()
                .map(system -> system + " " + Systems.version(system))
                .collect(Collectors.joining(", ", "Measured on " + description() + "; " + java + ": ", "."));
    }

    private static String description() {
        int processors = Runtime.getRuntime().availableProcessors();
        String model = after("/proc/cpuinfo", "model name").orElse(System.getProperty("os.arch"));
        String memory = after("/proc/meminfo", "MemTotal")
                .map(text -> Long.parseLong(text.replaceAll("\\D", "")) / GIB_IN_KIB + " GiB, ")
                .orElse("");
        return processors + " × " + model + ", " + memory + System.getProperty("os.name") + " "
                + System.getProperty("os.version");
    }

    /** The text after the colon in the first line with this label. */
    private static Optional<String> after(String file, String label) {
        try (Stream<String> lines = Files.lines(Path.of(file))) {
            return lines.filter(line -> line.startsWith(label))
                    .findFirst()
                    .map(line -> line.substring(line.indexOf(':') + 1).strip());
        } catch (IOException elsewhere) {
            return Optional.empty();
        }
    }
}
