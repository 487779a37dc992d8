package io.github.reactiveraft.test.cli;

import io.github.reactiveraft.test.search.Limit;
import io.github.reactiveraft.test.search.Scenario;
import io.github.reactiveraft.test.search.Search;
import io.github.reactiveraft.test.search.SearchPlan;
import io.github.reactiveraft.test.search.SearchResult;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "search",
        sortOptions = false,
        description = "Runs the protocol of three members through every order of events within bounds.")
final class SearchCommand extends SimulationCommand {

    private final LongSupplier nanos;

    @Option(
            names = "--scenario",
            paramLabel = "NAME",
            description = "Run one search, from empty, equal-logs, contested, settled, differing-logs, figure-8,"
                    + " joint, growing, snapshot or damaged-log (default: a set of large searches from all of them).")
    private @Nullable String scenario;

    @Option(
            names = "--bounds",
            paramLabel = "LIMIT=COUNT",
            split = ",",
            description = "The bounds of that search: messages and elections (default: 1); writes, prevotes,"
                    + " commands, reads, crashes, snapshots, changes and transfers (default: 0).")
    private Map<Limit, Integer> bounds = new EnumMap<>(Limit.class);

    SearchCommand(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Override
    Conclusion run() {
        Stopwatch stopwatch = new Stopwatch(nanos);
        Progress progress = new Progress(errors(), new RunOptions().isTerminal(), stopwatch);
        long states = 0;
        for (SearchPlan plan : plans()) {
            SearchResult result = Search.run(
                    plan,
                    count -> progress.onward(
                            () -> NumberFormats.format("%s: %,d states so far", plan.scenario(), count)));
            progress.clear();
            states += result.stateCount();
            people().println(NumberFormats.format(
                    "%s: %,d states, up to %d steps", plan, result.stateCount(), result.depth()));
            if (result.violation() != null) {
                result.schedule().forEach(people()::println);
                people().println("Violated: " + result.violation());
                return new SearchConclusion(states, seconds(stopwatch), result.violation(), result.depth());
            }
        }
        people().println(NumberFormats.format("All properties hold in %,d states.", states));
        return new SearchConclusion(states, seconds(stopwatch), null, 0);
    }

    private List<SearchPlan> plans() {
        if (scenario == null) {
            if (!bounds.isEmpty()) {
                throw wrong("--bounds needs --scenario");
            }
            return SearchPlan.large();
        }
        try {
            SearchPlan plan = SearchPlan.from(Scenario.named(scenario));
            for (Map.Entry<Limit, Integer> bound : bounds.entrySet()) {
                plan = plan.with(bound.getKey(), bound.getValue());
            }
            return List.of(plan);
        } catch (IllegalArgumentException invalid) {
            throw wrong(String.valueOf(invalid.getMessage()));
        }
    }

    private static double seconds(Stopwatch stopwatch) {
        return NumberFormats.rounded(NumberFormats.seconds(stopwatch.elapsed()));
    }
}
