package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.transport.rsocket.internal.PrintableText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

@Command(
        name = "diagnose",
        description = "Says in a sentence what is wrong, and what to do. Works without a leader.",
        footer = "Exit code 1: something is wrong.")
public final class DiagnoseCommand extends ConnectedCommand {

    private record Finding(
            Diagnosis.Cause cause,
            List<String> members,
            String sentence,
            @Nullable String clusterId) {}

    @Override
    protected int run() {
        return check(this::ofMain, hosts -> {
            Diagnosis catalog = Objects.requireNonNull(hosts.catalog());
            Diagnosis healthy = new Diagnosis(
                    Diagnosis.Cause.HEALTHY,
                    List.of(),
                    "Nothing is wrong with any host or group. Hosts: "
                            + hosts.placement().hosts().size() + ", groups: "
                            + hosts.placement().groups().size());
            return show(conclusion(await(hosts.report()), catalog.isHealthy() ? healthy : catalog), hosts.clusterId());
        });
    }

    private int ofMain(RaftClient<?, ?, ?> client, Optional<ClusterReport> ofHosts) {
        Diagnosis own = await(client.admin().diagnose());
        ClusterReport report =
                ofHosts.orElseGet(() -> reportOf(client, await(client.admin().memberStatuses())));
        report.failures().stream()
                .filter(problem -> own.members().stream()
                        .noneMatch(member -> member.value().equals(problem.member())))
                .map(ClusterReport.Problem::text)
                .filter(text -> own.isHealthy() ? ofHosts.isPresent() : !text.contains(own.sentence()))
                .limit(MAX_PROBLEMS)
                .forEach(this::tell);
        return show(own.isHealthy() ? conclusion(report, own) : own, clusterIdOf(client));
    }

    private Diagnosis conclusion(ClusterReport report, Diagnosis ofOne) {
        tellWarnings(report);
        List<ClusterReport.Problem> problems = report.problems().stream()
                .filter(problem -> !problem.warning() || problem.full())
                .toList();
        return problems.isEmpty()
                ? ofOne
                : new Diagnosis(
                        ofOne.isHealthy() ? Diagnosis.Cause.UNEXPLAINED : ofOne.cause(),
                        ofOne.isHealthy()
                                ? Stream.ofNullable(problems.get(0).member())
                                        .map(NodeId::of)
                                        .toList()
                                : ofOne.members(),
                        PrintableText.of(problems.get(0).text())
                                + (problems.size() == 1
                                        ? ""
                                        : ". And " + (problems.size() - 1) + " more: see 'raft hosts'"));
    }

    private int show(Diagnosis diagnosis, @Nullable String id) {
        List<String> members = diagnosis.members().stream().map(NodeId::value).toList();
        print(
                new Finding(diagnosis.cause(), members, diagnosis.sentence(), id),
                withClusterId(diagnosis.sentence(), id));
        return diagnosis.isHealthy() ? ExitCodes.DONE : ExitCodes.REFUSED;
    }
}
