package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A test class, or a run of the simulator: what is recorded, kept and repeated as a whole.
 *
 * @param step the step that runs it
 * @param module where it runs
 * @param name the name of the test class, or of the step
 * @param fingerprint changes with the code of a directed test, and for a simulation with all main code too
 */
record Suite(Step step, ProjectModule module, String name, String fingerprint) {

    /** Tests in which seeds or crash points choose what happens. */
    private static final Pattern SIMULATIONS = Pattern.compile(".*\\.test\\.(chaos|lab|load|search|remote|dense)\\..*"
            + "|.*(Chaos|Sweep|PowerCut|RandomFaults|CorruptionMatrix|DisturbedCluster|JournalComparison)Test"
            + "|.*\\.(Exclusion|LinearizableRecipes|OperatorMistakes|MoneyBetweenShards|Journal|Safety)Test");

    /** Tests of the sources, the planted bugs and the command line, and of the checks that a worker leaves off. */
    private static final Pattern LEFT_OUT =
            Pattern.compile(".*\\.test\\.(arch|mutants|cli)\\..*|.*\\.(BlockHoundSelf|LeakCheck)Test");

    /** A method that needs BlockHound, in a class whose other methods do not. */
    private static final String LEFT_OUT_METHOD = "[method:stateMachineThatBlocksTheLoopIsCaughtInTests()]";

    static List<Suite> allOf(Project project) throws IOException {
        String scope = project.scope().includes();
        String mainCode = scope;
        for (ProjectModule module : project.modules()) {
            mainCode = Fingerprints.of(
                    mainCode, Fingerprints.ofClasses(module.classes(), ProjectModule.classNames(module.classes())));
        }
        List<Suite> suites = new ArrayList<>();
        for (Step step : Step.values()) {
            if (!step.runsTests()) {
                suites.add(new Suite(step, project.simulator(), step.toString(), mainCode));
            }
        }
        for (ProjectModule module : project.modules()) {
            suites.addAll(testsOf(module, scope, mainCode));
        }
        return suites;
    }

    static boolean isLeftOut(RecordedRun run) {
        return run.id().endsWith(LEFT_OUT_METHOD);
    }

    String shortName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static List<Suite> testsOf(ProjectModule module, String scope, String mainCode) throws IOException {
        Map<String, List<String>> withNested = ProjectModule.classNames(module.testClasses()).stream()
                .collect(Collectors.groupingBy(name -> name.split("\\$", 2)[0], TreeMap::new, Collectors.toList()));
        List<Suite> suites = new ArrayList<>();
        for (Map.Entry<String, List<String>> type : withNested.entrySet()) {
            String name = type.getKey();
            if (!name.endsWith("Test") || LEFT_OUT.matcher(name).matches()) {
                continue;
            }
            String code = Fingerprints.ofClasses(module.testClasses(), type.getValue());
            if (SIMULATIONS.matcher(name).matches()) {
                suites.add(new Suite(Step.SIMULATION_TESTS, module, name, Fingerprints.of(code, mainCode)));
                suites.add(new Suite(Step.SWEEP_TESTS, module, name, Fingerprints.of(code, mainCode)));
            } else {
                suites.add(new Suite(Step.DIRECTED_TESTS, module, name, Fingerprints.of(code, scope)));
            }
        }
        return suites;
    }
}
