package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.connection.ListedProblem;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "hosts",
        description = "Shows the hosts or single nodes of a cluster, or changes the hosts.",
        footer = "Exit code 1: a host, a group or the catalog has a problem.",
        subcommands = {
            HostsCommand.AddCommand.class,
            HostsCommand.DrainCommand.class,
            HostsCommand.CancelDrainCommand.class,
            HostsCommand.RemoveCommand.class,
            HostsCommand.PauseCommand.class,
            HostsCommand.ResumeCommand.class
        })
public final class HostsCommand extends ConnectedCommand {

    @Option(
            names = "--wide",
            description = "Add each host's release, lag and free disk; with --json, print the whole report.")
    private boolean isWide;

    private record Status(
            List<Row> hosts,
            int groups,
            boolean balanced,
            boolean balancingPaused,
            List<String> problems,
            @Nullable String clusterId,
            List<ListedProblem> problemDetails) {}

    private record Row(
            String host,
            String address,
            @Nullable String zone,
            List<String> kinds,
            boolean up,
            boolean draining,
            boolean catalogVoter,
            int replicas,
            int leaders) {

        static Row of(HostStatus host) {
            return new Row(
                    host.id().value(),
                    host.address(),
                    host.zone().isEmpty() ? null : host.zone(),
                    List.copyOf(host.kinds()),
                    host.isUp(),
                    host.isDraining(),
                    host.isCatalogVoter(),
                    host.replicaCount(),
                    host.leaderCount());
        }

        String catalogRole() {
            return catalogVoter ? "voter" : "learner";
        }

        String state() {
            String drain = replicas == 0 ? ", drained" : ", draining";
            return (up ? "up" : "down") + (draining ? drain : "");
        }
    }

    @Override
    protected int run() {
        return orSeedErrors(() -> withAllGroups(hosts -> show(this, hosts, isWide)));
    }

    /** Prints the hosts. Scripts wait until {@code problems} is empty, so the warnings are only in the details. */
    public static int show(ConnectedCommand command, Hosts hosts, boolean isWide) {
        Placement now = hosts.placement();
        List<Row> rows = now.hosts().values().stream().map(Row::of).toList();
        TextTable table = new TextTable("HOST", "ADDRESS", "ZONE", "STATE", "CATALOG", "REPLICAS", "LEADERS", "KINDS");
        rows.forEach(row -> table.add(
                row.host(),
                row.address(),
                row.zone(),
                row.state(),
                hosts.hasCatalog() ? row.catalogRole() : null,
                row.replicas(),
                row.leaders(),
                String.join(",", row.kinds())));
        ClusterReport report = await(hosts.report());
        command.tellWarnings(report);
        List<String> problems =
                report.failures().stream().map(ListedProblem::text).toList();
        StringJoiner text = new StringJoiner(System.lineSeparator()).add(table.toString());
        if (isWide) {
            text.add(report.memberTable().toString());
        }
        text.add("Groups: " + now.groups().size() + (now.isBalanced() ? ", balanced" : ", not balanced")
                + (now.isBalancingPaused() ? "; balancing is paused until 'raft hosts resume'" : ""));
        ListedProblem.lines(report.failures()).stream().map(PrintableText::of).forEach(text::add);
        command.print(
                isWide
                        ? report
                        : new Status(
                                rows,
                                now.groups().size(),
                                now.isBalanced(),
                                now.isBalancingPaused(),
                                problems,
                                hosts.clusterId(),
                                report.problems()),
                withClusterId(text.toString(), hosts.clusterId()));
        return problems.isEmpty() ? ExitCodes.DONE : ExitCodes.REFUSED;
    }

    @Command(
            name = "add",
            description = "Adds a running host that is set to join, and waits until it has its share of replicas.")
    static final class AddCommand extends HostClusterCommand {

        @Parameters(paramLabel = "NAME=HOST:PORT", description = "Its name, and where the other hosts reach it.")
        private String host = "";

        @Override
        int run(Hosts hosts) {
            String[] parts = host.split("=", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException("Give the host's name and address, as in h4=10.0.0.4:7001");
            }
            NodeId id = NodeId.of(parts[0]);
            String address = Address.parse(parts[1]).toString();
            tell("Adding " + id + ", which must run at " + address + " and be set to join");
            Placement last = follow(hosts, hosts.admin().addHost(id, address));
            return done(
                    id.value(),
                    id + (last.isBalanced() ? " is added" : " is added, but not balanced yet: see 'raft hosts'"));
        }
    }

    /** Names a host of the cluster. */
    abstract static class OneHostCommand extends HostClusterCommand {

        @Parameters(paramLabel = "NAME", description = "The host.")
        String host = "";
    }

    @Command(
            name = "drain",
            description = "Moves all replicas away from a host, also from one that is down.",
            footer = "The drain goes on if this command is interrupted.")
    static final class DrainCommand extends OneHostCommand {
        @Override
        int run(Hosts hosts) {
            follow(hosts, hosts.admin().drainHost(NodeId.of(host)));
            return done(host, host + " has no replicas. 'raft hosts remove " + host + "' removes it for good");
        }
    }

    @Command(name = "cancel-drain", description = "Lets a host have replicas again.")
    static final class CancelDrainCommand extends OneHostCommand {
        @Override
        int run(Hosts hosts) {
            hosts.admin().cancelDrain(NodeId.of(host)).block();
            return done(host, host + " takes replicas again");
        }
    }

    @Command(name = "remove", description = "Removes a drained host from the cluster.")
    static final class RemoveCommand extends OneHostCommand {
        @Override
        int run(Hosts hosts) {
            hosts.admin().removeHost(NodeId.of(host)).block();
            boolean wasHost = hosts.placement().hosts().containsKey(NodeId.of(host));
            return done(
                    host,
                    host
                            + (wasHost
                                    ? " is removed, and can be stopped"
                                    : " is not a host, so there is nothing to remove"));
        }
    }

    @Command(name = "pause", description = "Stops moving replicas and leaders for evenness.")
    static final class PauseCommand extends HostClusterCommand {
        @Override
        int run(Hosts hosts) {
            hosts.admin().pauseBalancing().block();
            return done(null, "Balancing is paused. Drains and moves that are under way go on");
        }
    }

    @Command(name = "resume", description = "Ends the pause of balancing.")
    static final class ResumeCommand extends HostClusterCommand {
        @Override
        int run(Hosts hosts) {
            hosts.admin().resumeBalancing().block();
            return done(null, "Balancing is on");
        }
    }
}
