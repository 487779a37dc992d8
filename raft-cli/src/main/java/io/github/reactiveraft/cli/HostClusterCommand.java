package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import reactor.core.publisher.Flux;

/** Works with a running cluster of hosts as a whole. */
abstract class HostClusterCommand extends ReportingCommand {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    private record Done(String done, @Nullable String name) {}

    private record Progress(
            Map<String, Integer> replicas, Map<String, Integer> leaders, long moving, List<String> problems) {}

    /** The connection, and what the cluster looked like when it was made. */
    record Hosts(
            HostClient client,
            Placement placement,
            Diagnosis catalog,
            @Nullable String clusterId) {

        HostAdmin admin() {
            return client.admin();
        }

        /** The group or all shards of a name; empty if there are none. */
        List<GroupStatus> groups(String name) {
            GroupStatus exact = placement.groups().get(name);
            if (exact != null && exact.spec().shards() > 1) {
                throw new IllegalArgumentException(name + " is one shard, and this command works on all of them: name "
                        + exact.spec().name());
            }
            return placement.groups().values().stream()
                    .filter(group -> group.spec().name().equals(name))
                    .toList();
        }

        void requireUp(NodeId id) {
            HostStatus host = placement.hosts().get(id);
            if (host == null || !host.isUp()) {
                throw refused(id + " does not run in this cluster: start it, or use another host");
            }
        }

        GroupSpec spec(String name) {
            return groups(name).stream()
                    .findFirst()
                    .map(GroupStatus::spec)
                    .orElseThrow(() -> refused("There is no group " + name + ": 'raft groups' lists them"));
        }
    }

    /** Does the work, and returns the exit code. */
    abstract int run(Hosts hosts);

    @Override
    protected final int run() {
        requireNoIgnoredOptions();
        RaftApp app = program(RaftApp.class);
        Optional<String> pinned = connection.clusterId(app).map(ClusterId::toString);
        HostClient client = await(connection
                .ofHosts(app, this::tell)
                .connectToHosts()
                .onErrorMap(
                        RaftException.Fatal.class,
                        unusable -> new IllegalArgumentException(unusable.getMessage(), unusable)));
        try {
            RaftClient<?, ?, ?> catalog = client.group(HostAdmin.CATALOG_GROUP, ClusterCommand.ANY_BYTES);
            Diagnosis diagnosis = await(
                    catalog.admin().diagnose().onErrorMap(RaftException.Rejected.class, HostClusterCommand::explained));
            String id = ClusterCommand.clusterIdOf(catalog);
            if (pinned.isPresent() && !pinned.get().equals(id)) {
                throw refused("These hosts have the cluster id " + id + ", not " + pinned.get()
                        + ": check --seeds and --cluster-id");
            }
            return run(new Hosts(client, await(client.admin().placement()), diagnosis, id));
        } finally {
            client.close().block();
        }
    }

    /** Otherwise {@code groups --seeds TEST delete NAME} would go to the cluster of the environment. */
    private void requireNoIgnoredOptions() {
        if (!spec.parent().commandLine().getParseResult().matchedOptions().isEmpty()) {
            throw new IllegalArgumentException("Put all options after '" + spec.qualifiedName() + "'");
        }
        if (spec.commandLine().getParseResult().hasMatchedOption("--group")) {
            throw new IllegalArgumentException("'" + spec.qualifiedName() + "' does not take --group: see its --help");
        }
    }

    private static RuntimeException explained(RaftException.Rejected rejected) {
        return rejected instanceof RaftException.Denied
                ? rejected
                : new RaftException.Rejected(
                        "This command needs hosts; for single nodes, use 'raft status' and 'raft members'. "
                                + rejected.getMessage(),
                        rejected);
    }

    static RaftException refused(String reason) {
        return new RaftException.Rejected(reason, null);
    }

    final int done(@Nullable String name, String text) {
        print(new Done(spec.name(), name), text);
        return ExitCodes.DONE;
    }

    /** Prints a line for each step of a change, and returns the last. */
    final Placement follow(Flux<Placement> change) {
        Placement last = null;
        for (Placement now : change.distinctUntilChanged(Placement::toString).toIterable()) {
            print(progressOf(now), PrintableText.of(now.toString()));
            last = now;
        }
        return Objects.requireNonNull(last);
    }

    private static Progress progressOf(Placement now) {
        Map<String, Integer> replicas = new TreeMap<>();
        Map<String, Integer> leaders = new TreeMap<>();
        now.hosts().forEach((id, host) -> {
            replicas.put(id.value(), host.replicaCount());
            leaders.put(id.value(), host.leaderCount());
        });
        long moving = now.groups().values().stream()
                .filter(group -> !group.hosts().equals(group.targetHosts()))
                .count();
        return new Progress(replicas, leaders, moving, now.problems());
    }
}
