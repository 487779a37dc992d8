package io.github.reactiveraft.cli.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Upgrade;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "versions",
        description =
                "Shows each member's release and command version, who holds the feature switch back, and whether a rollback is possible.")
public final class VersionsCommand extends ConnectedCommand {

    private record Versions(
            int inForce,
            SortedMap<NodeId, Integer> understood,
            @JsonUnwrapped @Nullable Upgrade upgrade) {}

    @Override
    protected int run() {
        return check(
                (client, ofHosts) -> {
                    CommandVersions versions = await(client.admin().commandVersions());
                    // The versions alone need no permission.
                    return show(
                            versions,
                            ofHosts.or(() -> client.admin()
                                    .memberStatuses()
                                    .onErrorComplete(RaftException.Denied.class)
                                    .blockOptional()
                                    .map(members -> reportOf(client, members))));
                },
                hosts -> show(await(hosts.members().commandVersions()), Optional.of(await(hosts.report()))));
    }

    private int show(CommandVersions versions, Optional<ClusterReport> report) {
        TextTable table = new TextTable("NODE", "UNDERSTANDS");
        versions.understood().forEach((node, version) -> table.add(node, version == 0 ? "no answer" : version));
        Optional<Upgrade> upgrade = report.map(Upgrade::of);
        StringJoiner text = new StringJoiner(System.lineSeparator())
                .add("Version " + versions.inForce() + " is in force")
                .add(table.toString());
        upgrade.ifPresentOrElse(
                known -> known.sentences().stream().map(PrintableText::of).forEach(text::add),
                () -> tell("Releases and feature levels need the permission READ"));
        print(new Versions(versions.inForce(), versions.understood(), upgrade.orElse(null)), text.toString());
        return ExitCodes.DONE;
    }
}
