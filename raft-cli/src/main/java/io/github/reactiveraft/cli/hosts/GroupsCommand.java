package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.connection.ListedProblem;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import io.github.reactiveraft.cli.save.GroupsBackupCommand;
import io.github.reactiveraft.cli.terminal.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "groups",
        description = "Lists the groups of a cluster, or changes, backs up and restores them.",
        footer = "Exit code 1: a group has a problem.",
        subcommands = {
            GroupsCommand.CreateCommand.class,
            GroupsCommand.DeleteCommand.class,
            GroupsCommand.MoveCommand.class,
            GroupsCommand.RestartCommand.class,
            GroupsBackupCommand.class,
            GroupsRestoreCommand.class,
            GroupsReplaceCommand.class
        })
public final class GroupsCommand extends ConnectedCommand {

    @Option(names = "--problems", description = "List only the groups that have a problem.")
    private boolean isFiltered;

    @Option(names = "--wide", description = "Add the feature level, the size on disk and the lag of each group.")
    private boolean isWide;

    private record Row(
            String group,
            String kind,
            @Nullable String leader,
            List<String> hosts,
            List<String> targetHosts,
            List<String> readyHosts,
            boolean pinned,
            String directory,
            @Nullable String clusterId,
            @Nullable String problem,
            List<String> learners,
            List<String> readyLearners,
            List<String> preferred,
            @Nullable Long level,
            @Nullable Long diskBytes,
            @Nullable Long lag,
            @Nullable ProblemCode problemCode,
            @Nullable String preferredZone) {

        static Row of(
                GroupStatus group,
                ClusterReport.Group numbers,
                String directory,
                ListedProblem.@Nullable Line problem) {
            return new Row(
                    group.id().name(),
                    group.spec().kind(),
                    group.leader().leader().map(NodeId::value).orElse(null),
                    names(group.hosts()),
                    names(group.targetHosts()),
                    names(group.readyHosts()),
                    !group.spec().hosts().isEmpty(),
                    directory,
                    group.clusterId().map(ClusterId::toString).orElse(null),
                    problem == null ? null : problem.text(),
                    names(group.spec().learners()),
                    names(group.readyLearners()),
                    names(group.spec().preferredLeaders()),
                    ClusterReport.known(numbers.level()),
                    ClusterReport.known(numbers.diskBytes()),
                    ClusterReport.known(numbers.lag()),
                    problem == null ? null : problem.code(),
                    group.spec().preferredZone().orElse(null));
        }

        private static List<String> names(Collection<NodeId> ids) {
            return ids.stream().map(NodeId::value).toList();
        }

        String ready() {
            return readyHosts.size() + "/" + targetHosts.size()
                    + (learners.isEmpty() ? "" : " + " + readyLearners.size() + "/" + learners.size());
        }

        String place() {
            return String.join(",", hosts)
                    + (hosts.equals(targetHosts) ? "" : " -> " + String.join(",", targetHosts))
                    + (pinned ? " (pinned)" : "")
                    + (preferred.isEmpty() ? "" : ", preferred " + String.join(",", preferred))
                    + (preferredZone == null ? "" : ", preferred zone " + preferredZone)
                    + (learners.isEmpty() ? "" : ", learners " + String.join(",", learners));
        }
    }

    @Override
    protected int run() {
        return orSeedErrors(() -> withAllGroups(this::list));
    }

    private int list(Hosts hosts) {
        ClusterReport report = await(hosts.report());
        Map<String, ClusterReport.Group> numbers =
                report.groups().stream().collect(Collectors.toMap(ClusterReport.Group::name, group -> group));
        Map<@Nullable String, ListedProblem.Line> problems = new HashMap<>();
        report.failures().stream()
                .flatMap(ListedProblem::failures)
                .forEach(problem -> problems.merge(problem.group(), problem, GroupsCommand::withOutage));
        tellWarnings(report);
        List<Row> rows = hosts.placement().groups().values().stream()
                .filter(group -> !isFiltered || problems.containsKey(group.id().name()))
                .sorted(Comparator.comparing((GroupStatus group) -> group.spec().name())
                        .thenComparingInt(group -> group.id().shard()))
                .map(group -> Row.of(
                        group,
                        Objects.requireNonNull(numbers.get(group.id().name())),
                        hosts.hasCatalog() ? "groups/" + group.id() : ".",
                        problems.get(group.id().name())))
                .toList();
        TextTable table = isWide
                ? new TextTable("GROUP", "KIND", "LEADER", "HOSTS", "READY", "LEVEL", "SIZE", "LAG", "PROBLEM")
                : new TextTable("GROUP", "KIND", "LEADER", "HOSTS", "READY", "PROBLEM");
        for (Row row : rows) {
            if (isWide) {
                printRow(
                        row,
                        table,
                        row.group(),
                        row.kind(),
                        row.leader(),
                        row.place(),
                        row.ready(),
                        row.level(),
                        ClusterReport.size(Objects.requireNonNullElse(row.diskBytes(), -1L)),
                        row.lag(),
                        row.problem());
            } else {
                printRow(row, table, row.group(), row.kind(), row.leader(), row.place(), row.ready(), row.problem());
            }
        }
        printRows(table);
        return rows.stream().allMatch(row -> row.problem() == null) ? ExitCodes.DONE : ExitCodes.REFUSED;
    }

