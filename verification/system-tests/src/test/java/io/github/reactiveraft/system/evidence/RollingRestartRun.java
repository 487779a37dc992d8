package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.system.process.CounterJar;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Stops one node after the other, as an operator would, and starts it again, while a client sends commands: nobody may
 * be told that one failed, and none may be lost or done twice.
 */
final class RollingRestartRun {

    private static final int CALLER_COUNT = 16;

    private static final List<String> OPTIONS = MaintenanceRun.options();

    private final Path directory;
    private final String otherJar;
    private final MaintenanceRun run;

    /** @param otherJar the counter of another release: all run it first, then this one, and so on by turns */
    RollingRestartRun(Path directory, String otherJar, Consumer<String> progress) {
        this.directory = directory;
        this.otherJar = otherJar;
        this.run = new MaintenanceRun(progress);
    }

    /**
     * How it ended.
     *
     * @param verdict in one word
     * @param restarts of single nodes
     * @param acknowledged commands that were acknowledged
     * @param failed commands of which the client was told that they failed, or that nobody knows
     * @param longestGapMillis the longest time in which nobody got an answer
     * @param violations what must not be, empty if all is well
     */
    record Result(
            String verdict,
            int restarts,
            long acknowledged,
            long failed,
            long longestGapMillis,
            List<String> violations)
            implements Outcome {}

    /** Restarts all of them so many times. */
    Result run(int roundCount) {
        try (EvidenceCluster cluster = new EvidenceCluster(directory, OPTIONS)) {
            IntStream.range(0, EvidenceCluster.NODE_COUNT).forEach(node -> cluster.start(node, otherJar));
            List<String> violations = run.run(
                    cluster,
                    cluster.addresses(),
                    CALLER_COUNT,
                    load -> IntStream.range(0, roundCount * EvidenceCluster.NODE_COUNT)
                            .forEach(number -> restart(number, cluster, load)));
            return new Result(
                    Outcome.verdict(violations),
                    run.stepCount(),
                    run.acknowledged(),
                    run.failed(),
                    run.longestGapMillis(),
                    violations);
        }
    }

    private void restart(int number, EvidenceCluster cluster, RemoteLoad load) {
        int node = number % EvidenceCluster.NODE_COUNT;
        boolean isLeader = cluster.awaitLeader() == node;
        int exitCode = cluster.stop(node);
        load.awaitMore();
        boolean isOther = number / EvidenceCluster.NODE_COUNT % 2 == 1;
        cluster.start(node, isOther ? otherJar : CounterJar.PATH);
        cluster.awaitWhole();
        run.stepDone(
                EvidenceCluster.name(node) + (isLeader ? ", leader," : "") + " ended with exit code " + exitCode, load);
    }
}
