package io.github.reactiveraft.cli.cluster;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.ConnectedCommand;
import io.github.reactiveraft.cli.connection.ListedProblem;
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

    /** @param code null if nothing is wrong */
    private record Finding(
            Diagnosis.Cause cause,
            List<String> members,
            String sentence,
            @Nullable String clusterId,
            @Nullable ProblemCode code,
            List<ListedProblem> problems) {}

    @Override
    protected int run() {
        return check(this::ofMain, hosts -> {
            Diagnosis catalog = Objects.requireNonNull(hosts.catalog());
            ClusterReport report = await(hosts.report());
            Diagnosis healthy = new Diagnosis(
                    Diagnosis.Cause.HEALTHY,
                    List.of(),
                    (report.problems().isEmpty() ? "" : "There are warnings. ")
                            + "Nothing is wrong with any host or group"
                            + (report.problems().isEmpty() ? "" : " apart from them") + ". Hosts: "
                            + hosts.placement().hosts().size() + ", groups: "
                            + hosts.placement().groups().size());
            return show(report, catalog.isHealthy() ? healthy : catalog, hosts.clusterId());
        });
    }

    private int ofMain(RaftClient<?, ?, ?> client, Optional<ClusterReport> ofHosts) {
        Diagnosis own = await(unlessSilent(client.admin().diagnose()));
        ClusterReport report =
                ofHosts.orElseGet(() -> reportOf(client, await(client.admin().memberStatuses())));
        boolean hidesWarnings = own.isHealthy() && !report.problems().isEmpty();
        return show(report, hidesWarnings ? besideWarnings(own) : own, clusterIdOf(client));
    }

    /** @param asked of the member that was asked, which names all members with the same problem in one sentence */
    private int show(ClusterReport report, Diagnosis asked, @Nullable String id) {
        // A node that is no member gives no report, but knows best what is wrong with it.
        boolean isAskedOnly =
                !asked.isHealthy() && report.members().stream().allMatch(member -> member.release() == null);
        Optional<ListedProblem> first = report.problems().stream()
                .filter(problem -> report.hasHosts() || !isAskedOnly)
                .filter(problem -> !problem.warning()
                        || problem.full()
                        || problem.code() == ProblemCode.HANDLER_DISABLED
                        || (!asked.isHealthy()
                                && asked.cause() != Diagnosis.Cause.STALLED_LATELY
                                && problem.code().cause() == asked.cause()))
                .findFirst();
        Diagnosis shown = first.filter(problem -> report.hasHosts() || !isSame(problem, asked))
                .map(problem -> diagnosis(problem, report))
                .orElse(asked);
        ProblemCode code = first.map(ListedProblem::code)
                .orElse(
                        shown.isHealthy()
                                ? null
                                : ProblemCode.named(shown.cause().name()));
        List<String> members = shown.members().stream().map(NodeId::value).toList();
        print(
                new Finding(shown.cause(), members, shown.sentence(), id, code, report.problems()),
                withClusterId(PrintableText.of(shown.sentence()), id));
        if (code != null) {
            tell("See " + code + " in docs/operate/troubleshooting.md");
        }
        first.ifPresent(problem -> problem.consequenceLines().forEach(this::tell));
        ListedProblem.lines(report.problems().stream()
                        .filter(problem -> !first.equals(Optional.of(problem)))
                        .toList())
                .forEach(this::tell);
        boolean isOver = shown.cause() == Diagnosis.Cause.STALLED_LATELY
                && report.failures().isEmpty();
        return shown.isHealthy() || isOver ? ExitCodes.DONE : ExitCodes.REFUSED;
    }

    /** A member's own diagnosis leaves out the warnings from figures, and those of the other members. */
    private static Diagnosis besideWarnings(Diagnosis asked) {
        return new Diagnosis(asked.cause(), asked.members(), asked.sentence() + ". But there are warnings");
    }

    /** Names all members that have the same problem. */
    private static Diagnosis diagnosis(ListedProblem first, ClusterReport report) {
        List<NodeId> members = report.problems().stream()
                .filter(problem -> problem.code() == first.code())
                .flatMap(problem -> Stream.ofNullable(problem.member()))
                .distinct()
                .sorted()
                .map(NodeId::of)
                .toList();
        long downCount = first.consequences().stream()
                .filter(line -> line.severity() == Problem.Severity.OUTAGE)
                .count();
        long otherCount =
                report.failures().stream().filter(other -> !other.equals(first)).count();
        return new Diagnosis(
                first.code().cause() == Diagnosis.Cause.HEALTHY
                        ? Diagnosis.Cause.UNEXPLAINED
                        : first.code().cause(),
                members,
                first.text()
                        + (downCount > 0 && first.member() != null
                                ? ". Groups that do not serve because of it: " + downCount
                                : "")
                        + (otherCount > 0 ? ". And " + otherCount + " more" : ""));
    }

    private static boolean isSame(ListedProblem problem, Diagnosis asked) {
        return problem.code().cause() == asked.cause()
                && asked.members().stream().anyMatch(member -> member.value().equals(problem.member()));
    }
}
