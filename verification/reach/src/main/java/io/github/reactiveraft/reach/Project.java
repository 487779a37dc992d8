package io.github.reactiveraft.reach;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A compiled checkout.
 *
 * @param root its directory
 * @param scope what is measured
 * @param modules the modules that have this code, or tests of it
 * @param simulator the module of the simulator
 * @param simulatorMain the simulator's main class
 */
record Project(Path root, Scope scope, List<ProjectModule> modules, ProjectModule simulator, String simulatorMain) {

    private static final List<String> LIBRARIES = List.of(
            "raft-api",
            "raft-core",
            "raft-tables",
            "raft-transport-rsocket",
            "raft-test",
            "raft-config",
            "raft-recipes");

    static Project read(Path root) throws IOException {
        List<ProjectModule> modules = new ArrayList<>();
        for (String library : LIBRARIES) {
            modules.add(ProjectModule.read(root.resolve(library)));
        }
        ProjectModule simulator = ProjectModule.read(root.resolve("verification/simulator"));
        modules.add(simulator);
        return new Project(root, Scope.LIBRARY, modules, simulator, "io.github.reactiveraft.test.cli.SimulatorApp");
    }

    Path untakenBranches() {
        return root.resolve("verification/reach/untaken-branches.txt");
    }

    Path harmlessMutants() {
        return root.resolve("verification/reach/harmless-mutants.txt");
    }
}
