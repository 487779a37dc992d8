package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.ListedProblem;
import io.github.reactiveraft.cli.hosts.HostsCommand;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.TextTable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        description = "Shows role and progress of every member. Works without a leader.",
        footer = "Exit code 1: nobody leads, or a member has a problem.")
public final class StatusCommand extends ConnectedCommand {

    @Option(
            names = "--wide",
            description = "Add each member's release, lag and free disk; with --json, print the whole report.")
    private boolean isWide;

    private record Status(
            List<Row> members,
            @Nullable String clusterId,
            List<ListedProblem> problems,
            List<ListedProblem> problemDetails) {}

    /** Has only name, address and problem if the member does not answer. */
    private record Row(
            String node,
            String address,
            @Nullable Role role,
            @Nullable Long term,
            @Nullable Long lastIndex,
            @Nullable Long commitIndex,
            @Nullable Long lastApplied,
            @Nullable String problem) {

        static Row of(MemberStatus member, ClusterReport report) {
            String node = member.node().value();
            Optional<String> told = report.failures().stream()
                    .flatMap(ListedProblem::failures)
                    .filter(problem -> node.equals(problem.member()))
                    .map(ListedProblem.Line::text)
                    .findFirst();
            return member.status()
                    .map(status -> new Row(
                            node,
                            member.address(),
                            status.role(),
                            status.term(),
                            status.lastIndex(),
                            status.commitIndex(),
                            status.lastApplied(),
                            member.problem().or(() -> told).orElse(null)))
                    .orElseGet(() -> new Row(
                            node,
                            member.address(),
                            null,
                            null,
                            null,
                            null,
                            null,
                            member.problem().orElse("no answer")));
        }
    }

    @Override
    protected int run() {
        return check(this::show, hosts -> HostsCommand.show(this, hosts, isWide));
    }

    private int show(RaftClient<?, ?, ?> client, Optional<ClusterReport> ofHosts) {
        List<MemberStatus> members = await(unlessSilent(client.admin().memberStatuses()));
        ClusterReport report = ofHosts.orElseGet(() -> reportOf(client, members));
        List<Row> rows = members.stream().map(member -> Row.of(member, report)).toList();
        TextTable table = new TextTable("NODE", "ADDRESS", "ROLE", "TERM", "LAST", "COMMITTED", "APPLIED", "PROBLEM");
        rows.forEach(row -> table.add(
                row.node(),
                row.address(),
                row.role(),
                row.term(),
                row.lastIndex(),
                row.commitIndex(),
                row.lastApplied(),
                row.problem()));
        String id = clusterIdOf(client);
        print(
                isWide ? report : new Status(rows, id, report.problems(), report.problems()),
                withClusterId(table + (isWide ? System.lineSeparator() + report.memberTable() : ""), id));
        ListedProblem.lines(report.problems()).forEach(this::tell);
        if (rows.stream().noneMatch(row -> row.role() == Role.LEADER)) {
            tell("There is no leader: 'raft diagnose' says why");
        }
        if (report.groups().size() > 2) {
            tell("The table shows the main group, and the exit code covers all: 'raft groups' lists them");
        }
        boolean isWell = report.failures().isEmpty()
                && rows.stream().anyMatch(row -> row.role() == Role.LEADER)
                && rows.stream().allMatch(row -> row.problem() == null);
        return isWell ? ExitCodes.DONE : ExitCodes.REFUSED;
    }
}
