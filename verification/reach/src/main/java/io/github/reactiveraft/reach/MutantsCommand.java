package io.github.reactiveraft.reach;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "scripts/mutants",
        sortOptions = false,
        description = {
            "Tries a sample of generated mutants against the tests that cover them, and the survivors against ten dense"
                    + " seeds. It uses the recordings of scripts/reach.",
            "The same command resumes a run, and tries the survivors against tests that were recorded since."
        },
        footer = "With --no-build as the first argument, the script does not compile the project first.")
final class MutantsCommand implements Callable<Integer> {

    private final Project project;
    private final PrintWriter out;
    private final PrintWriter progress;

    @Option(names = "--count", paramLabel = "N", description = "The size of the sample (default: ${DEFAULT-VALUE}).")
    private int count = 100;

    @Option(names = "--seed", paramLabel = "SEED", description = "Chooses the sample (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--only",
            paramLabel = "REGEX",
            description = "Try only those of the sample whose FILE:LINE has a match.")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--budget",
            paramLabel = "SECONDS",
            description = "The recorded cost of the tests that one mutant meets at most (default: ${DEFAULT-VALUE}).")
    private int budgetSeconds = 20;

    @Option(names = "--no-dense-seeds", description = "Do not try the survivors against the dense seeds.")
    private boolean isWithoutDenseSeeds;

    @Mixin
    private SharedOptions options = new SharedOptions();

    MutantsCommand(Project project, PrintWriter out, PrintWriter progress) {
        this.project = project;
        this.out = out;
        this.progress = progress;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Results results = options.results(project);
        Reasons harmless = new Reasons(project.harmlessMutants());
        List<Mutant> all = MutantGenerator.allOf(new MeasuredCode(project));
        List<Mutant> sample = Mutant.sample(all, seed, SharedOptions.positive("--count", count)).stream()
                .filter(mutant -> only.matcher(mutant.line().toString()).find())
                .toList();
        List<Mutant> tried = sample.stream()
                .filter(mutant -> !harmless.explains(mutant.key()))
                .toList();
        List<Suite> suites = Suite.allOf(project);
        MutantTrials trials = new MutantTrials(
                results,
                new CoveringTests(tried, suites, results),
                Duration.ofSeconds(SharedOptions.positive("--budget", budgetSeconds)),
                isWithoutDenseSeeds ? null : new DenseSeeds(project, results, suites));

        Map<Mutant, Verdict> verdicts = trials.run(project, tried, options.jobCount(), progress);

        List<Mutant> unlinked = print(Verdict.Kind.NOT_LINKED, verdicts);
        List<Mutant> survivors = print(Verdict.Kind.SURVIVED, verdicts);
        trials.brokenTests().forEach(test -> out.println("Fails without a mutant, and was left out: " + test));
        harmless.printStale(all.stream().map(Mutant::key).toList(), out);
        out.printf(
                Locale.ROOT,
                "%d of %d mutants, with seed %d: %d killed, %d survived, %d listed as harmless, %d not linked.%n",
                sample.size(),
                all.size(),
                seed,
                tried.size() - survivors.size() - unlinked.size(),
                survivors.size(),
                sample.size() - tried.size(),
                unlinked.size());
        String entries = survivors.stream()
                .map(mutant -> "# " + mutant.line() + "\n" + mutant.key().entry() + "\n")
                .collect(Collectors.joining());
        out.println("Entries for the survivors: " + results.write("survivors.txt", entries));
        return survivors.isEmpty() ? 0 : 1;
    }

    /** Prints the mutants with one kind of verdict, and returns them. */
    private List<Mutant> print(Verdict.Kind kind, Map<Mutant, Verdict> verdicts) {
        List<Map.Entry<Mutant, Verdict>> found = verdicts.entrySet().stream()
                .filter(entry -> entry.getValue().kind() == kind)
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing((Mutant mutant) -> mutant.line().file())
                                .thenComparingInt(mutant -> mutant.line().number())
                                .thenComparing(Mutant::mutation)))
                .toList();
        for (Map.Entry<Mutant, Verdict> entry : found) {
            out.println(kind + " " + entry.getKey().line());
            out.println("    " + entry.getKey().line().place().text());
            out.println(
                    "    " + entry.getKey().mutation() + "; " + entry.getValue().detail());
        }
        return found.stream().map(Map.Entry::getKey).toList();
    }
}
