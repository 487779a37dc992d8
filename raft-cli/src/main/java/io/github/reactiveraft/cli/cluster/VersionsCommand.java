package io.github.reactiveraft.cli.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Upgrade;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "versions",
        description =
                "Shows each member's release and command version, who holds the feature switch back, and whether the library and the application can be rolled back.")
public final class VersionsCommand extends ConnectedCommand {

    private boolean isDenied;

    private record Versions(
            int inForce,
            SortedMap<NodeId, Integer> understood,
            @JsonUnwrapped @Nullable Upgrade upgrade) {}

    @Override
    protected int run() {
        return orSeedErrors(this::ask);
    }

    private int ask() {
        // Whether a rollback is possible depends on all groups, whichever one is named.
        return onHosts(
                        hosts -> {
                            Optional<Supplier<ClusterReport>> report = Optional.of(() -> await(hosts.report()));
                            return isGroupGiven()
                                            || hosts.placement().mainGroup().isPresent()
                                    ? connected(ANY_BYTES, group -> show(group, report))
                                    : show(pinned(hosts).members(), report);
                        },
                        failure -> {
                            isDenied = failure instanceof RaftException.Denied;
                            return failure instanceof RaftException.Rejected;
                        })
                .orElseGet(() -> connected(
                        ANY_BYTES,
                        client -> show(
                                client,
                                isDenied
                                        ? Optional.empty()
                                        : client.admin()
                                                .memberStatuses()
                                                .onErrorComplete(RaftException.Denied.class)
                                                .blockOptional()
                                                .map(members -> () -> reportOf(client, members)))));
    }

    /** @param report is asked last, because the question for the versions makes the leader switch if it can */
    private int show(RaftClient<?, ?, ?> group, Optional<Supplier<ClusterReport>> report) {
        CommandVersions versions = group.admin()
                .commandVersions()
                .onErrorComplete(failure -> failure instanceof RaftException.Unavailable
                        && report.isPresent()
                        && !FailureReason.NO_SUCH_GROUP.isReasonOf(failure))
                .block();
        if (versions == null) {
            Upgrade known = Upgrade.of(report.orElseThrow().get());
            print(
                    known,
                    String.join(
                            System.lineSeparator(),
                            known.sentences().stream().map(PrintableText::of).toList()));
            tell("No leader has told the command version in force: see 'raft diagnose'");
            return ExitCodes.NO_ANSWER;
        }
        TextTable table = new TextTable("NODE", "UNDERSTANDS");
        versions.understood().forEach((node, version) -> table.add(node, version == 0 ? "no answer" : version));
        Optional<Upgrade> upgrade = report.map(Supplier::get).map(Upgrade::of);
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
