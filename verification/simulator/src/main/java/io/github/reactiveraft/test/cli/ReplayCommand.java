package io.github.reactiveraft.test.cli;

import io.github.reactiveraft.test.chaos.ChaosReport;
import io.github.reactiveraft.test.chaos.verdict.Verdicts;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        sortOptions = false,
        description = "Runs one seed again and tells everything: the plan, each event, the verdict.")
final class ReplayCommand extends SimulationCommand {

    private final Engine engine;

    @Parameters(paramLabel = "SEED", description = "The seed, as a finding names it.")
    private long seed;

    @Mixin
    private KindOption kind = new KindOption();

    ReplayCommand(Engine engine) {
        this.engine = engine;
    }

    @Override
    Conclusion run() {
        PrintWriter people = people();
        PlanText.of(kind.kind().of(seed), seed).forEach(people::println);
        people.println();
        long[] eventCount = new long[1];
        ChaosReport report = engine.replay(kind.kind(), seed, event -> {
            eventCount[0]++;
            people.println(event);
        });
        people.println();
        tell(report, people);
        return ReplayConclusion.of(report, eventCount[0]);
    }

    private static void tell(ChaosReport report, PrintWriter people) {
        people.println(NumberFormats.format(
                "%s after %d s; faults: %s",
                NumberFormats.count(report.operationCount(), "operation checked", "operations checked"),
                report.elapsed().toSeconds(),
                report.faults()));
        Verdicts verdicts = report.verdicts();
        verdicts.expected().forEach(limit -> people.println("Expected, " + limit + ": " + limit.reason()));
        verdicts.violations()
                .forEach((kind, violation) ->
                        people.println(FindingText.of(FindingText.headOf(kind), violation, report.reproduction())));
        verdicts.doubt().ifPresent(doubt -> people.println("UNKNOWN: " + doubt));
        if (verdicts.isSound()) {
            people.println("Nothing was violated.");
        }
    }
}
