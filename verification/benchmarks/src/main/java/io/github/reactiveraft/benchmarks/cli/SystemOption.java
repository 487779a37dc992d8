package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.ClassPaths;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The option for the measured system. */
final class SystemOption {

    /** Systems without elections and recovery, whose members cannot be restarted. */
    static final String CHOICES = "ours, ours-tls, ours-metrics, release-NAME; service or by-hand, which book seats;"
            + " limit or limit-batched, which are only"
            + " the network and the disk without a protocol; or a rival that was built (default: ${DEFAULT-VALUE}).";

    private static final Set<String> LIMITS = Set.of("limit", "limit-batched");

    @Option(names = "--system", defaultValue = "ours", paramLabel = "NAME", description = CHOICES)
    private String name = "";

    /** The system's name; throws if it was not built. */
    String available(CommandSpec command) {
        return available(command, name);
    }

    static String available(CommandSpec command, String system) {
        if (!ClassPaths.isThere(system)) {
            throw new ParameterException(command.commandLine(), missing(system));
        }
        return system;
    }

    /** The system's name; throws if it was not built or its members cannot be restarted. */
    String restartable(CommandSpec command) {
        return restartable(command, name);
    }

    /** Checks a name in the same way. */
    static String restartable(CommandSpec command, String system) {
        if (LIMITS.contains(system)) {
            throw new ParameterException(command.commandLine(), system + " has no elections and no recovery");
        }
        return available(command, system);
    }

    /** Why a system cannot be measured. */
    static String missing(String system) {
        if (ClassPaths.isRelease(system)) {
            return "There is no " + system + " here: name its benchmarks.jar with compare --release";
        }
        return "There is no " + system + " here: " + ClassPaths.rival(system) + " was not built";
    }
}
