package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.Words;
import io.github.reactiveraft.processes.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration of a cluster.
 *
 * @param system the system's name
 * @param memberCount the number of members
 * @param isDurable whether commands are forced to disk before they are acknowledged
 * @param inFlight the most calls that will be under way
 * @param heap the heap of every process, as after {@code -Xmx}
 * @param javaOptions other options of every process
 * @param electionTimeout the shortest one; zero for the system's default
 * @param snapshotEntries the number of commands between snapshots; 0 for the system's default
 * @param ballastMib the additional size of the state
 * @param directory contains the cluster's temporary directory
 */
public record ClusterSpec(
        String system,
        int memberCount,
        boolean isDurable,
        int inFlight,
        String heap,
        List<String> javaOptions,
        Duration electionTimeout,
        long snapshotEntries,
        int ballastMib,
        Path directory) {

    /** Copies the list. */
    public ClusterSpec {
        javaOptions = List.copyOf(javaOptions);
    }

    /** Returns a copy with another {@link #memberCount}. */
    public ClusterSpec withMembers(int count) {
        return with(count, javaOptions, snapshotEntries, ballastMib);
    }

    /** Returns a copy with one more of the {@link #javaOptions}. */
    public ClusterSpec withJavaOption(String option) {
        List<String> more =
                Stream.concat(javaOptions.stream(), Stream.of(option)).toList();
        return with(memberCount, more, snapshotEntries, ballastMib);
    }

    /** Returns a copy whose members take no snapshots. */
    public ClusterSpec withoutSnapshots() {
        return with(memberCount, javaOptions, Long.MAX_VALUE, ballastMib);
    }

    /** Returns a copy with another {@link #snapshotEntries} and {@link #ballastMib}. */
    public ClusterSpec withSnapshots(long entries, int mib) {
        return with(memberCount, javaOptions, entries, mib);
    }

    /** The command line of a process, with further options of java. */
    List<String> command(Class<?> main, Words arguments, String... options) {
        List<String> command = new ArrayList<>(javaOptions);
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", ClassPaths.of(system), main.getName()));
        command.addAll(List.of(arguments.line().split(" ")));
        return ChildProcess.java(heap, command);
    }

    private ClusterSpec with(int members, List<String> options, long entries, int mib) {
        return new ClusterSpec(
                system, members, isDurable, inFlight, heap, options, electionTimeout, entries, mib, directory);
    }
}
