package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Groups;
import io.github.reactiveraft.benchmarks.cluster.Systems;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import picocli.CommandLine.Option;

/** What the commands for many groups have in common. */
abstract class HostScenario extends Scenario {

    static final List<String> HOSTS = List.of("ours", "jraft", "ratis");

    @Option(names = "--settle", description = "The time between a change and its measurement.")
    private int settleSeconds = 5;

    final void requireHosts(List<String> systems, List<Integer> groups) {
        require(
                systems.stream().allMatch(name -> HOSTS.contains(name) || name.startsWith(Systems.RELEASE)),
                "--system takes any of " + HOSTS + ", or release-NAME");
        require(memberCount == Groups.HOST_COUNT, "--members takes only 3 here");
        require(groups.equals(List.copyOf(new TreeSet<>(groups))), "--groups must be ascending, but is " + groups);
    }

    /** Starts hosts without groups for a system. */
    final void onHosts(List<String> systems, int inFlight, BiConsumer<String, Groups> work) {
        onEach(
                systems,
                system -> spec(system + Systems.GROUPS, inFlight),
                (system, cluster) -> work.accept(system, new Groups(cluster)));
    }

    final Duration settle() {
        return Duration.ofSeconds(settleSeconds);
    }
}
