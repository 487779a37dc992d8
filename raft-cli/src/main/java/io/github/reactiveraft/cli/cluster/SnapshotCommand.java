package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "snapshot", description = "Has a member take a snapshot now, so that its log gets shorter.")
public final class SnapshotCommand extends ConnectedCommand {

    @Option(names = "--node", paramLabel = "NODE", description = "The member that does it (default: the leader).")
    private @Nullable String node;

    @Override
    protected int run() {
        tell("Waiting until the snapshot is on disk");
        return withMainOrAll(
                hosts -> hosts.filter(found -> found.placement().groups().size() > 1)
                        .map(this::takeAll)
                        .orElseGet(() -> connected(ANY_BYTES, client -> take(client, null))),
                this::takeAll,
                false);
    }

    private int takeAll(Hosts hosts) {
        Optional<NodeId> host = Optional.ofNullable(node).map(NodeId::of);
        host.ifPresent(hosts::requireUp);
        List<String> groups = hosts.placement().groups().values().stream()
                .filter(group -> host.map(id -> group.hosts().contains(id)
                                || group.readyLearners().contains(id))
                        .orElse(true))
                .map(group -> group.id().name())
                .toList();
        return withEach(groups, group -> take(hosts.client().group(group, ANY_BYTES), group));
    }

    private int take(RaftClient<?, ?, ?> client, @Nullable String group) {
        long index = await(
                node == null ? client.admin().takeSnapshot() : client.admin().takeSnapshot(NodeId.of(node)));
        print(
                group == null ? Map.of("index", index) : Map.of("index", index, "group", group),
                (group == null ? "" : group + ": ") + "The snapshot has everything up to index " + index);
        return ExitCodes.DONE;
    }
}