    /** Appends a group's outage to its first problem, which is a cause and may not tell that the group is down. */
    private static ListedProblem.Line withOutage(ListedProblem.Line first, ListedProblem.Line next) {
        return first.member() != null && next.member() == null && next.severity() == Problem.Severity.OUTAGE
                ? new ListedProblem.Line(
                        first.code(), next.severity(), first.group(), null, first.text() + ". " + next.text())
                : first;
    }

    /** Names a group, or all of its shards. */
    abstract static class OneNameCommand extends HostClusterCommand {

        @Parameters(paramLabel = "NAME", description = "The group, or the name that its shards have in common.")
        String name = "";
    }

    @Command(name = "create", description = "Creates a group, by default with three replicas, unless it exists.")
    static final class CreateCommand extends OneNameCommand {

        @Option(names = "--kind", required = true, paramLabel = "KIND", description = "Its state machine.")
        private String kind = "";

        @Option(
                names = "--shards",
                paramLabel = "N",
                description = "The number of shards, which cannot be changed later (default: 1).")
        private int shardCount = 1;

        @Mixin
        private ReplicaOptions replicas = new ReplicaOptions();

        @Override
        int run(Hosts hosts) {
            hosts.admin()
                    .createGroup(replicas.applyTo(GroupSpec.of(name, kind).withShards(shardCount)))
                    .block();
            return done(
                    name,
                    name
                            + (hosts.groups(name).isEmpty()
                                    ? " is created"
                                    : " exists, and stays as it is. 'raft groups move' changes its replicas"));
        }
    }

    @Command(name = "delete", description = "Deletes a group with all its data, after you have typed its name again.")
    static final class DeleteCommand extends OneNameCommand {

        @Option(names = "--yes", description = "Do not ask.")
        private boolean isConfirmed;

        @Override
        int run(Hosts hosts) {
            int count = hosts.groups(name).size();
            if (count == 0 && !isConfirmed) {
                return done(name, "There is no group " + name + ", so there is nothing to delete");
            }
            if (!isConfirmed) {
                confirm((count == 1 ? "" : "all " + count + " shards of ") + name + " from the hosts "
                        + hosts.placement().hosts().keySet());
            }
            hosts.admin().deleteGroup(name).block();
            return done(name, name + (count == 0 ? " does not exist" : " is deleted"));
        }

        private void confirm(String what) {
            tell("This deletes " + what + ", with all data. Type the name to confirm:");
            try {
                String answer = new BufferedReader(
                                new InputStreamReader(program(Terminal.class).in(), StandardCharsets.UTF_8))
                        .readLine();
                if (answer == null || !answer.strip().equals(name)) {
                    throw refused("Nothing was deleted: type '" + name + "', or add --yes");
                }
            } catch (IOException unreadable) {
                throw new UncheckedIOException("Cannot read the confirmation: add --yes", unreadable);
            }
        }
    }

    @Command(
            name = "move",
            description = "Gives a group another number of replicas, or other hosts, learners or preferred leaders.",
            footer = "The move goes on if this command is interrupted.")
    static final class MoveCommand extends OneNameCommand {

        @Mixin
        private ReplicaOptions replicas = new ReplicaOptions();

        @Override
        int run(Hosts hosts) {
            if (!replicas.isGiven()) {
                throw new IllegalArgumentException(
                        "Missing required option: add --replicas, --hosts, --learners, --prefer or --prefer-zone");
            }
            follow(hosts, hosts.admin().moveGroup(replicas.applyTo(hosts.spec(name))));
            return done(name, name + " is moved");
        }
    }

    @Command(name = "restart", description = "Starts the failed replicas of a group again.")
    static final class RestartCommand extends OneNameCommand {
        @Override
        int run(Hosts hosts) {
            hosts.admin().restartGroup(hosts.spec(name).name()).block();
            return done(
                    name, "The hosts start the failed replicas of " + name + " again. 'raft groups' shows the result");
        }
    }
}
